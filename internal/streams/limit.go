package streams

import "math"

// Limited is implemented by a [Driver] whose server limits the size of an entry.
type Limited interface {
	// EntryLimit returns the size of the largest entry in bytes. It may change at any time, and does no I/O.
	EntryLimit() int
}

// entryHead is the most bytes that an entry adds to a single envelope.
const entryHead = 16

func entryLimit(d Driver) int {
	if l, ok := d.(Limited); ok {
		return l.EntryLimit()
	}
	return math.MaxInt
}

// payloadReserve is the room that an entry keeps beside a payload: for the envelope, and for what
// a dead letter adds.
const payloadReserve = 48_000

// PayloadLimit returns the largest payload that fits entries of the given size. A small entry keeps
// half of its room for the payload.
func PayloadLimit(entry int) int { return max(entry-payloadReserve, entry/2) }

// MaxPayload returns the largest payload that a driver can store now.
func MaxPayload(d Driver) int { return PayloadLimit(entryLimit(d)) }

// discardOversized frees a writer whose entry b no longer fits, because the server's limit has
// fallen. Once the items of b have timed out, it empties their envelopes and those that failed with
// them, so that their senders' retries stay in order. The lock is held.
func (w *Writer[T]) discardOversized(b *batch[T]) {
	if !b.timedOut || len(b.data) <= entryLimit(w.o.Driver) {
		return
	}
	for _, later := range w.unconfirmed {
		for i := range later.items {
			if later.id >= b.id && later.is(i, reported) {
				later.set(i, removed)
			}
		}
	}
}
