package tracker

import "math/bits"

const (
	wheelBits   = 6
	wheelSlots  = 1 << wheelBits
	wheelLevels = 8 // a range of 2^48 ms
)

// wheel is a hierarchical timing wheel with exact millisecond deadlines. Items are small
// integers. Adding and removing take constant time.
//
// A deadline's level is the highest group of six bits in which it differs from now. So all
// deadlines of one level come before those of the next.
type wheel struct {
	now      int64 // all deadlines up to now have fired
	heads    [wheelLevels][wheelSlots]int32
	occupied [wheelLevels]uint64 // bitmaps of the non-empty slots
	items    []wheelItem
}

type wheelItem struct {
	at          int64
	next, prev  int32 // item + 1, or 0 for none
	level, slot int8
	in          bool
}

// add inserts an item that is not in the wheel. A past deadline fires in the next millisecond.
func (w *wheel) add(item int32, at int64) {
	for int(item) >= len(w.items) {
		w.items = append(w.items, wheelItem{})
	}
	w.put(item, max(at, w.now+1))
}

func (w *wheel) put(item int32, at int64) {
	level := (bits.Len64(uint64(at^w.now)) - 1) / wheelBits
	slot := int(at>>(level*wheelBits)) & (wheelSlots - 1)
	it := &w.items[item]
	*it = wheelItem{at: at, next: w.heads[level][slot], level: int8(level), slot: int8(slot), in: true}
	if it.next != 0 {
		w.items[it.next-1].prev = item + 1
	}
	w.heads[level][slot] = item + 1
	w.occupied[level] |= 1 << slot
}

// remove removes an item, if it is in the wheel.
func (w *wheel) remove(item int32) {
	if int(item) >= len(w.items) || !w.items[item].in {
		return
	}
	it := &w.items[item]
	if it.next != 0 {
		w.items[it.next-1].prev = it.prev
	}
	if it.prev != 0 {
		w.items[it.prev-1].next = it.next
	} else {
		w.heads[it.level][it.slot] = it.next
		if it.next == 0 {
			w.occupied[it.level] &^= 1 << it.slot
		}
	}
	*it = wheelItem{}
}

// next returns the first non-empty slot and its start time. No deadline is earlier.
func (w *wheel) next() (level, slot int, at int64, ok bool) {
	for level = range wheelLevels {
		if w.occupied[level] == 0 {
			continue
		}
		slot = bits.TrailingZeros64(w.occupied[level])
		shift := level * wheelBits
		at = w.now>>(shift+wheelBits)<<(shift+wheelBits) | int64(slot)<<shift
		return level, slot, at, true
	}
	return 0, 0, 0, false
}

// advance moves the clock and fires the due items in order of deadline. due may remove items,
// but must not add any.
func (w *wheel) advance(now int64, due func(item int32)) {
	for {
		level, slot, at, ok := w.next()
		if !ok || at > now {
			w.now = max(w.now, now)
			return
		}
		w.now = at
		// Each item fires or moves to a lower level, which empties the slot.
		for w.heads[level][slot] != 0 {
			item := w.heads[level][slot] - 1
			deadline := w.items[item].at
			w.remove(item)
			if deadline <= at {
				due(item)
			} else {
				w.put(item, deadline)
			}
		}
	}
}
