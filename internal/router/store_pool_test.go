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
	// generation and witnesses belong to the index. They are here because this lock comes last.
	generation int64
	witnesses  map[int64]store.Witness // the highest of each reader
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

func (m *memoryPools) admits(log store.LogRef) bool {
	return log.Generation == 0 || log.Generation >= m.generation
}

func (m *memoryPools) witness(log store.LogRef) {
	if m.witnesses == nil {
		m.witnesses = map[int64]store.Witness{}
	}
	if log.Reader != 0 && log.Position >= m.witnesses[log.Reader].Position {
		m.witnesses[log.Reader] = log.Witness
	}
}

// vouch stores a witness, and reports whether its generation is admitted.
func (m *memoryPools) vouch(log store.LogRef) bool {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	if m.admits(log) {
		m.witness(log)
	}
	return m.admits(log)
}

func (m *memoryPools) Witnesses(context.Context, int) ([]store.Witness, error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	return slices.Collect(maps.Values(m.witnesses)), nil
}

func (m *memoryPools) TrimWitnesses(_ context.Context, _ int, upTo []store.Witness) error {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	for _, w := range upTo {
		if m.witnesses[w.Reader].Position <= w.Position {
			delete(m.witnesses, w.Reader)
		}
	}
	return nil
}

// reset is the part of ResetIndex for pools, retries and witnesses.
func (m *memoryPools) reset(to int64, lower func(*store.PoolState, int64) error) error {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	clear(m.witnesses)
	for address, p := range m.pools {
		p.Members = slices.Clone(p.Members)
		if err := lower(&p, to); err != nil {
			return err
		}
		m.pools[address] = p
	}
	for _, rows := range m.retries {
		maps.DeleteFunc(rows, func(position uint64, _ store.Retry) bool { return int64(position) > to })
	}
	return nil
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
	if !m.admits(tx.log) {
		return store.ErrOtherLog
	}
	p.WrittenMS = time.Now().UnixMilli()
	return m.commit(func() {
		m.pools[address], m.retries[address] = p, tx.rows
		m.witness(tx.log)
	})
}

func (m *memoryPools) Retries(_ context.Context, address string) ([]store.Retry, error) {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	return m.retries[address].where(func(store.Retry) bool { return true }), nil
}

func (m *memoryPools) ChangeRetries(_ context.Context, log store.LogRef, address string, put []store.Retry, remove []uint64) error {
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	if !m.admits(log) {
		return store.ErrOtherLog
	}
	return m.commit(func() {
		m.witness(log)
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
	log     store.LogRef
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

func (r *memoryPoolRetries) Vouch(log store.LogRef) error {
	r.log = log
	return nil
}
