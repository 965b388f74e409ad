//go:build integration

package redis

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// These tests interleave events with calls that are in flight.

// An abandoned session gets no lease, however late its claim runs.
func TestAbandonedSessionIDIsBlocked(t *testing.T) {
	t.Parallel()
	_, m := settled(t, 2)
	a, b := m[0], m[1]
	presencetest.Take(t, a, claim("one", "agent::x"))
	a.p.mu.Lock()
	a.p.releases["late"] = ""
	a.p.mu.Unlock()
	a.beats(t)
	for _, c := range []presence.Claim{claim("late", "agent::y"), {SessionID: "late", Names: []string{"agent::x"}, Resume: "one"}} {
		if g, err := a.Claim(t.Context(), c); !errors.Is(err, presence.ErrInvalid) {
			t.Errorf("got %+v, %v", g, err)
		}
	}
	presencetest.Take(t, b, claim("two", "agent::y"))
}

// A gateway misses the notices of a takeover, and learns of it from its next heartbeat.
func TestLostByHeartbeat(t *testing.T) {
	t.Parallel()
	w := setup(t)
	// With this Beat, it takes at least a second to subscribe again.
	a := w.start("a", func(o *Options) { o.Beat = 20 * time.Second })
	b := w.start("b")
	w.Advance(presence.TTL + time.Second)
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	a.OnYield("one", nil)
	testwait.Eventually(t, "a listens", func() bool {
		n, err := w.raw.PubSubNumSub(t.Context(), a.p.channel(a.Self().ID)).Result()
		return err == nil && n[a.p.channel(a.Self().ID)] == 1
	})
	if err := w.raw.Do(t.Context(), "CLIENT", "KILL", "TYPE", "pubsub").Err(); err != nil {
		t.Fatal(err)
	}
	presencetest.Take(t, b, presence.Claim{SessionID: "two", Names: []string{"agent::x"}, Resume: "one"})
	if x.Lost() {
		t.Fatal("a has received a notice of the takeover")
	}
	a.beats(t)
	if err := a.AwaitLost(t, "one"); !errors.Is(err, presence.ErrSuperseded) || !x.Lost() {
		t.Errorf("reported %v, lost %v", err, x.Lost())
	}
	a.beats(t)
	if n, err := w.raw.Exists(t.Context(), "{aether}:0:lost:"+a.Self().ID).Result(); err != nil || n != 0 {
		t.Errorf("the loss was not acknowledged: %v, %v", n, err)
	}
}

// Redis considers a live gateway dead, and deletes its leases.
func TestClearedByMistake(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	y := presencetest.Take(t, a, claim("two", "agent::y")).Lease
	if err := w.raw.ZIncrBy(t.Context(), "{aether}:0:boots", -10_000, a.Self().ID).Err(); err != nil {
		t.Fatal(err)
	}
	b.beats(t)
	presencetest.Take(t, b, claim("three", "agent::y"))
	// Without this, the script would take the gap for a clock step and correct it.
	a.p.mu.Lock()
	a.p.confirmed = time.Time{}
	a.p.mu.Unlock()
	a.beats(t)
	presencetest.WantHeld(t, b, claim("four", "agent::x"))
	if err := a.AwaitLost(t, "two"); x.Lost() || !y.Lost() {
		t.Errorf("x lost: %v, y lost: %v (%v)", x.Lost(), y.Lost(), err)
	}
}

// The response to a claim arrives after the fence has tripped.
func TestFencedMeanwhile(t *testing.T) {
	t.Parallel()
	w := setup(t)
	proxy := faultproxy.New(t, w.server.Addr())
	a, b := w.start("a", through(proxy)), w.start("b")
	w.Advance(presence.TTL + time.Second)
	presencetest.Take(t, a, claim("warm", "agent::warm"))
	proxy.HoldDown(true)
	result := make(chan error, 1)
	go func() {
		_, err := a.Acquire(t.Context(), "one", "agent::x")
		result <- err
	}()
	testwait.Eventually(t, "the claim has run", func() bool {
		return w.raw.HGet(t.Context(), "{aether}:0:l", "agent::x").Val() == "one"
	})
	a.skew.Store(int64(10 * time.Second))
	proxy.HoldDown(false)
	if err := <-result; !errors.Is(err, presence.ErrUnavailable) {
		t.Fatalf("got %v", err)
	}
	a.skew.Store(0)
	a.beats(t)
	presencetest.Take(t, b, claim("two", "agent::x"))
}

// A session is taken over before its own claim returns.
func TestSupersededMeanwhile(t *testing.T) {
	t.Parallel()
	_, m := settled(t, 2)
	a, b := m[0], m[1]
	presencetest.Take(t, b, claim("one", "agent::x"))
	b.OnYield("one", func(context.Context) ([]byte, bool) { // the claim is in flight
		a.p.lose("two", 0) // as a heartbeat would report it
		return nil, false
	})
	_, err := a.Claim(t.Context(), presence.Claim{SessionID: "two", Names: []string{"agent::x"}, Resume: "one"})
	if !errors.Is(err, presence.ErrHeld) {
		t.Errorf("got %v", err)
	}
	a.beats(t)
	presencetest.Take(t, b, claim("three", "agent::x"))
}

// A renewal in flight does not overwrite the exact watermark.
func TestLateWatermarkAfterHandOver(t *testing.T) {
	t.Parallel()
	_, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	for _, call := range []struct {
		run  func() (reply, error)
		want string
	}{
		{func() (reply, error) {
			return a.p.run(t.Context(), yieldScript, a.p.incarnation, "one", decimal(x.Epoch), "exact")
		}, statusOK},
		{func() (reply, error) {
			return a.p.run(t.Context(), markScript, a.p.incarnation, "one", decimal(x.Epoch), "late")
		}, statusOK},
		{func() (reply, error) {
			return b.p.run(t.Context(), yieldScript, b.p.incarnation, "one", decimal(x.Epoch), "foreign")
		}, "LOST"},
		{func() (reply, error) {
			return a.p.run(t.Context(), yieldScript, a.p.incarnation, "one", decimal(x.Epoch-1), "old")
		}, "LOST"},
		{func() (reply, error) {
			return b.p.run(t.Context(), releaseScript, b.p.incarnation, "one", decimal(x.Epoch))
		}, statusOK}, // has no effect
	} {
		if r, err := call.run(); err != nil || r.status != call.want {
			t.Fatalf("got %q, %v, want %q", r.status, err, call.want)
		}
	}
	g := presencetest.Take(t, b, presence.Claim{SessionID: "two", Names: []string{"agent::x"}, Resume: "one"})
	if !g.Exact || string(g.Watermark) != "exact" {
		t.Errorf("got %+v, %q", g, g.Watermark)
	}
}

// Changes stop arriving on a connection that looks healthy. Delivery rule C7.
func TestSilentConnection(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.start("a", func(o *Options) { o.Beat = 100 * time.Millisecond })
	w.Advance(presence.TTL + time.Second)
	certain := func() bool {
		a.beats(t)
		_, certain := a.Held("agent::x")
		return certain
	}
	testwait.Eventually(t, "certain", certain)
	version, err := w.raw.Incr(t.Context(), "{aether}:0:ver").Uint64()
	if err != nil {
		t.Fatal(err)
	}
	scanned := func() bool {
		a.p.dir.mu.RLock()
		defer a.p.dir.mu.RUnlock()
		return a.p.dir.applied >= version
	}
	w.Advance(presence.MaxStaleness + time.Second)
	// The gateway reconnects and scans by itself, and may have done so already.
	if _, certain := a.Held("agent::x"); certain && !scanned() {
		t.Error("certain without the change")
	}
	testwait.Eventually(t, "certain again", certain)
	if !scanned() {
		t.Error("certain again without the change")
	}
}
