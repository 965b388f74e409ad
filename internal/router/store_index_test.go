package router

import (
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// memoryIndex is the backlog index of a [memoryStore] for one partition, under that store's lock.
type memoryIndex struct {
	mark     store.IndexMark
	segments []store.Segment
	ranges   map[string]store.Range
}

// consumed returns the committed position or the floor of an address.
func (m *memoryStore) consumed(address string) int64 {
	if pool, found, _ := m.memoryPools.Pool(context.Background(), address); found {
		return pool.Floor
	}
	return int64(m.rows[address].Position)
}

func (m *memoryStore) prune(address string, position int64) {
	m.index.segments = slices.DeleteFunc(m.index.segments, func(s store.Segment) bool { return s.Address == address && s.Last <= position })
	if m.index.ranges[address].Last <= position {
		delete(m.index.ranges, address)
	}
}

func (m *memoryStore) widen(address string, r store.Range) {
	if old, found := m.index.ranges[address]; found {
		r = store.Range{First: min(r.First, old.First), Last: max(r.Last, old.Last)}
	}
	m.index.ranges[address] = r
}

// locked runs f under the lock, unless the store is broken.
func (m *memoryStore) locked(f func() error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.broken {
		return errBroken
	}
	return f()
}

func (m *memoryStore) IndexMark(context.Context, int) (mark store.IndexMark, err error) {
	err = m.locked(func() error { mark = m.index.mark; return nil })
	return mark, err
}

func (m *memoryStore) AdvanceIndex(_ context.Context, from, to store.IndexMark, segments []store.Segment, _ []byte, end int64) (stored []string, err error) {
	err = m.locked(func() error {
		if m.index.mark != from {
			return store.ErrMarkMoved
		}
		m.index.mark = to
		m.poolMu.Lock()
		m.generation = to.Generation
		m.poolMu.Unlock()
		for _, s := range segments {
			if done := m.consumed(s.Address); done < max(s.Last, 1) || done > end {
				m.index.segments, stored = append(m.index.segments, s), append(stored, s.Address)
			}
		}
		return nil
	})
	return stored, err
}

func (m *memoryStore) FindID(context.Context, int, []byte, time.Time) ([]store.IDRange, error) {
	return []store.IDRange{{Last: math.MaxInt64, Unknown: true}}, nil
}

func (m *memoryStore) TrimIDs(context.Context, int, int64) error { return nil }

func (m *memoryStore) ResetIndex(_ context.Context, mark store.IndexMark, owns func(string) bool, lower func(*store.PoolState, int64) error) error {
	return m.locked(func() error {
		if m.index.mark != mark {
			return store.ErrMarkMoved
		}
		valid := mark.Gap.First - 1
		m.index.segments = slices.DeleteFunc(m.index.segments, func(s store.Segment) bool {
			if s.First <= valid && s.Last > valid {
				m.widen(s.Address, store.Range{First: s.First, Last: valid})
			}
			if _, known := m.rows[s.Address]; s.Last > valid && !known && !address.IsPool(s.Address) {
				m.rows[s.Address] = store.Commit{Identity: s.Address, Address: s.Address}
			}
			return s.Last > valid
		})
		for address, row := range m.rows {
			if owns(address) {
				row.Position = min(row.Position, uint64(max(valid, 0)))
				m.rows[address] = row
			}
		}
		m.index.mark.Resetting = false
		return m.reset(valid, lower)
	})
}

func (m *memoryStore) Backlog(_ context.Context, _ int, address string, after int64, limit int) (b store.Backlog, err error) {
	err = m.locked(func() error {
		b.Mark = m.index.mark
		if r, found := m.index.ranges[address]; found {
			b.Range = &r
		}
		for _, s := range m.index.segments {
			if s.Address == address && s.Last > after && len(b.Segments) < limit {
				b.Segments = append(b.Segments, s)
			}
		}
		return nil
	})
	return b, err
}

func (m *memoryStore) ReplayPosition(_ context.Context, to store.Commit, _ string) error {
	return m.locked(func() error {
		if row := m.rows[to.Address]; row.Position > to.Position {
			m.widen(to.Address, store.Range{First: int64(to.Position) + 1, Last: int64(row.Position)})
			m.rows[to.Address] = to
		}
		return nil
	})
}

func (m *memoryStore) CountBacklogs(context.Context) (counts map[string]int64, err error) {
	m.set(func() { counts = m.counted })
	return counts, nil
}

func (m *memoryStore) ExpireBacklogs(_ context.Context, before time.Time) (int64, error) {
	return m.expire(before)
}

// Pool fails while poolsUnreadable is set.
func (m *memoryStore) Pool(ctx context.Context, address string) (store.PoolState, bool, error) {
	if m.poolsUnreadable.Load() {
		return store.PoolState{}, false, errBroken
	}
	return m.memoryPools.Pool(ctx, address)
}

// backUp returns a function that puts the store back into its present state.
func (m *memoryStore) backUp() (restore func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.poolMu.Lock()
	defer m.poolMu.Unlock()
	rows, epochs, pools, retries := maps.Clone(m.rows), maps.Clone(m.epochs), maps.Clone(m.pools), maps.Clone(m.retries)
	index := memoryIndex{m.index.mark, slices.Clone(m.index.segments), maps.Clone(m.index.ranges)}
	witnesses := maps.Clone(m.witnesses)
	for address := range retries {
		retries[address] = maps.Clone(retries[address])
	}
	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.poolMu.Lock()
		defer m.poolMu.Unlock()
		m.rows, m.epochs, m.index, m.pools, m.retries = rows, epochs, index, pools, retries
		m.generation, m.witnesses = index.mark.Generation, witnesses
	}
}
