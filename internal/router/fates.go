package router

import (
	"sync"

	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/fifo"
)

// Fate is how a message was done with that nobody has acknowledged. Gateways tell
// each other its numbers.
type Fate uint8

// The fates. Unknown is that of any other message.
const (
	FateUnknown Fate = iota
	// FateLate: its time was over before it was delivered.
	FateLate
	// FateUnwanted: its receiver's filter left it out.
	FateUnwanted
	// FateGivenUp: it was refused or left unfinished until the last attempt.
	FateGivenUp
)

// maxFates bounds what a partition remembers of them; the oldest is forgotten.
const maxFates = 4096

// fates remembers what became of messages, by the gateway that accepted them and
// their number there: a live one has no position yet. The zero value is ready.
type fates struct {
	mu sync.Mutex
	of fifo.Map[[2]uint64, Fate]
}

func (f *fates) add(v *envelope.View, fate Fate) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.of.Put([2]uint64{v.Origin, v.Seq}, fate)
}

// Fate is what this gateway remembers of a message, by its address, and its origin
// and number.
func (r *Router) Fate(topic string, origin, seq uint64) Fate {
	f := &r.parts[r.placement.Of(topic)].fates
	f.mu.Lock()
	defer f.mu.Unlock()
	fate, _ := f.of.Get([2]uint64{origin, seq})
	return fate
}

// expired counts and remembers a message that came too late.
func (p *partition) expired(v *envelope.View) {
	p.r.stats.Expired.Add(1)
	p.fates.add(v, FateLate)
	p.r.outcomes.Nack(p.id, v, "expired")
}
