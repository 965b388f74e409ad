package storetest

import (
	"bytes"
	"context"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Backlogs = (*Memory)(nil)

type segmentRow struct {
	store.Segment
	partition int
}

type rangeRow struct {
	store.Range
	workspace string
}

type idRow struct {
	store.IDRange
	partition int
	hashes    []byte
	at        int64
}

type readerKey struct {
	partition int
	reader    int64
}

func isPool(address string) bool { return strings.HasPrefix(address, "tb::") }

// ReplaceIndex removes the backlog index, and stores backlog pointers ([store.Range.Pointer]) in
// its place.
func (m *Memory) ReplaceIndex(pointers map[string]int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	clear(m.marks)
	clear(m.segments)
	for address, position := range pointers {
		m.ranges[address] = stamp(m, rangeRow{Range: store.Range{First: position, Last: position, Pointer: true}})
	}
}

// IndexMark implements [store.Backlogs].
func (m *Memory) IndexMark(ctx context.Context, partition int) (store.IndexMark, error) {
	return query(ctx, m, "IndexMark", func() store.IndexMark { return m.marks[partition] })
}

// AdvanceIndex implements [store.Backlogs].
func (m *Memory) AdvanceIndex(ctx context.Context, from, to store.IndexMark, segments []store.Segment, ids []byte, end int64) (stored []string, err error) {
	var texts []string
	for _, s := range segments {
		texts = append(texts, s.Address, s.Workspace)
	}
	err = m.call(ctx, "AdvanceIndex", func() error {
		mark := m.marks[to.Partition]
		if mark.Resetting || mark.Generation != from.Generation || mark.Position != from.Position || mark.Checksum != from.Checksum {
			return store.ErrMarkMoved
		}
		m.marks[to.Partition] = to
		if len(ids) > 0 {
			m.ids = append(m.ids, idRow{store.IDRange{First: from.Position + 1, Last: to.Position}, to.Partition, bytes.Clone(ids), m.now().UnixMilli()})
		}
		for _, s := range segments {
			consumed := max(int64(m.positions[consumerKey{s.Address, s.Address}].row.Position), m.pools[s.Address].Floor)
			if consumed >= max(s.Last, 1) && consumed <= end {
				continue
			}
			if m.segments[s.Address] == nil {
				m.segments[s.Address] = map[int64]stamped[segmentRow]{}
			}
			m.segments[s.Address][s.Last], stored = stamp(m, segmentRow{s, to.Partition}), append(stored, s.Address)
		}
		return nil
	}, texts...)
	return stored, err
}

// prune removes the segments and the range of an address that end at or below a position.
func (m *Memory) prune(address string, position int64) {
	maps.DeleteFunc(m.segments[address], func(last int64, _ stamped[segmentRow]) bool { return last <= position })
	if m.ranges[address].row.Last <= position {
		delete(m.ranges, address)
	}
}

func (m *Memory) widenRange(address, workspace string, first, last int64) {
	if old, found := m.ranges[address]; found {
		first, last = min(first, old.row.First), max(last, old.row.Last)
	}
	m.ranges[address] = stamp(m, rangeRow{store.Range{First: first, Last: last}, workspace})
}

// Backlog implements [store.Backlogs].
func (m *Memory) Backlog(ctx context.Context, partition int, address string, after int64, limit int) (store.Backlog, error) {
	return query(ctx, m, "Backlog", func() store.Backlog {
		b := store.Backlog{Mark: m.marks[partition]}
		if r, found := m.ranges[address]; found {
			b.Range = &r.row.Range
		}
		for _, last := range slices.Sorted(maps.Keys(m.segments[address])) {
			if s := m.segments[address][last].row; last > after && len(b.Segments) < limit {
				b.Segments = append(b.Segments, store.Segment{First: s.First, Last: s.Last, Data: s.Data, Sizes: s.Sizes})
			}
		}
		return b
	}, address)
}

// ReplayPosition implements [store.Backlogs].
func (m *Memory) ReplayPosition(ctx context.Context, to store.Commit, workspace string) error {
	return m.eachCommit(ctx, "ReplayPosition", []store.Commit{to}, func(store.Commit) {
		if m.positions[consumerKey{to.Identity, to.Address}].row.Epoch > to.Epoch {
			return
		}
		was := int64(m.rewind(to))
		if last := max(was, min(m.prunedTo[to.Address], to.Log.Position)); last > int64(to.Position) {
			m.cutListings(func(l *segmentRow) bool { return l.Address == to.Address }, was+1, math.MaxInt64)
			m.widenRange(to.Address, workspace, int64(to.Position)+1, last)
		}
	})
}

// PruneBacklog implements [store.Backlogs].
func (m *Memory) PruneBacklog(ctx context.Context, upTo store.Commit, list []store.Pruning) error {
	return m.call(ctx, "PruneBacklog", func() error {
		p, found := m.positions[consumerKey{upTo.Identity, upTo.Address}]
		if !found || p.row.Epoch > upTo.Epoch {
			return store.ErrFenced
		}
		err := m.vouch(upTo.Log)
		if err != nil {
			return err
		}
		segments := maps.Clone(m.segments[upTo.Address])
		for _, change := range list {
			s, found := segments[change.Stored.Last]
			if !found || !bytes.Equal(s.row.Sizes, change.Stored.Sizes) {
				return store.ErrMarkMoved
			}
			delete(segments, change.Stored.Last)
			if rest := change.Rest; rest.Messages > 0 {
				rest.Workspace = s.row.Workspace
				s.row.Segment = rest
				segments[rest.Last] = s
			}
		}
		maps.DeleteFunc(m.copies, func(key copyKey, _ store.Copy) bool {
			return key.address == upTo.Address && slices.ContainsFunc(list, func(change store.Pruning) bool { return slices.Contains(change.Copied, key.position) })
		})
		m.segments[upTo.Address], m.prunedTo[upTo.Address] = segments, max(m.prunedTo[upTo.Address], int64(upTo.Position))
		m.positions[consumerKey{upTo.Identity, upTo.Address}] = stamp(m, p.row)
		return nil
	}, upTo.Identity, upTo.Address)
}

// PrunedSince implements [store.Backlogs].
func (m *Memory) PrunedSince(ctx context.Context, addresses []string, since time.Time) (bool, error) {
	return query(ctx, m, "PrunedSince", func() bool {
		return slices.ContainsFunc(addresses, func(address string) bool {
			p := m.positions[consumerKey{address, address}]
			return m.prunedTo[address] > int64(p.row.Position) && p.at >= since.UnixMilli()
		})
	}, addresses...)
}

// CountBacklogs implements [store.Backlogs].
func (m *Memory) CountBacklogs(ctx context.Context) (map[string]int64, error) {
	return query(ctx, m, "CountBacklogs", func() map[string]int64 {
		workspaces, counts := map[string]string{}, map[string]int64{}
		for address, rows := range m.segments {
			for _, s := range rows {
				workspaces[address] = s.row.Workspace
			}
		}
		for address, r := range m.ranges {
			workspaces[address] = r.row.workspace
		}
		for address, workspace := range workspaces {
			if _, known := m.sessions[consumerKey{address, address}]; !known && !isPool(address) {
				counts[workspace]++
			}
		}
		return counts
	})
}

// ExpireBacklogs implements [store.Backlogs].
func (m *Memory) ExpireBacklogs(ctx context.Context, before time.Time) (int64, error) {
	return query(ctx, m, "ExpireBacklogs", func() int64 {
		n := expireRows(m.ranges, before)
		for _, rows := range m.segments {
			n += expireRows(rows, before)
		}
		listings := len(m.listings)
		m.listings = slices.DeleteFunc(m.listings, func(l stamped[segmentRow]) bool { return l.at < before.UnixMilli() })
		return n + int64(listings-len(m.listings))
	})
}

// FindID implements [store.Backlogs].
func (m *Memory) FindID(ctx context.Context, partition int, hash []byte, since time.Time) ([]store.IDRange, error) {
	return query(ctx, m, "FindID", func() (list []store.IDRange) {
		for _, r := range m.ids {
			if r.partition == partition && r.at >= since.UnixMilli() && bytes.Contains(r.hashes, hash) {
				list = append(list, r.IDRange)
			}
		}
		return list
	})
}

// TrimIDs implements [store.Backlogs].
func (m *Memory) TrimIDs(ctx context.Context, partition int, first int64) error {
	return m.call(ctx, "TrimIDs", func() error {
		m.ids = slices.DeleteFunc(m.ids, func(r idRow) bool { return r.partition == partition && r.Last < first })
		return nil
	})
}

func (m *Memory) isEarlier(log store.LogRef) bool {
	return log.Generation != 0 && log.Generation < m.marks[log.Partition].Generation
}

// vouch stores the witness of a log, or returns [store.ErrOtherLog].
func (m *Memory) vouch(log store.LogRef) error {
	if m.isEarlier(log) {
		return store.ErrOtherLog
	}
	key := readerKey{log.Partition, log.Reader}
	if old, found := m.witnesses[key]; log.Reader != 0 && (!found || log.Position >= old.Position) {
		m.witnesses[key] = log.Witness
	}
	return nil
}

// Witnesses implements [store.Backlogs].
func (m *Memory) Witnesses(ctx context.Context, partition int) ([]store.Witness, error) {
	return query(ctx, m, "Witnesses", func() (list []store.Witness) {
		for key, w := range m.witnesses {
			if key.partition == partition {
				list = append(list, w)
			}
		}
		return list
	})
}

// TrimWitnesses implements [store.Backlogs].
func (m *Memory) TrimWitnesses(ctx context.Context, partition int, upTo []store.Witness) error {
	return m.call(ctx, "TrimWitnesses", func() error {
		for _, w := range upTo {
			if key := (readerKey{partition, w.Reader}); m.witnesses[key].Position <= w.Position {
				delete(m.witnesses, key)
			}
		}
		return nil
	})
}

// ResetIndex implements [store.Backlogs].
func (m *Memory) ResetIndex(ctx context.Context, mark store.IndexMark, owns func(address string) bool, lower func(*store.PoolState, int64) error) error {
	return m.call(ctx, "ResetIndex", func() error {
		stored, valid := m.marks[mark.Partition], mark.Gap.First-1
		if !stored.Resetting || stored.Generation != mark.Generation {
			return store.ErrMarkMoved
		}
		m.cutIndex(mark.Partition, valid)
		for key, p := range m.positions {
			if owns(key.address) {
				p.row.Position = min(p.row.Position, uint64(max(valid, 0)))
				m.positions[key] = p
			}
		}
		for address := range m.pools {
			if !owns(address) {
				continue
			}
			if err := m.changePool(address, nil, func(p *store.PoolState, _ store.PoolRetries) error { return lower(p, valid) }); err != nil {
				return err // a reset works in steps
			}
		}
		for address, rows := range m.retries {
			maps.DeleteFunc(rows, func(position uint64, _ stamped[store.Retry]) bool { return int64(position) > valid && owns(address) })
		}
		stored.Resetting = false
		m.marks[mark.Partition] = stored
		return nil
	})
}

// cutIndex drops the witnesses of a partition, and its ids, segments, listings and copies after a position.
func (m *Memory) cutIndex(partition int, valid int64) {
	m.cutListings(func(l *segmentRow) bool { return l.partition == partition }, math.MinInt64, valid)
	maps.DeleteFunc(m.copies, func(key copyKey, _ store.Copy) bool { return key.partition == partition && key.position > valid })
	maps.DeleteFunc(m.witnesses, func(key readerKey, _ store.Witness) bool { return key.partition == partition })
	m.ids = slices.DeleteFunc(m.ids, func(r idRow) bool { return r.partition == partition && r.First > valid })
	for i := range m.ids {
		if r := &m.ids[i]; r.partition == partition {
			r.Last = min(r.Last, valid)
		}
	}
	for address, rows := range m.segments {
		for last, s := range rows {
			if s.row.partition != partition || last <= valid {
				continue
			}
			if s.row.First <= valid {
				m.widenRange(address, s.row.Workspace, s.row.First, valid)
			}
			if !isPool(address) {
				m.commit(store.Commit{Identity: address, Address: address})
			}
			delete(rows, last)
		}
	}
}
