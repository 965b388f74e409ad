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
// It keeps at most limit finished messages, at about 90 bytes each, and evicts the oldest.
// MaxUnacked bounds those in progress.
type window struct {
	limit   int
	working map[messageKey]*Message
	done    map[messageKey]verdict
	order   []messageKey // of done; a ring once it is full
	oldest  int
}

func newWindow(limit int) window {
	return window{
		limit: max(limit, 0), working: make(map[messageKey]*Message), done: make(map[messageKey]verdict),
	}
}

// find returns the message in progress, or the verdict on a done one, or open.
func (w *window) find(k messageKey) (*Message, verdict) {
	if m := w.working[k]; m != nil {
		return m, open
	}
	return nil, w.done[k]
}

func (w *window) begin(k messageKey, m *Message) { w.working[k] = m }

func (w *window) forget(k messageKey) { delete(w.working, k) }

func (w *window) finish(k messageKey, v verdict) {
	delete(w.working, k)
	if v == requeued || v == released || w.limit == 0 {
		return
	}
	w.done[k] = v
	if len(w.order) < w.limit {
		w.order = append(w.order, k)
		return
	}
	delete(w.done, w.order[w.oldest])
	w.order[w.oldest] = k
	w.oldest = (w.oldest + 1) % w.limit
}
