package policy_test

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// memory is an in-memory store of rules.
type memory struct {
	mu      sync.Mutex
	rules   []store.Rule
	version int64
	reads   int
	err     error
	readErr error // fails only Rules
	// afterRead runs once, between the next call's read of the rules and its return.
	afterRead func()
}

func (m *memory) AddRule(_ context.Context, r store.Rule, limit int) (store.Rule, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, old := range m.rules {
		if old.Same(r) {
			return old, false, m.err
		}
	}
	switch {
	case m.err != nil:
		return store.Rule{}, false, m.err
	case len(m.rules) >= limit:
		return store.Rule{}, false, store.ErrFull
	}
	m.version++
	r.ID, r.CreatedAt = m.version, time.Unix(1, 0)
	m.rules = append(m.rules, r)
	return r, true, nil
}

func (m *memory) RemoveRule(_ context.Context, id int64) (store.Rule, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for i, r := range m.rules {
		if r.ID == id && m.err == nil {
			m.rules = append(m.rules[:i:i], m.rules[i+1:]...)
			m.version++
			return r, true, nil
		}
	}
	return store.Rule{}, false, m.err
}

func (m *memory) Rules(context.Context) ([]store.Rule, int64, error) {
	m.mu.Lock()
	m.reads++
	rules, version, err, afterRead := slices.Clone(m.rules), m.version, cmp.Or(m.err, m.readErr), m.afterRead
	m.afterRead = nil
	m.mu.Unlock()
	if afterRead != nil {
		afterRead()
	}
	if err != nil {
		return nil, 0, err
	}
	return rules, version, nil
}

func (m *memory) RulesVersion(context.Context) (int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err != nil {
		return 0, m.err
	}
	return m.version, nil
}

func (m *memory) fail(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.err = err
}
