package storetest

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

var (
	_ store.Unfinished = (*Memory)(nil)
	_ store.Listings   = (*Memory)(nil)
)

// outstandingPage is the number of retries after which a page of [Memory.Outstanding] ends with its address.
const outstandingPage = 4096

func isEvent(address string) bool       { return strings.HasPrefix(address, "event::") }
func allEventsKey(partition int) string { return "event::*/" + strconv.Itoa(partition) }

// listsWhere returns the segments and listings that want accepts, in no order.
func (m *Memory) listsWhere(want func(*segmentRow) bool) (list []store.Segment) {
	add := func(row segmentRow) {
		if want(&row) {
			list = append(list, row.Segment)
		}
	}
	for _, rows := range m.segments {
		for _, s := range rows {
			add(s.row)
		}
	}
	for _, l := range m.listings {
		add(l.row)
	}
	return list
}

// SegmentsIn implements [store.Unfinished].
func (m *Memory) SegmentsIn(ctx context.Context, partition int, r store.Range, after store.Segment, limit int) ([]store.Segment, error) {
	inLogOrder := func(a, b store.Segment) int {
		return cmp.Or(cmp.Compare(a.First, b.First), strings.Compare(a.Address, b.Address))
	}
	return query(ctx, m, "SegmentsIn", func() []store.Segment {
		list := m.listsWhere(func(s *segmentRow) bool {
			if isEvent(s.Address) && !s.Listing {
				consumed, _ := m.consumed(partition, s.Address)
				awaited := m.wasRead(s.Address) || m.wasRead(allEventsKey(partition))
				if s.Address == allEventsKey(partition) || !awaited || s.Last <= consumed {
					return false
				}
			}
			return s.partition == partition && s.Last >= r.First && s.First <= r.Last && inLogOrder(s.Segment, after) > 0
		})
		slices.SortFunc(list, inLogOrder)
		end := min(len(list), limit)
		for end < len(list) && inLogOrder(list[end-1], list[end]) == 0 {
			end++
		}
		return list[:end]
	})
}

// SegmentsOf implements [store.Unfinished].
func (m *Memory) SegmentsOf(ctx context.Context, address string, r store.Range, limit int) ([]store.Segment, error) {
	return query(ctx, m, "SegmentsOf", func() []store.Segment {
		list := m.listsWhere(func(s *segmentRow) bool { return s.Address == address && s.Last >= r.First && s.First <= r.Last })
		slices.SortFunc(list, func(a, b store.Segment) int { return cmp.Compare(a.Last, b.Last) })
		return list[:min(len(list), limit)]
	}, address)
}

// SetSizes implements [store.Unfinished].
func (m *Memory) SetSizes(ctx context.Context, log store.LogRef, list []store.Segment) error {
	return m.inLog(ctx, "SetSizes", log, func() error {
		for _, s := range list {
			if stored, found := m.segments[s.Address][s.Last]; found && !s.Listing && bytes.Equal(stored.row.Data, s.Data) {
				stored.row.Sizes = s.Sizes
				m.segments[s.Address][s.Last] = stored
			}
			for i := range m.listings {
				if l := &m.listings[i].row; s.Listing && l.Address == s.Address && l.Last == s.Last && bytes.Equal(l.Data, s.Data) {
					l.Sizes = s.Sizes
				}
			}
		}
		return nil
	})
}

// Consumed implements [store.Unfinished].
func (m *Memory) Consumed(ctx context.Context, partition int, addresses []string) (map[string]int64, error) {
	if len(addresses) == 0 {
		return nil, nil // a database is not asked either
	}
	return query(ctx, m, "Consumed", func() map[string]int64 {
		all := map[string]int64{}
		for _, address := range addresses {
			if position, known := m.consumed(partition, address); known {
				all[address] = position
			}
		}
		return all
	}, addresses...)
}

func (m *Memory) consumed(partition int, address string) (position int64, known bool) {
	keys := []consumerKey{{address, address}}
	if isEvent(address) {
		keys = append(keys, consumerKey{allEventsKey(partition), allEventsKey(partition)})
	}
	if f, found := m.forwarders[address]; found {
		keys = append(keys, consumerKey{f.Identity, f.PositionKey})
	}
	pool, known := m.pools[address]
	position = max(pool.Floor, 0)
	for _, key := range keys {
		if p, found := m.positions[key]; found {
			position, known = max(position, int64(p.row.Position)), true
		}
	}
	return position, known
}

// Outstanding implements [store.Unfinished].
func (m *Memory) Outstanding(ctx context.Context, first, last string) (page store.Outstanding, next string, err error) {
	err = m.call(ctx, "Outstanding", func() error {
		page, next = store.Outstanding{Retries: map[string][]int64{}}, ""
		rows, end := 0, last
		for _, address := range slices.Sorted(maps.Keys(m.retries)) {
			if address < first || address > end {
				continue
			}
			for _, r := range m.retries[address].where(nil) {
				rows++
				if r.DoneAhead == 0 || r.Nacks+r.Crashes > 0 || r.Delivered {
					page.Retries[address] = append(page.Retries[address], int64(r.Position))
				}
			}
			if rows > outstandingPage && first != last {
				end, next = address, address+"\x01"
			}
		}
		for address, p := range m.pools {
			if address >= first && address <= end && len(p.Members) > 0 {
				page.Pools = append(page.Pools, store.PoolState{Address: address, Members: slices.Clone(p.Members)})
			}
		}
		return nil
	})
	return page, next, err
}

// Ranges implements [store.Unfinished].
func (m *Memory) Ranges(ctx context.Context) (map[string]store.Range, error) {
	return query(ctx, m, "Ranges", func() map[string]store.Range {
		all := map[string]store.Range{}
		for address, r := range m.ranges {
			if !r.row.Pointer && (!isEvent(address) || m.wasRead(address) || m.wasRead(allEventsKey(0))) {
				all[address] = r.row.Range
			}
		}
		return all
	})
}

func (m *Memory) dropListings(drop func(*segmentRow) bool) {
	m.listings = slices.DeleteFunc(m.listings, func(l stamped[segmentRow]) bool { return drop(&l.row) })
}

// cutListings cuts the listings that want accepts down to the positions from first to last.
func (m *Memory) cutListings(want func(*segmentRow) bool, first, last int64) {
	for i := range m.listings {
		if l := &m.listings[i].row; want(l) {
			l.First, l.Last = max(l.First, first), min(l.Last, last)
		}
	}
	m.dropListings(func(l *segmentRow) bool { return l.First > l.Last })
}

func (m *Memory) unlisted(address string, r store.Range) (holes []store.Range) {
	var rows []store.Segment
	for _, l := range m.listings {
		if l.row.Address == address && l.row.Last >= r.First && l.row.First <= r.Last {
			rows = append(rows, l.row.Segment)
		}
	}
	slices.SortFunc(rows, func(a, b store.Segment) int { return cmp.Compare(a.First, b.First) })
	for _, row := range rows {
		if row.First > r.First {
			holes = append(holes, store.Range{First: r.First, Last: row.First - 1})
		}
		r.First = row.Last + 1
	}
	if r.First <= r.Last {
		holes = append(holes, store.Range{First: r.First, Last: r.Last})
	}
	return holes
}

func (m *Memory) overlapsListing(address string, s *store.Segment) bool {
	whole := store.Range{First: s.First, Last: s.Last}
	return !slices.Equal(m.unlisted(address, whole), []store.Range{whole})
}

// AddListing implements [store.Listings].
func (m *Memory) AddListing(ctx context.Context, log store.LogRef, s store.Segment) error {
	return m.inLog(ctx, "AddListing", log, func() error {
		if m.overlapsListing(s.Address, &s) {
			return store.ErrMarkMoved
		}
		for i, l := range m.listings {
			if len(s.Data) == 0 && l.row.Address == s.Address && l.row.Last == s.First-1 {
				l.row.Last = s.Last
				m.listings[i] = stamp(m, l.row)
				return nil
			}
		}
		row := store.Segment{Address: s.Address, First: s.First, Last: s.Last, Data: s.Data, Sizes: s.Sizes, Listing: true}
		m.listings = append(m.listings, stamp(m, segmentRow{row, log.Partition}))
		return nil
	})
}

// Unlisted implements [store.Listings].
func (m *Memory) Unlisted(ctx context.Context, address string, r store.Range) ([]store.Range, error) {
	return query(ctx, m, "Unlisted", func() []store.Range { return m.unlisted(address, r) }, address)
}

// announce stores a forwarder, and keeps the definition that it had.
func (m *Memory) announce(f store.Forwarder) store.Forwarder {
	f.Definition, f.SeenMS = m.forwarders[f.Key].Definition, m.now().UnixMilli()
	m.forwarders[f.Key] = f
	return f
}

// AnnounceForwarders implements [store.Listings].
func (m *Memory) AnnounceForwarders(ctx context.Context, list []store.Forwarder) error {
	return m.call(ctx, "AnnounceForwarders", func() error {
		for _, f := range list {
			m.announce(f)
		}
		return nil
	})
}

// Forwarders implements [store.Listings].
func (m *Memory) Forwarders(ctx context.Context) ([]store.Forwarder, error) {
	return query(ctx, m, "Forwarders", func() (all []store.Forwarder) {
		for _, key := range slices.Sorted(maps.Keys(m.forwarders)) {
			f := m.forwarders[key]
			f.ListedUpTo = -1
			for _, l := range m.listings {
				if l.row.Address == key {
					f.ListedUpTo = max(f.ListedUpTo, l.row.Last)
				}
			}
			all = append(all, f)
		}
		return all
	})
}

// DefineForwarder implements [store.Listings].
func (m *Memory) DefineForwarder(ctx context.Context, f store.Forwarder, from int64) error {
	return m.call(ctx, "DefineForwarder", func() error {
		defined := m.announce(f)
		defined.Definition = f.Definition
		m.forwarders[f.Key] = defined
		m.cutListings(func(l *segmentRow) bool { return l.Address == f.Key }, math.MinInt64, from-1)
		return nil
	})
}

// RenameForwarder implements [store.Listings].
func (m *Memory) RenameForwarder(ctx context.Context, from, to string) error {
	return m.call(ctx, "RenameForwarder", func() error {
		for i := range m.listings {
			if l := &m.listings[i].row; l.Address == from && !m.overlapsListing(to, &l.Segment) {
				l.Address = to
			}
		}
		for _, key := range m.copiesWhere(func(key copyKey) bool { return key.address == from }) {
			c, renamed := m.copies[key], copyKey{key.partition, key.position, to}
			if _, found := m.copies[renamed]; !found {
				c.Address = to
				m.copies[renamed] = c
				delete(m.copies, key)
			}
		}
		return nil
	})
}

// RemoveForwarder implements [store.Listings].
func (m *Memory) RemoveForwarder(ctx context.Context, key string) error {
	return m.call(ctx, "RemoveForwarder", func() error {
		m.release(key, math.MaxInt64, nil)
		delete(m.forwarders, key)
		return nil
	})
}
