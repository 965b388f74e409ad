package dedup

import "slices"

// The index of a [Table] is a hash table whose chains run through the records. A map would hash
// each key again, and slows down under constant eviction.

// chainOf returns the head of a key's chain.
func (t *Table[W]) chainOf(key Key) *slot {
	return &t.chains[(key.pair*0x9e3779b97f4a7c15>>32+key.id)&uint64(len(t.chains)-1)]
}

// lookup returns the slot of a key, or 0.
func (t *Table[W]) lookup(key Key) slot {
	if t.count == 0 {
		return 0
	}
	i := *t.chainOf(key)
	for i != 0 && t.slots[i].key != key {
		i = t.slots[i].nextInChain
	}
	return i
}

// index adds a new record to the index. It keeps at least two chains per record. In a full table,
// each new id also evicts one, which costs a second search of a chain. Such a table therefore keeps
// four chains per record, and releases the spare capacity of its slots to make up for that memory.
func (t *Table[W]) index(i slot) {
	t.count++
	switch {
	case t.count == t.Limit && 4*t.count > len(t.chains):
		t.slots = slices.Clone(t.slots)
	case 2*t.count <= len(t.chains):
		t.chain(i)
		return
	}
	// The table has never had so many records, so no slot is free.
	t.chains = make([]slot, max(2*len(t.chains), 64))
	for i := 1; i < len(t.slots); i++ {
		t.chain(slot(i))
	}
}

func (t *Table[W]) chain(i slot) {
	head := t.chainOf(t.slots[i].key)
	t.slots[i].nextInChain, *head = *head, i
}

func (t *Table[W]) unindex(i slot) {
	link := t.chainOf(t.slots[i].key)
	for *link != i {
		link = &t.slots[*link].nextInChain
	}
	*link = t.slots[i].nextInChain
	t.count--
}
