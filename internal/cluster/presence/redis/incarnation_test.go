//go:build integration

package redis

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func claim(session string, names ...string) presence.Claim {
	return presence.Claim{SessionID: session, Names: names}
}

func unavailable(t *testing.T, m *member, session string, names ...string) *presence.UnavailableError {
	t.Helper()
	g, err := m.Claim(t.Context(), claim(session, names...))
	var u *presence.UnavailableError
	if !errors.As(err, &u) || !errors.Is(err, presence.ErrUnavailable) {
		t.Fatalf("got %+v, %v, want ErrUnavailable", g, err)
	}
	return u
}

// An empty Redis may have lost its leases, so the first gateway waits one TTL. Delivery rule L1.
func TestFirstStart(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.start("a")
	if u := unavailable(t, a, "one", "agent::x"); u.RetryAfter != presence.TTL {
		t.Errorf("retry after %v", u.RetryAfter)
	}
	w.Advance(presence.TTL - time.Second)
	unavailable(t, a, "two", "agent::x")
	if err := a.Status(); !errors.Is(err, presence.ErrUnavailable) {
		t.Errorf("status %v", err)
	}
	w.Advance(time.Second)
	if err := a.Status(); err != nil {
		t.Error(err)
	}
	presencetest.Take(t, a, claim("three", "agent::x"))
	presencetest.Take(t, w.start("b"), claim("four", "agent::y")) // the second gateway does not wait
}

// lostStates are the ways in which Redis loses its state.
func lostStates() map[string]func(w *world) {
	return map[string]func(w *world){
		"flush": func(w *world) {
			if err := w.raw.FlushAll(w.t.Context()).Err(); err != nil {
				w.t.Fatal(err)
			}
		},
		"restart": func(w *world) {
			w.server.Kill()
			w.server.Start()
		},
		// A server that has loaded an old state from its disk is another
		// process with the same incarnation key.
		"old state": func(w *world) {
			if err := w.raw.HSet(w.t.Context(), "{aether}:0:inc", "run", "another").Err(); err != nil {
				w.t.Fatal(err)
			}
		},
	}
}

// beats sends heartbeats until one succeeds, because connections may have broken.
func (m *member) beats(t *testing.T) {
	t.Helper()
	testwait.Eventually(t, "a heartbeat", func() bool { return m.p.beat(t.Context()) == nil })
}

// Delivery rule L1.
func TestIncarnationChange(t *testing.T) {
	t.Parallel()
	for name, lose := range lostStates() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, m := settled(t, 2)
			a, b := m[0], m[1]
			x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
			if err := a.SaveWatermark(x, []byte("mark")); err != nil {
				t.Fatal(err)
			}
			lose(w)
			// b is the first to see the emptied Redis, and claims a name that a still holds.
			testwait.Eventually(t, "b notices", func() bool {
				_, err := b.Acquire(t.Context(), "thief", "agent::x")
				if !errors.Is(err, presence.ErrUnavailable) {
					t.Fatalf("got %v", err)
				}
				return b.p.beat(t.Context()) == nil
			})
			unavailable(t, b, "thief1", "agent::x")
			unavailable(t, b, "thief2", "agent::free")
			a.frozen.Store(true) // a is late, but not too late
			w.Advance(3 * time.Second)
			unavailable(t, b, "thief3", "agent::x")
			if x.Lost() {
				t.Fatal("the lease is lost")
			}
			a.beats(t)
			a.frozen.Store(false)
			w.Advance(3 * time.Second)
			presencetest.WantHeld(t, b, claim("thief4", "agent::x"))
			y := presencetest.Take(t, b, claim("two", "agent::y")).Lease
			if y.Epoch <= x.Epoch {
				t.Errorf("epoch %d after %d", y.Epoch, x.Epoch)
			}
			testwait.Eventually(t, "the directory is certain", func() bool {
				b.beats(t)
				held, certain := b.Held("agent::x")
				return held && certain
			})
			g := presencetest.Take(t, b, presence.Claim{SessionID: "three", Names: []string{"agent::x"}, Resume: "one"})
			if string(g.Watermark) != "mark" || g.Lease.Epoch <= y.Epoch {
				t.Errorf("got %+v, %q", g, g.Watermark)
			}
		})
	}
}

// An emptied Redis learns the highest epoch from the registered leases. Delivery rule L1.
func TestEpochsAboveTheClock(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	a := m[0]
	ahead := uint64(w.Now().UnixMilli()) + 3_600_000
	if err := w.raw.Set(t.Context(), "{aether}:0:epoch", ahead, 0).Err(); err != nil {
		t.Fatal(err)
	}
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	if x.Epoch != ahead+1 {
		t.Fatalf("epoch %d, want %d", x.Epoch, ahead+1)
	}
	if err := w.raw.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	w.Advance(presence.TTL + time.Second)
	if y := presencetest.Take(t, a, claim("two", "agent::y")).Lease; y.Epoch <= x.Epoch {
		t.Errorf("epoch %d after %d", y.Epoch, x.Epoch)
	}
}

// A gateway registers more leases than fit in one call, including predecessors. Delivery rule L1.
func TestRegisterMany(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	const n = 2*chunk + 50
	leases := make([]presence.Lease, n)
	for i := range n {
		leases[i] = presencetest.Take(t, a, claim(fmt.Sprint("s", i), fmt.Sprint("agent::", i), fmt.Sprint("event::", i))).Lease
	}
	presencetest.Take(t, a, presence.Claim{SessionID: "resumed", Names: []string{"agent::0"}, Resume: "s0"})
	if err := w.raw.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	w.Advance(presence.TTL + time.Second)
	for i := 1; i < n; i++ {
		if leases[i].Lost() {
			t.Fatalf("lease %d is lost", i)
		}
	}
	presencetest.WantHeld(t, b, claim("t1", "agent::1"))
	presencetest.WantHeld(t, b, claim("t2", fmt.Sprint("event::", n-1)))
	presencetest.WantHeld(t, b, claim("t3", "event::*"))
	presencetest.Take(t, b, claim("t4", "event::0"))
	presencetest.Take(t, b, presence.Claim{SessionID: "again", Names: []string{"agent::0"}, Resume: "s0"})
}

// Two gateways register the same name. The one with the older epoch loses it. Delivery rule L1.
func TestOlderHolderLoses(t *testing.T) {
	t.Parallel()
	for _, oldFirst := range []bool{true, false} {
		t.Run(fmt.Sprint(oldFirst), func(t *testing.T) {
			t.Parallel()
			w, m := settled(t, 2)
			a, b := m[0], m[1]
			old := presencetest.Take(t, a, claim("one", "agent::x")).Lease
			// Restore a's lease after the takeover, as if a had missed all notices of it.
			a.p.mu.Lock()
			h := a.p.own["one"]
			a.p.mu.Unlock()
			now := presencetest.Take(t, b, presence.Claim{SessionID: "two", Names: []string{"agent::x"}, Resume: "one"}).Lease
			testwait.Eventually(t, "a has lost the lease", old.Lost)
			a.p.mu.Lock()
			back := &ownLease{lease: h.lease, registeredIn: h.registeredIn}
			back.lease.Hold = presence.NewHold(a.p.fence)
			a.p.own["one"], a.p.names["agent::x"] = back, back
			old = back.lease
			a.p.mu.Unlock()
			if err := w.raw.FlushAll(t.Context()).Err(); err != nil {
				t.Fatal(err)
			}
			if oldFirst {
				a.beats(t)
			}
			b.beats(t)
			w.Advance(2 * time.Second)
			testwait.Eventually(t, "the old one is lost", old.Lost)
			if now.Lost() {
				t.Error("the new one is lost")
			}
			testwait.Eventually(t, "a sees the new holder", func() bool {
				a.beats(t)
				e, _ := a.Lookup("agent::x")
				return e.SessionID == "two"
			})
		})
	}
}

// A heartbeat acknowledges a lost lease and finds Redis emptied. It must not trim the list that the
// new incarnation has cleared, which would panic. Delivery rule L1.
func TestEmptiedWhileALossIsAcknowledged(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.start("a")
	lostStates()["flush"](w)
	a.p.mu.Lock()
	a.p.lostSeen = []string{"taken over"}
	a.p.mu.Unlock()
	w.Advance(presence.TTL + 2*presence.Beat)
	presencetest.Take(t, a, claim("one", "agent::x"))
}
