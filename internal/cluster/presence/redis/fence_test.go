//go:build integration

package redis

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A process is suspended past the TTL, and another gateway takes its lease. After it continues,
// none of its actions has an effect. Delivery rule L2.
func TestSuspendedGatewayIsFenced(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	y := presencetest.Take(t, a, claim("two", "agent::y")).Lease
	if err := a.SaveWatermark(y, []byte("before the stop")); err != nil {
		t.Fatal(err)
	}
	w.Advance(time.Second)
	a.frozen.Store(true)
	a.skew.Store(int64(-4 * time.Second)) // the suspended process does not see time pass
	w.Advance(4 * time.Second)
	presencetest.WantHeld(t, b, claim("early", "agent::x"))
	w.Advance(time.Second)
	taken := presencetest.Take(t, b, claim("three", "agent::x")).Lease
	if y.Lost() {
		t.Fatal("test setup: the suspended process has seen the time pass")
	}

	a.skew.Store(0) // SIGCONT
	if !x.Lost() || !y.Lost() || !a.Fence().Fenced() {
		t.Fatal("the first check does not find the leases lost")
	}
	if err := a.SaveWatermark(y, []byte("after the stop")); err != nil {
		t.Fatal(err)
	}
	unavailable(t, a, "four", "agent::z")
	a.frozen.Store(false)
	old := a.Fence()
	a.beats(t)
	<-old.Done()
	if err := a.AwaitLost(t, "one"); !errors.Is(err, presence.ErrFenced) && !errors.Is(err, presence.ErrSuperseded) {
		t.Errorf("one: %v", err)
	}
	if err := a.AwaitLost(t, "two"); !errors.Is(err, presence.ErrFenced) {
		t.Errorf("two: %v", err)
	}
	if !x.Lost() || !y.Lost() {
		t.Error("a lost lease is valid again after a heartbeat")
	}
	if held, _ := a.Held("agent::y"); held {
		t.Error("a counts a lost name as held")
	}
	if taken.Lost() {
		t.Error("the new holder has lost the lease")
	}
	w.Advance(time.Second)
	presencetest.Take(t, a, claim("five", "agent::z")) // a has recovered
	g := presencetest.Take(t, b, presence.Claim{SessionID: "six", Names: []string{"agent::y"}, Resume: "two"})
	if !g.Resumed || string(g.Watermark) != "before the stop" {
		t.Errorf("got %+v, %q", g, g.Watermark)
	}
	if err := a.Release(t.Context(), x); err != nil {
		t.Error(err)
	}
	presencetest.WantHeld(t, a, claim("seven", "agent::x"))
}

// A heartbeat that is confirmed after the fence has tripped does not revive its leases. Delivery
// rule L2.
func TestLateHeartbeatDoesNotReviveLeases(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	a := m[0]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	a.frozen.Store(true)
	w.Advance(presence.FenceAfter)
	a.beats(t) // the fence has not been checked
	if !x.Lost() {
		t.Fatal("the lease has survived")
	}
	presencetest.Take(t, a, claim("two", "agent::x"))
}

// A crashed gateway's names are free five seconds after its last heartbeat, and its keys are
// deleted. Delivery rule L2.
func TestLeasesOfADeadGatewayExpire(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 3)
	a, b, c := m[0], m[1], m[2]
	const n = 450
	for i := range n {
		presencetest.Take(t, a, claim(fmt.Sprint("s", i), fmt.Sprint("agent::", i)))
	}
	wild := presencetest.Take(t, a, claim("w", "wf::1", "event::*")).Lease
	if err := a.SaveWatermark(wild, []byte("mark")); err != nil {
		t.Fatal(err)
	}
	w.Advance(time.Second)
	testwait.Eventually(t, "b knows the names", func() bool { return b.p.dir.size() == n+2 })
	gone := make(chan presence.Notice, 1)
	b.Listen(presence.KindGone, func(n presence.Notice) { gone <- n })

	a.frozen.Store(true)
	w.Advance(4 * time.Second)
	presencetest.WantHeld(t, b, claim("early", "event::ws"))
	if held, certain := b.Held("agent::7"); !held || !certain {
		t.Fatalf("held %v, certain %v", held, certain)
	}
	w.Advance(time.Second)
	presencetest.Take(t, b, claim("now", "event::ws"))
	presencetest.WantHeld(t, c, claim("late", "event::*"))
	presencetest.Take(t, c, claim("now2", "agent::7"))
	if n := <-gone; n.From != a.Self().ID || string(n.Payload) != "gw0" {
		t.Errorf("got %+v", n)
	}
	if held, certain := b.Held("agent::8"); held || !certain {
		t.Errorf("held %v, certain %v", held, certain)
	}
	g := presencetest.Take(t, b, presence.Claim{SessionID: "w2", Names: []string{"wf::1"}, Resume: "w"})
	if !g.Resumed || string(g.Watermark) != "mark" {
		t.Errorf("got %+v, %q", g, g.Watermark)
	}
	testwait.Eventually(t, "a's leases are deleted", func() bool {
		w.Advance(time.Second)
		return b.p.dir.size() == 3 && c.p.dir.size() == 3
	})
	keys, err := w.raw.Keys(t.Context(), "*"+a.Self().ID+"*").Result()
	if err != nil || len(keys) > 0 {
		t.Errorf("left: %q, %v", keys, err)
	}
}

// A client resumes at once with its session id, while its dead gateway has not expired yet.
// Delivery rule L4.
func TestSessionResumesFromADeadGateway(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	if err := a.SaveWatermark(x, []byte("mark")); err != nil {
		t.Fatal(err)
	}
	w.Advance(time.Second)
	a.frozen.Store(true)
	// The gateway hangs, and does not respond.
	a.OnYield("one", func(ctx context.Context) ([]byte, bool) {
		<-ctx.Done()
		return nil, false
	})
	w.Advance(2 * time.Second)
	began := time.Now()
	g := presencetest.Take(t, b, presence.Claim{SessionID: "two", Names: []string{"agent::x"}, Resume: "one"})
	t.Logf("taken over after %v", time.Since(began))
	if !g.Resumed || g.Exact || string(g.Watermark) != "mark" {
		t.Errorf("got %+v, %q", g, g.Watermark)
	}
}

// A step of the server's clock neither expires nor prolongs a lease.
func TestServerClock(t *testing.T) {
	t.Parallel()
	for _, step := range []time.Duration{time.Hour, -time.Hour} {
		t.Run(step.String(), func(t *testing.T) {
			t.Parallel()
			w, m := settled(t, 3)
			a, b, c := m[0], m[1], m[2]
			x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
			presencetest.Take(t, c, claim("two", "agent::y"))
			w.Advance(time.Second)
			c.frozen.Store(true) // c is dead from now on
			w.mu.Lock()
			w.now = w.now.Add(step)
			for _, m := range w.members {
				m.skew.Add(int64(-step))
			}
			w.mu.Unlock()
			// Before its next heartbeat, no gateway grants another's leases.
			if _, err := b.Acquire(t.Context(), "thief", "agent::x"); err == nil {
				t.Fatal("taken from a live gateway")
			}
			w.Advance(time.Second)
			presencetest.WantHeld(t, b, claim("thief2", "agent::x"))
			w.Advance(2 * time.Second)
			presencetest.WantHeld(t, b, claim("thief3", "agent::y"))
			w.Advance(3 * time.Second)
			presencetest.Take(t, b, claim("three", "agent::y"))
			presencetest.WantHeld(t, b, claim("thief4", "agent::x"))
			if x.Lost() {
				t.Error("lost")
			}
		})
	}
}
