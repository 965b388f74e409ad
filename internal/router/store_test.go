package router

import (
	"context"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// memoryStore is a store of positions, sessions and backlogs that can fail.
type memoryStore struct {
	memoryPools
	poolsUnreadable atomic.Bool

	mu     sync.Mutex
	rows   map[string]store.Commit
	epochs map[string]uint64 // of the newest sessions
	index  memoryIndex
	n      int
	broken bool
	gate   chan struct{} // if set, the next commit waits for it, and fails
	gated  chan struct{} // closed when it waits

	expired []time.Time
	touched []store.Session
	counted map[string]int64 // backlogs, by workspace
}

func newMemoryStore() *memoryStore {
	return &memoryStore{rows: map[string]store.Commit{}, epochs: map[string]uint64{}, index: memoryIndex{ranges: map[string]store.Range{}}}
}

var errBroken = errors.New("the store is broken")

func (m *memoryStore) Position(_ context.Context, _, address string) (uint64, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.broken {
		return 0, false, errBroken
	}
	row, ok := m.rows[address]
	return row.Position, ok, nil
}

func (m *memoryStore) PositionsOf(_ context.Context, identity string) (list []store.Position, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, row := range m.rows {
		if row.Identity == identity {
			list = append(list, store.Position{Identity: row.Identity, Address: row.Address, Position: row.Position, Epoch: row.Epoch})
		}
	}
	return list, nil
}

func (m *memoryStore) PositionsUnder(_ context.Context, prefix string) ([]store.Position, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var list []store.Position
	for _, row := range m.rows {
		if strings.HasPrefix(row.Address, prefix) {
			list = append(list, store.Position{Identity: row.Identity, Address: row.Address, Position: row.Position, Epoch: row.Epoch})
		}
	}
	return list, nil
}

func (m *memoryStore) Commit(_ context.Context, commits []store.Commit) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if gate := m.gate; gate != nil {
		m.gate = nil
		m.mu.Unlock()
		close(m.gated)
		<-gate
		m.mu.Lock()
		return errBroken
	}
	return m.commit(commits)
}

func (m *memoryStore) commit(commits []store.Commit) error {
	if m.broken {
		return errBroken
	}
	m.n++
	for _, c := range commits {
		old, ok := m.rows[c.Address]
		if !m.vouch(c.Log) || ok && c.Epoch < old.Epoch || c.Epoch < m.epochs[c.Address] {
			continue
		}
		if !ok || c.Position > old.Position {
			m.rows[c.Address] = c
			m.prune(c.Address, int64(c.Position))
		}
	}
	return nil
}

func (m *memoryStore) CommitPast(ctx context.Context, c store.Commit, above func(int64) []store.Retry) error {
	return m.locked(func() error {
		stored := none
		if row, ok := m.rows[c.Address]; ok {
			stored = int64(row.Position)
		}
		if c.Epoch < m.epochs[c.Address] || !m.vouch(c.Log) {
			return nil
		}
		if err := m.ChangeRetries(ctx, c.Log, c.Address, above(stored), nil); err != nil {
			return err
		}
		return m.commit([]store.Commit{c})
	})
}

func (m *memoryStore) RewindPositions(_ context.Context, to []store.Commit) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.broken {
		return errBroken
	}
	for _, c := range to {
		if row, ok := m.rows[c.Address]; ok && row.Epoch <= c.Epoch && c.Position < row.Position {
			row.Position = c.Position
			m.rows[c.Address] = row
		}
	}
	return nil
}

func (m *memoryStore) BeginSession(_ context.Context, s store.Session) error {
	return m.locked(func() error {
		if s.Epoch < m.epochs[s.Address] {
			return store.ErrFenced
		}
		m.epochs[s.Address] = s.Epoch
		return nil
	})
}

func (m *memoryStore) ResumeSession(ctx context.Context, s store.Session) (from store.Resumption, err error) {
	if err := m.BeginSession(ctx, s); err != nil {
		return from, err
	}
	if from.Retries, err = m.Retries(ctx, s.Address); err == nil {
		from.Position, from.Known, err = m.Position(ctx, s.Identity, s.Address)
	}
	return from, err
}

func (m *memoryStore) TouchSessions(_ context.Context, sessions []store.Session) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.touched = append(m.touched, sessions...)
	return nil
}

func (m *memoryStore) ExpirePositions(_ context.Context, before time.Time) (int64, error) {
	return m.expire(before)
}

func (m *memoryStore) ExpireSessions(_ context.Context, before time.Time) (int64, error) {
	return m.expire(before)
}

func (m *memoryStore) expire(before time.Time) (int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.expired = append(m.expired, before)
	return 0, nil
}

func (m *memoryStore) CountSessions(context.Context) (map[string]int64, error) { return nil, nil }

func (m *memoryStore) at(address string) *store.Commit {
	m.mu.Lock()
	defer m.mu.Unlock()
	if row, ok := m.rows[address]; ok {
		return &row
	}
	return nil
}

func (m *memoryStore) calls() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.n
}

func (m *memoryStore) fail(on bool) {
	m.mu.Lock()
	m.broken = on
	m.mu.Unlock()
}

// set changes the store under its lock.
func (m *memoryStore) set(change func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change()
}
