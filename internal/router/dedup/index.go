package dedup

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

// indexNewest adds the newest record to the index. It keeps at least two chains per record.
func (t *Table[W]) indexNewest() {
	from := t.newest
	t.count++
	if 2*t.count > len(t.chains) {
		t.chains, from = make([]slot, max(2*len(t.chains), 64)), t.oldest
	}
	for i := from; i != 0; i = t.slots[i].newer {
		head := t.chainOf(t.slots[i].key)
		t.slots[i].nextInChain, *head = *head, i
	}
}

func (t *Table[W]) unindex(i slot) {
	link := t.chainOf(t.slots[i].key)
	for *link != i {
		link = &t.slots[*link].nextInChain
	}
	*link = t.slots[i].nextInChain
	t.count--
}
