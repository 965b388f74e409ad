package orchestrator

import "hash/maphash"

// maxOverflow bounds the identities of an [overflow], which then takes a few MB. A scan looks up the others in each pass.
const maxOverflow = 1 << 16

var overflowSeed = maphash.MakeSeed()

// overflow remembers the senders of the identities that a waitlist has dropped, because finding one takes a
// read of the log. Its keys are hashes of the identities. The zero value is empty.
type overflow struct{ current, previous map[uint64]uint64 }

func (o *overflow) remember(w waiter) {
	if w.HTTP || len(o.current)+len(o.previous) >= maxOverflow {
		return
	}
	if o.current == nil {
		o.current = map[uint64]uint64{}
	}
	o.current[maphash.String(overflowSeed, w.Identity)] = w.Sender
}

// remove forgets an identity, and returns its sender.
func (o *overflow) remove(identity string) (sender uint64, known bool) {
	key := maphash.String(overflowSeed, identity)
	if sender, known = o.current[key]; !known {
		sender, known = o.previous[key]
	}
	delete(o.current, key)
	delete(o.previous, key)
	return sender, known
}

// age forgets the identities that were not remembered again since its last call.
func (o *overflow) age() { o.current, o.previous = nil, o.current }
