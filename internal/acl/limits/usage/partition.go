package usage

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

const none int64 = -1

// positionsPerEntry converts between a position and an entry's offset.
const positionsPerEntry = 1024

// Partition counts the bytes in one partition. One goroutine calls Add, in log order.
type Partition struct {
	u  *Usage
	id int

	mu     sync.Mutex
	upTo   int64   // the last position that was counted
	loaded int64   // the value of upTo that was loaded from the store
	slots  []*slot // in ascending order; beyond slots + 2, the two oldest are merged
	cells  int
	reset  bool // the store's counts belong to a lost log, and the next save resets them

	inFlight inFlight
}

// slot holds the counts of one time interval.
type slot struct {
	number      int64
	first, last uint64 // entry offsets
	cells       map[string]*cell
	dirty       bool // changed since the last save
}

// cell is one workspace's bytes in a slot.
type cell struct {
	total *total // the total that includes bytes
	bytes int64
}

func (c *cell) add(bytes int64) {
	c.bytes += bytes
	c.total.bytes.Add(bytes)
}

// Add counts one envelope of the log. It skips positions that are already counted. own reports that
// this process wrote the envelope.
func (p *Partition) Add(workspace []byte, stampMS int64, position int64, bytes int, own bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if own && position <= p.loaded {
		p.forget() // a new write at an old position: the loaded counts belong to another log
	}
	if position <= p.upTo {
		return
	}
	p.upTo = position
	s := p.slot(p.u.slot(stampMS), uint64(position)/positionsPerEntry)
	s.last = max(s.last, uint64(position)/positionsPerEntry)
	s.dirty = true
	c := s.cells[string(workspace)]
	if c == nil {
		c = p.cell(s, string(workspace))
	}
	c.add(int64(bytes))
	c.total.arrived.Add(int64(bytes))
}

// slot returns the slot for a number, and creates it if necessary. With a wrong clock, the number
// can have any value. The caller holds p.mu.
func (p *Partition) slot(number int64, offset uint64) *slot {
	if n := len(p.slots); n > 0 && p.slots[n-1].number == number {
		return p.slots[n-1]
	}
	// The log is in time order, apart from clock skew. A timestamp that is out of order or in the
	// future counts with its neighbours in the log.
	newest := p.u.slot(p.u.o.Now().UnixMilli()) + 1
	number = min(number, newest)
	if n := len(p.slots); n > 0 {
		number = max(number, p.slots[n-1].number)
		if p.slots[n-1].number == number {
			return p.slots[n-1]
		}
	}
	s := &slot{number: number, first: offset, last: offset, cells: map[string]*cell{}}
	p.slots = append(p.slots, s)
	if len(p.slots) > slots+2 {
		p.merge()
	}
	return s
}

// merge combines the two oldest slots.
func (p *Partition) merge() {
	a, b := p.slots[0], p.slots[1]
	for workspace, c := range a.cells {
		to := b.cells[workspace]
		if to == nil {
			b.cells[workspace] = c
			continue
		}
		to.add(c.bytes)
		p.removeCell(c)
	}
	b.first, b.dirty = a.first, true
	p.slots = p.slots[1:]
}

// removeCell subtracts a cell from its total.
func (p *Partition) removeCell(c *cell) {
	c.add(-c.bytes)
	p.u.release(c.total)
	p.cells--
}

// cell adds a cell for a workspace to a slot. Beyond the bounds, it returns the slot's overflow
// cell.
func (p *Partition) cell(s *slot, workspace string) *cell {
	t := p.u.acquire(workspace, p.cells >= maxCells)
	if t.name == overflow {
		if c := s.cells[overflow]; c != nil {
			p.u.release(t)
			return c
		}
	}
	c := &cell{total: t}
	s.cells[t.name] = c
	p.cells++
	return c
}

// load restores the saved counts. It must precede the first Add.
func (p *Partition) load(saved store.StoredUsage) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.upTo, p.loaded = int64(saved.Position), int64(saved.Position)
	slices.SortStableFunc(saved.Rows, func(a, b store.StoredBytes) int { return cmp.Compare(a.Slot, b.Slot) })
	for _, r := range saved.Rows {
		number := r.Slot
		if saved.Width != p.u.width && saved.Width > 0 {
			number = p.u.slot(r.Slot * saved.Width.Milliseconds())
		}
		s := p.slot(number, r.First)
		s.last = max(s.last, r.Last)
		s.dirty = s.dirty || saved.Width != p.u.width
		c := s.cells[r.Workspace]
		if c == nil {
			c = p.cell(s, r.Workspace)
		}
		c.add(r.Bytes)
	}
}

// trim forgets everything before an offset. In a partly removed slot, each workspace loses bytes in
// proportion to the removed entries.
func (p *Partition) trim(first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.slots) > 0 && p.slots[0].last < first {
		p.drop(p.slots[0])
		p.slots = p.slots[1:]
	}
	if len(p.slots) == 0 || p.slots[0].first >= first {
		return
	}
	s := p.slots[0]
	left := float64(s.last+1-first) / float64(s.last+1-s.first)
	s.first, s.dirty = first, true
	for _, c := range s.cells {
		c.add(int64(float64(c.bytes)*left) - c.bytes)
	}
}

func (p *Partition) drop(s *slot) {
	for _, c := range s.cells {
		p.removeCell(c)
	}
}

// Rewind reports that the log differs after a position; -1 means all of it. New entries there are
// counted. The old ones stay counted, unless the log was recreated.
func (p *Partition) Rewind(to int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if to < 0 {
		p.forget()
		return
	}
	p.upTo, p.reset = min(p.upTo, to), true
	for _, s := range p.slots {
		s.dirty = true
	}
}

// forget resets the counts. The caller holds p.mu.
func (p *Partition) forget() {
	for _, s := range p.slots {
		p.drop(s)
	}
	p.slots, p.upTo, p.loaded, p.reset = nil, none, none, true
}

// save writes the slots that changed since this gateway's last save.
func (p *Partition) save(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	p.mu.Lock()
	reset := p.reset
	p.mu.Unlock()
	if reset {
		if err := p.u.o.Store.ResetStored(ctx, p.id); err != nil {
			return err
		}
		p.mu.Lock()
		p.reset = false
		p.mu.Unlock()
	}
	p.mu.Lock()
	oldest := p.u.oldest()
	if len(p.slots) > 0 {
		oldest = p.slots[0].number
	}
	u := store.StoredUsage{Width: p.u.width, Position: uint64(max(p.upTo, 0))}
	var saved []*slot
	for _, s := range p.slots {
		if !s.dirty {
			continue
		}
		s.dirty = false
		saved = append(saved, s)
		for workspace, c := range s.cells {
			u.Rows = append(u.Rows, store.StoredBytes{Slot: s.number, Workspace: workspace, Bytes: c.bytes, First: s.first, Last: s.last})
		}
	}
	p.mu.Unlock()
	if len(saved) == 0 {
		return nil
	}
	// The store skips the write if any gateway has saved within half an interval.
	done, err := p.u.o.Store.SaveStored(ctx, p.id, u, oldest, p.u.o.Now().Add(-saveInterval/2))
	if err != nil || !done {
		p.mu.Lock()
		for _, s := range saved {
			s.dirty = true
		}
		p.mu.Unlock()
	}
	return err
}
