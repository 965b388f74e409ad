package router

import (
	"fmt"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// eager is a follower that is full at first, and asks for more before the reader has finished with
// it.
type eager struct {
	p *partition

	mu       sync.Mutex
	position int64
	full     bool
	taken    int
	fed      chan struct{} // closed when it has caught up
}

func (r *eager) addressHash() (uint64, bool) { return 0, false }
func (r *eager) at() int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.position
}

func (r *eager) take(*envelope.View, uint64, bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.full {
		return false
	}
	r.taken++
	return true
}

func (r *eager) advance(position int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.position = max(r.position, position)
}

func (r *eager) fallBehind(position int64) {
	r.advance(position)
	r.mu.Lock()
	again := r.full
	r.full = false
	r.mu.Unlock()
	if again {
		r.p.reader.add(r)
	}
}

// indexed plans to read every entry.
func (r *eager) indexed() *cursor {
	var c cursor
	c.plan.Store(r.p.index.Scan(none))
	return &c
}

func (r *eager) wants([]byte) bool                  { return true }
func (r *eager) setFeeder(who delivery.Feeder) bool { return true }
func (r *eager) join()                              { close(r.fed) }
func (r *eager) reportDamage(uint64)                {}
func (r *eager) pass(int64)                         {}
func (r *eager) skipRemoved(int64)                  {}

// A full follower may return at once. The reader must not remove it afterwards (delivery rule C8).
func TestFollowerReturnsBeforeItIsRemoved(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 1 })
	a := w.agent("a", client(0))
	for range 3 {
		a.send("ag::w::i::b", "x", "r")
		a.answer()
	}
	w.settled()
	rd := &eager{p: w.r.parts[0], position: none, full: true, fed: make(chan struct{})}
	w.r.parts[0].reader.add(rd)
	w.until(func() (bool, <-chan struct{}) {
		select {
		case <-rd.fed:
			return true, nil
		default:
			return false, rd.fed
		}
	})
	if rd.taken == 0 {
		t.Fatal("nothing was handed on")
	}
}

// A follower that has caught up joins the tail without its pump, which a slow client may block
// (delivery rule C8).
func TestJoinsWithoutItsPump(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 2000 })
	a := w.agent("a", client(0))
	a.stores("ag::w::i::b", "early")
	for i := range 50 {
		a.send("ag::w::i::other", fmt.Sprint(i), fmt.Sprint(i))
		a.answer()
	}
	w.settled() // the tail has evicted the first entries from the cache
	p := w.r.parts[0]
	p.mu.Lock()
	p.offline.Clear()
	p.mu.Unlock()
	w.hasPosition("b")
	b := w.agent("b", client(0))
	b.pump()
	testwait.Eventually(w.t, "the tail feeds the reader", func() bool { return b.sub.inboxes[0].Fed() == delivery.FedByTail })
	if w.r.stats.CatchUps.Load() == 0 {
		t.Fatal("the reader did not serve the inbox")
	}
	w.worker("1", client(0))
	testwait.Eventually(w.t, "the tail feeds the reader", func() bool { return w.poolFeeder() == delivery.FedByTail })
	a.send("ag::w::i::b", "pending", "")
	b.wants("early", "pending")
}
