package client

import (
	"encoding/binary"
	"hash/maphash"
)

// messageKey identifies a message by source, address and id: senders choose the ids,
// and may use an id once per address (delivery rule P6). It is a hash of 128 bits, so
// that remembering many costs little.
type messageKey [2]uint64

// keySeeds differ in each process, and no key leaves it. A sender therefore cannot
// search for a message that collides with another's.
var keySeeds = [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}

func newKey(source, topic, id string) messageKey {
	var room [192]byte
	b := room[:0]
	for _, s := range [...]string{source, topic, id} {
		b = binary.AppendUvarint(b, uint64(len(s)))
		b = append(b, s...)
	}
	return messageKey{maphash.Bytes(keySeeds[0], b), maphash.Bytes(keySeeds[1], b)}
}

// window remembers the messages in progress and the most recent finished ones. It forgets a failed
// message at once, because that must be processed again. Not safe for concurrent use.
//
// It keeps at most limit finished messages, at about 50 bytes each, and evicts the oldest.
// MaxUnacked bounds those in progress.
type window struct {
	limit   uint64
	working map[messageKey]*Message
	// The finished messages are numbered from 1 to last. They form a hash table whose chains run
	// from newer to older ones, so that eviction only overwrites a slot of the ring.
	last  uint64
	done  []finishedMessage // a ring once it is full
	heads []uint64          // the newest number of each chain; the length is a power of two
}

type finishedMessage struct {
	key     messageKey
	older   uint64
	verdict verdict
}

func newWindow(limit int) window {
	return window{limit: uint64(max(limit, 0)), working: make(map[messageKey]*Message), heads: make([]uint64, 1)}
}

func (w *window) head(k messageKey) *uint64 { return &w.heads[k[0]&uint64(len(w.heads)-1)] }

// find returns the message in progress, or the verdict on a done one, or open.
func (w *window) find(k messageKey) (*Message, verdict) {
	if m := w.working[k]; m != nil {
		return m, open
	}
	for n := *w.head(k); n > w.last-uint64(len(w.done)); {
		f := &w.done[(n-1)%w.limit]
		if f.key == k {
			return nil, f.verdict
		}
		n = f.older
	}
	return nil, open
}

func (w *window) begin(k messageKey, m *Message) { w.working[k] = m }

func (w *window) forget(k messageKey) { delete(w.working, k) }

func (w *window) finish(k messageKey, v verdict) {
	delete(w.working, k)
	if v == requeued || v == released || w.limit == 0 {
		return
	}
	if w.last < w.limit {
		w.grow()
	}
	head := w.head(k)
	w.done[w.last%w.limit] = finishedMessage{k, *head, v}
	w.last++
	*head = w.last
}

// grow adds a slot to a ring that has not wrapped. It keeps two chains per slot.
func (w *window) grow() {
	if 2*len(w.done) >= len(w.heads) {
		w.heads = make([]uint64, 2*len(w.heads))
		for i := range w.done {
			head := w.head(w.done[i].key)
			w.done[i].older, *head = *head, uint64(i+1)
		}
	}
	w.done = append(w.done, finishedMessage{})
}
