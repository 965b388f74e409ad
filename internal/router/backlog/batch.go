package backlog

import (
	"bytes"
	"cmp"
	"slices"
	"sort"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// batchBytes bounds the memory of a batch, and so the size of a transaction: about
	// 4,000 segments. One entry may exceed it.
	batchBytes = 1 << 20
	// segmentBytes and entryBytes are the memory that each takes beside its data.
	segmentBytes = 272
	entryBytes   = 24
	// EntryOverhead is the most that the broker adds to an entry: the header of a chunk, its index and the producer's name.
	EntryOverhead = 160
)

var eventPrefix = []byte("event::")

// batch is the index of the positions above after, up to upTo. One transaction stores it.
type batch struct {
	after, upTo int64
	allEvents   string // see [Options].AllEvents

	entries  []entry
	grown    int64  // their size in the log
	entryMS  int64  // the time of the last entry
	ids      []byte // the hashes of the message ids
	segments []*segment
	newest   map[string]*segment // by address
	// damaged are entries that cannot be read. skipped are offsets at which the log had no entry,
	// either because they never existed or because retention had removed them.
	damaged, skipped []store.Range

	bytes int
	age   int // in ticks; a batch takes entries only while it is 0
}

type entry struct {
	offset   uint64
	checksum int64
	grown    int64 // the size in the log of the batch's earlier entries
}

func newBatch(after int64, allEvents string) *batch {
	return &batch{after: after, upTo: after, allEvents: allEvents, newest: map[string]*segment{}}
}

func (b *batch) full() bool { return b.bytes >= batchBytes }

// skipTo extends the batch over positions at which the log has no entry.
func (b *batch) skipTo(position int64) {
	if position > b.upTo {
		b.skipped = append(b.skipped, store.Range{First: b.upTo + 1, Last: position})
		b.upTo, b.bytes = position, b.bytes+2*entryBytes
	}
}

func (b *batch) add(e streams.Entry, c *Contents) {
	b.entries = append(b.entries, entry{e.Offset, e.Checksum(), b.grown})
	b.grown += int64(len(e.Data)) + EntryOverhead
	b.upTo, b.entryMS, b.bytes = endOf(e.Offset), cmp.Or(c.timeMS, b.entryMS), b.bytes+entryBytes
	b.ids, b.bytes = append(b.ids, c.ids...), b.bytes+len(c.ids)
	if c.Damaged {
		b.damaged = append(b.damaged, store.Range{First: before(e.Offset) + 1, Last: b.upTo})
	}
	var s *segment
	for i := range c.messages {
		m := &c.messages[i]
		if s == nil || s.Address != string(m.address) {
			s = b.newest[string(m.address)]
		}
		s = b.addTo(s, m.address, m.workspace, m)
		if bytes.HasPrefix(m.address, eventPrefix) {
			b.addTo(b.newest[b.allEvents], []byte(b.allEvents), m.address[len(eventPrefix):], m)
		}
	}
}

// addTo adds a message to the newest segment of an address, which may be nil, and returns
// the segment that took it. workspace is the message's [Sized].Workspace.
func (b *batch) addTo(s *segment, address, workspace []byte, m *addressed) *segment {
	if s == nil || s.Messages == segmentMessages {
		if !storable(address) || !storable(m.workspace) {
			return s // no gateway writes such a name
		}
		s = &segment{Segment: store.Segment{Address: string(address), Workspace: string(m.workspace)}, previous: s}
		b.segments, b.newest[s.Address] = append(b.segments, s), s
		b.bytes += segmentBytes + len(address) + len(m.workspace)
	}
	name := cmp.Or(s.lastWorkspace, s.Workspace)
	if name != string(workspace) { // rare, so most messages allocate nothing
		name = string(workspace)
	}
	b.bytes -= len(s.Data) + len(s.Sizes)
	s.add(m.Message)
	s.addSize(Sized{Bytes: m.bytes, Workspace: name, ByRetention: m.byRetention})
	b.bytes += len(s.Data) + len(s.Sizes)
	return s
}

func storable(text []byte) bool { return utf8.Valid(text) && bytes.IndexByte(text, 0) < 0 }

// checksumAt returns the checksum of the entry at an offset; 0 if the batch has none there.
func (b *batch) checksumAt(offset uint64) int64 {
	i, found := slices.BinarySearchFunc(b.entries, offset, func(e entry, offset uint64) int { return cmp.Compare(e.offset, offset) })
	if !found {
		return 0
	}
	return b.entries[i].checksum
}

// grownAbove returns the size in the log of the entries after a position.
func (b *batch) grownAbove(position int64) int64 {
	i := sort.Search(len(b.entries), func(i int) bool { return endOf(b.entries[i].offset) > position })
	if i == len(b.entries) {
		return 0
	}
	return b.grown - b.entries[i].grown
}

// above returns the segments after a position, ordered by address and position.
func (b *batch) above(position int64) []store.Segment {
	list := make([]store.Segment, 0, len(b.segments))
	for _, s := range b.segments {
		if s.Last > position {
			list = append(list, s.above(position))
		}
	}
	slices.SortStableFunc(list, func(a, b store.Segment) int { return strings.Compare(a.Address, b.Address) })
	return list
}

// dataOf appends the data of an address's segments, in order. The bytes never change.
func (b *batch) dataOf(list [][]byte, address string) [][]byte {
	n := len(list)
	for s := b.newest[address]; s != nil; s = s.previous {
		list = append(list, s.Data)
	}
	slices.Reverse(list[n:])
	return list
}

// clip appends the parts of ranges that lie above after and not above upTo.
func clip(list []store.Range, after, upTo int64, ranges ...store.Range) []store.Range {
	for _, r := range ranges {
		r.First, r.Last = max(r.First, after+1), min(r.Last, upTo)
		if r.First <= r.Last {
			list = append(list, r)
		}
	}
	return list
}
