package storetest

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var (
	_ store.Pools   = (*Memory)(nil)
	_ store.Retries = (*Memory)(nil)
)

// retryRows are the retries of one address, by position.
type retryRows map[uint64]stamped[store.Retry]

// where returns the retries that want accepts, in order. A nil want accepts all.
func (rows retryRows) where(want func(store.Retry) bool) (list []store.Retry) {
	for _, r := range rows {
		if want == nil || want(r.row) {
			list = append(list, r.row)
		}
	}
	slices.SortFunc(list, func(a, b store.Retry) int { return cmp.Compare(a.Position, b.Position) })
	return list
}

func (rows retryRows) change(m *Memory, put []store.Retry, remove []uint64) error {
	for _, r := range put {
		if err := checkValues(r.Position, r.Holder, r.Consumer); err != nil {
			return err
		}
	}
	for _, r := range put {
		rows[r.Position] = stamp(m, r)
	}
	for _, position := range remove {
		delete(rows, position)
	}
	return nil
}

// Retries implements [store.Retries].
func (m *Memory) Retries(ctx context.Context, address string) ([]store.Retry, error) {
	return query(ctx, m, "Retries", func() []store.Retry { return m.retries[address].where(nil) }, address)
}

// Consumptions implements [store.Retries].
func (m *Memory) Consumptions(ctx context.Context, addresses []string) (map[string]store.Consumption, error) {
	return query(ctx, m, "Consumptions", func() map[string]store.Consumption {
		found := map[string]store.Consumption{}
		for _, address := range addresses {
			p, known := m.positions[consumerKey{address, address}]
			found[address] = store.Consumption{Position: p.row.Position, Known: known, HasRetries: len(m.retries[address]) > 0}
		}
		return found
	}, addresses...)
}

// ChangeRetries implements [store.Retries].
func (m *Memory) ChangeRetries(ctx context.Context, log store.LogRef, address string, put []store.Retry, remove []uint64) error {
	return m.call(ctx, "ChangeRetries", func() error { return m.changeRetries(log, address, put, remove) }, address)
}

func (m *Memory) changeRetries(log store.LogRef, address string, put []store.Retry, remove []uint64) error {
	if err := m.vouch(log); err != nil {
		return err
	}
	if m.retries[address] == nil {
		m.retries[address] = retryRows{}
	}
	return m.retries[address].change(m, put, remove)
}

// CommitPast implements [store.Retries].
func (m *Memory) CommitPast(ctx context.Context, c store.Commit, above func(stored int64) []store.Retry, remove ...uint64) error {
	return m.call(ctx, "CommitPast", func() error {
		p, found := m.positions[consumerKey{c.Identity, c.Address}]
		if c.Epoch < p.row.Epoch || m.isEarlier(c.Log) {
			return nil
		}
		stored := int64(-1)
		if found {
			stored = int64(p.row.Position)
		}
		err := m.changeRetries(c.Log, c.Address, above(stored), remove)
		if err == nil {
			m.commit(c)
		}
		return err
	}, c.Identity, c.Address)
}

// ExpireRetries implements [store.Retries].
func (m *Memory) ExpireRetries(ctx context.Context, before time.Time) (int64, error) {
	return query(ctx, m, "ExpireRetries", func() (n int64) {
		for _, rows := range m.retries {
			n += expireRows(rows, before)
		}
		return n
	})
}

// clonePool returns a copy that the caller may change.
func clonePool(p store.PoolState) store.PoolState {
	p.Members = append([]store.PoolMember(nil), p.Members...)
	return p
}

// Pool implements [store.Pools].
func (m *Memory) Pool(ctx context.Context, address string) (p store.PoolState, found bool, err error) {
	found, err = query(ctx, m, "Pool", func() (found bool) {
		p, found = m.pools[address]
		return found
	}, address)
	return clonePool(p), found, err
}

// ListPools implements [store.Pools].
func (m *Memory) ListPools(ctx context.Context, after string, limit int) ([]store.PoolState, error) {
	return query(ctx, m, "ListPools", func() (list []store.PoolState) {
		for _, address := range slices.Sorted(maps.Keys(m.pools)) {
			if address > after && len(list) < limit {
				list = append(list, clonePool(m.pools[address]))
			}
		}
		return list
	}, after)
}

// PoolGateways implements [store.Pools].
func (m *Memory) PoolGateways(ctx context.Context) ([]string, error) {
	return query(ctx, m, "PoolGateways", func() (ids []string) {
		for _, p := range m.pools {
			for _, member := range p.Members {
				ids = append(ids, member.Gateway)
			}
		}
		slices.Sort(ids)
		return slices.Compact(ids)
	})
}

// CountDurablePools implements [store.Pools].
func (m *Memory) CountDurablePools(ctx context.Context) (map[string]int64, error) {
	return query(ctx, m, "CountDurablePools", func() map[string]int64 {
		counts := map[string]int64{}
		for _, p := range m.pools {
			if p.Durable {
				counts[p.Workspace]++
			}
		}
		return counts
	})
}

// ExpirePools implements [store.Pools].
func (m *Memory) ExpirePools(ctx context.Context, before time.Time) (int64, error) {
	return query(ctx, m, "ExpirePools", func() int64 {
		n := len(m.pools)
		maps.DeleteFunc(m.pools, func(_ string, p store.PoolState) bool {
			return !p.Durable && len(p.Members) == 0 && p.WrittenMS < before.UnixMilli()
		})
		return int64(n - len(m.pools))
	})
}

// ChangePool implements [store.Pools].
func (m *Memory) ChangePool(ctx context.Context, address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) error {
	return m.call(ctx, "ChangePool", func() error { return m.changePool(address, initial, change) }, address)
}

// SwapPool implements [store.Pools]. A fault sees it as "ChangePool", so that one name covers every round of a pool.
func (m *Memory) SwapPool(ctx context.Context, from, to *store.PoolState, log store.LogRef) (bool, error) {
	return query(ctx, m, "ChangePool", func() bool {
		if !reflect.DeepEqual(m.pools[from.Address], clonePool(*from)) {
			return false
		}
		err := m.changePool(from.Address, nil, func(p *store.PoolState, rows store.PoolRetries) error {
			*p = *to
			return rows.Vouch(log)
		})
		to.WrittenMS = m.pools[from.Address].WrittenMS
		return err == nil
	}, from.Address)
}

func (m *Memory) changePool(address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) error {
	before, found := m.pools[address]
	if !found {
		if initial == nil {
			return store.ErrNotFound
		}
		before = clonePool(*initial)
		before.Address, before.WrittenMS = address, m.now().UnixMilli()
	}
	tx := &poolTransaction{m: m, pool: clonePool(before), version: before.Version, rows: retryRows{}}
	maps.Copy(tx.rows, m.retries[address])
	if err := change(&tx.pool, tx); err != nil {
		return err
	}
	after := clonePool(tx.pool)
	if !reflect.DeepEqual(after, before) {
		after.WrittenMS = m.now().UnixMilli()
		tx.pool.WrittenMS = after.WrittenMS
	}
	if after.Floor > before.Floor {
		m.prune(address, after.Floor)
	}
	m.pools[address], m.retries[address] = after, tx.rows
	return m.vouch(tx.log)
}

// poolTransaction implements [store.PoolRetries] on copies of a pool and its retries.
type poolTransaction struct {
	m       *Memory
	pool    store.PoolState
	version int64 // before the transaction
	rows    retryRows
	log     store.LogRef
}

func (tx *poolTransaction) Due(nowMS int64, limit int) ([]store.Retry, error) {
	list := tx.rows.where(func(r store.Retry) bool { return r.DueMS <= nowMS })
	return list[:min(len(list), limit)], nil
}

func (tx *poolTransaction) Held() ([]store.Retry, error) {
	return tx.rows.where(func(r store.Retry) bool { return r.Holder != "" }), nil
}

func (tx *poolTransaction) Summary(nowMS int64) (store.RetrySummary, error) {
	s := store.RetrySummary{Count: len(tx.rows)}
	for _, r := range tx.rows {
		if due := r.row.DueMS; due <= nowMS {
			s.Due++
		} else if s.NextMS == 0 || due < s.NextMS {
			s.NextMS = due
		}
	}
	return s, nil
}

func (tx *poolTransaction) Change(put []store.Retry, remove []uint64) error {
	if len(put)+len(remove) > 0 {
		tx.pool.Version = tx.version + 1
	}
	return tx.rows.change(tx.m, put, remove)
}

func (tx *poolTransaction) Vouch(log store.LogRef) error {
	if tx.m.isEarlier(log) {
		return store.ErrOtherLog
	}
	tx.log = log
	return nil
}
