//go:build integration

package redis

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func (w *world) Counters() (a, b presence.Counters) { return w.members[0].p, w.members[1].p }

func TestCounters(t *testing.T) {
	t.Parallel()
	presencetest.RunCounters(t, func(t *testing.T) presencetest.CountersWorld {
		w, _ := settled(t, 2)
		return w
	})
}

func TestDeadGatewayHasNoShare(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	u := presence.Usage{Key: "k", Holders: 7}
	u.Measures[0] = presence.Measure{Rate: 10, Burst: 20, Wanted: 10}
	for _, g := range m {
		if err := g.p.Exchange(t.Context(), []*presence.Usage{&u}); err != nil {
			t.Fatal(err)
		}
	}
	if len(u.Others) != 1 || u.Others[0].Holders != 7 {
		t.Fatalf("got %+v", u.Others)
	}
	m[0].frozen.Store(true)
	w.Advance(presence.TTL + time.Second)
	if err := m[1].p.Exchange(t.Context(), []*presence.Usage{&u}); err != nil {
		t.Fatal(err)
	}
	if len(u.Others) != 0 {
		t.Errorf("a dead gateway counts: %+v", u.Others)
	}
	if err := m[0].p.Exchange(t.Context(), []*presence.Usage{&u}); !errors.Is(err, presence.ErrCounters) {
		t.Errorf("an exchange without a heartbeat: %v", err)
	}
}

// Redis drops an unused bucket once it is full again.
func TestCountersExpire(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	u := presence.Usage{Key: "k", Leaving: true}
	u.Measures[0] = presence.Measure{Rate: 10, Burst: 20, Used: 2}
	if err := m[0].p.Exchange(t.Context(), []*presence.Usage{&u}); err != nil {
		t.Fatal(err)
	}
	if left, err := w.raw.PTTL(t.Context(), "{aether}:0:c:k").Result(); err != nil || left > 250*time.Millisecond {
		t.Errorf("the key's TTL is %v, %v", left, err)
	}
	testwait.Eventually(t, "the key expires", func() bool {
		n, err := w.raw.Exists(t.Context(), "{aether}:0:c:k").Result()
		return err == nil && n == 0
	})
	u.Leaving = false
	began := time.Now()
	if err := m[0].p.Exchange(t.Context(), []*presence.Usage{&u}); err != nil {
		t.Fatal(err)
	}
	if left, err := w.raw.PTTL(t.Context(), "{aether}:0:c:k").Result(); err != nil || left+time.Since(began) < presence.CounterTTL || left > presence.CounterTTL+time.Second {
		t.Errorf("the key's TTL is %v, %v", left, err)
	}
}

// BenchmarkExchange measures one round of a hundred keys.
func BenchmarkExchange(b *testing.B) {
	p := benchGateway(b)
	var list []*presence.Usage
	for i := range countChunk {
		u := &presence.Usage{Key: string(rune('A' + i)), Holders: 1}
		u.Measures[0] = presence.Measure{Rate: 1000, Burst: 2000}
		u.Measures[1] = presence.Measure{Rate: 1 << 24, Burst: 1 << 25}
		list = append(list, u)
	}
	for b.Loop() {
		if err := p.Exchange(b.Context(), list); err != nil {
			b.Fatal(err)
		}
	}
}

// After Redis loses its state, exchanges fail until the next heartbeat. Usage that was reported
// before is not counted again.
func TestCountersAfterALoss(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	u := presence.Usage{Key: "k", Holders: 1}
	u.Measures[0] = presence.Measure{Rate: 10, Burst: 20, Used: 1000, Reported: 0}
	exchange := func() error { return m[0].p.Exchange(t.Context(), []*presence.Usage{&u}) }
	if err := exchange(); err != nil {
		t.Fatal(err)
	}
	u.Measures[0].Reported = 1000
	if err := w.raw.FlushAll(t.Context()).Err(); err != nil {
		t.Fatal(err)
	}
	if err := exchange(); !errors.Is(err, presence.ErrCounters) {
		t.Errorf("an exchange with an emptied Redis: %v", err)
	}
	w.Advance(2 * time.Second)
	u.Measures[0].Used = 1003
	if err := exchange(); err != nil {
		t.Fatal(err)
	}
	if got := u.Measures[0].Left; got != 17 {
		t.Errorf("%v are left, want 17", got)
	}
}
