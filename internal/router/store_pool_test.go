package router

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// memoryPools keeps pools and retries in memory, and can fail.
type memoryPools struct {
	poolMu  sync.Mutex
	pools   map[string]store.PoolState
	retries map[string]retryRows
	// fault, if set, decides for each change whether it is committed and whether it
	// reports an error.
	fault func() (commit, fail bool)
}

type retryRows map[uint64]store.Retry

func (m *memoryPools) setFault(f func() (commit, fail bool)) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	m.fault = f
}

func unavailableStore() (commit, fail bool) { return false, true }

// commit runs f unless the fault prevents it.
func (m *memoryPools) commit(f func()) error {
	commit, fail := true, false
	if m.fault != nil {
		commit, fail = m.fault()
	}
	if m.pools == nil {
		m.pools, m.retries = map[string]store.PoolState{}, map[string]retryRows{}
	}
	if commit {
		f()
	}
	if fail {
		return errBroken
	}
	return nil
}

func (m *memoryPools) Pool(_ context.Context, address string) (store.PoolState, bool, error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	p, found := m.pools[address]
	return p, found, nil
}

func (m *memoryPools) ListPools(_ context.Context, after string, limit int) (list []store.PoolState, _ error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	for _, address := range slices.Sorted(maps.Keys(m.pools)) {
		if address > after && len(list) < limit {
			list = append(list, m.pools[address])
		}
	}
	return list, nil
}

func (m *memoryPools) PoolGateways(context.Context) (ids []string, _ error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	for _, p := range m.pools {
		for _, member := range p.Members {
			ids = append(ids, member.Gateway)
		}
	}
	return ids, nil
}

func (m *memoryPools) CountDurablePools(context.Context) (map[string]int64, error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	counts := map[string]int64{}
	for _, p := range m.pools {
		if p.Durable {
			counts[p.Workspace]++
		}
	}
	return counts, nil
}

func (m *memoryPools) ChangePool(_ context.Context, address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) error {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	p, found := m.pools[address]
	if !found && initial == nil {
		return store.ErrNotFound
	} else if !found {
		p = *initial
	}
	p.Address, p.Members = address, slices.Clone(p.Members)
	tx := &memoryPoolRetries{pool: &p, version: p.Version, rows: retryRows{}}
	maps.Copy(tx.rows, m.retries[address])
	if err := change(&p, tx); err != nil {
		return err
	}
	p.WrittenMS = time.Now().UnixMilli()
	return m.commit(func() { m.pools[address], m.retries[address] = p, tx.rows })
}

func (m *memoryPools) Retries(_ context.Context, address string) ([]store.Retry, error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	return m.retries[address].where(func(store.Retry) bool { return true }), nil
}

func (m *memoryPools) ChangeRetries(_ context.Context, address string, put []store.Retry, remove []uint64) error {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	return m.commit(func() {
		if m.retries[address] == nil {
			m.retries[address] = retryRows{}
		}
		m.retries[address].change(put, remove)
	})
}

func (m *memoryPools) ExpirePools(context.Context, time.Time) (int64, error)   { return 0, nil }
func (m *memoryPools) ExpireRetries(context.Context, time.Time) (int64, error) { return 0, nil }

func (rows retryRows) where(want func(store.Retry) bool) (list []store.Retry) {
	for _, position := range slices.Sorted(maps.Keys(rows)) {
		if want(rows[position]) {
			list = append(list, rows[position])
		}
	}
	return list
}

func (rows retryRows) change(put []store.Retry, remove []uint64) {
	for _, r := range put {
		rows[r.Position] = r
	}
	for _, position := range remove {
		delete(rows, position)
	}
}

type memoryPoolRetries struct {
	pool    *store.PoolState
	version int64
	rows    retryRows
}

func (r *memoryPoolRetries) Due(nowMS int64, limit int) ([]store.Retry, error) {
	list := r.rows.where(func(x store.Retry) bool { return x.DueMS <= nowMS })
	return list[:min(len(list), limit)], nil
}

func (r *memoryPoolRetries) Held() ([]store.Retry, error) {
	return r.rows.where(func(x store.Retry) bool { return x.Holder != "" }), nil
}

func (r *memoryPoolRetries) Summary(nowMS int64) (s store.RetrySummary, _ error) {
	for _, x := range r.rows {
		if s.Count++; x.DueMS <= nowMS {
			s.Due++
		} else if s.NextMS == 0 || x.DueMS < s.NextMS {
			s.NextMS = x.DueMS
		}
	}
	return s, nil
}

func (r *memoryPoolRetries) Change(put []store.Retry, remove []uint64) error {
	if len(put)+len(remove) > 0 {
		r.pool.Version = r.version + 1
	}
	r.rows.change(put, remove)
	return nil
}
