package memory_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/memory"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
)

// pair is two started gateways with the default timings. Both sent a heartbeat just now.
type pair struct {
	server       *memory.Server
	linkA, linkB *memory.Gateway
	a, b         *presencetest.Member
}

func setup(t *testing.T) *pair {
	t.Helper()
	p := &pair{server: memory.NewServer()}
	start := func(name string) (*memory.Gateway, *presencetest.Member) {
		g, err := p.server.Gateway(redis.Options{Instance: name})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = g.Close(context.Background()) })
		m := &presencetest.Member{Gateway: g, Handler: &presencetest.Handler{}}
		if err := errors.Join(g.Start(t.Context(), m.Handler), g.Status()); err != nil {
			t.Fatal(err)
		}
		return g, m
	}
	p.linkA, p.a = start("a")
	p.linkB, p.b = start("b")
	p.Advance(time.Second)
	return p
}

func (p *pair) Gateways() (a, b *presencetest.Member) { return p.a, p.b }

func (p *pair) Counters() (a, b presence.Counters) { return p.linkA, p.linkB }

func (*pair) Now() time.Time { return time.Now() }

func (*pair) Advance(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func claim(session string) presence.Claim {
	return presence.Claim{SessionID: session, Names: []string{"agent::x"}}
}

func TestConformance(t *testing.T) {
	t.Parallel()
	presencetest.RunVirtual(t, func(t *testing.T) presencetest.World {
		p := setup(t)
		p.Advance(presence.Beat - presence.HandOverTimeout/4)
		return p
	})
}

func TestCounters(t *testing.T) {
	t.Parallel()
	presencetest.RunCountersVirtual(t, func(t *testing.T) presencetest.CountersWorld { return setup(t) })
}

// The tests of time limits spell out the manual's figures, so that a changed constant fails them.

func TestCutOffGatewayIsFencedAfterFourSeconds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := setup(t)
		lease := presencetest.Take(t, p.a, claim("one")).Lease
		p.linkA.CutOff()
		p.Advance(4*time.Second - time.Millisecond)
		if lease.Lost() {
			t.Fatal("the lease is lost before 4 s")
		}
		p.Advance(time.Millisecond)
		if err := p.a.LostSession("one"); !lease.Lost() || !errors.Is(err, presence.ErrFenced) {
			t.Fatalf("after 4 s: lost %v, reported %v", lease.Lost(), err)
		}
		presencetest.WantHeld(t, p.b, claim("two"))

		p.linkA.Restore()
		p.Advance(time.Second)
		presencetest.Take(t, p.a, claim("three"))
		if !lease.Lost() {
			t.Error("the fenced lease is valid again")
		}
	})
}

func TestIdentityOfKilledGatewayIsFreeAfterFiveSeconds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := setup(t)
		var gone atomic.Bool
		defer p.b.Listen(presence.KindGone, func(presence.Notice) { gone.Store(true) })()
		presencetest.Take(t, p.a, claim("one"))
		p.linkA.Kill()
		_ = p.a.Close(t.Context()) // fails, and releases nothing
		p.Advance(5*time.Second - time.Millisecond)
		presencetest.WantHeld(t, p.b, claim("two"))
		p.Advance(time.Millisecond)
		presencetest.Take(t, p.b, claim("three"))
		if !gone.Load() {
			t.Error("the death is not announced after 5 s")
		}
	})
}

func TestLeaseSurvivesAShortOutageAndARestart(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := setup(t)
		lease := presencetest.Take(t, p.a, claim("one")).Lease
		p.linkA.CutOff()
		p.Advance(3 * time.Second)
		p.linkA.Restore()
		p.Advance(time.Minute)
		p.server.Restart()
		p.Advance(time.Second)
		if _, err := p.b.Claim(t.Context(), claim("two")); !errors.Is(err, presence.ErrUnavailable) {
			t.Errorf("a claim while leases are registered again: %v", err)
		}
		p.Advance(5 * time.Second)
		presencetest.WantHeld(t, p.b, claim("three"))
		if lease.Lost() {
			t.Error("the lease is lost")
		}
	})
}

func TestLostNotices(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		p := setup(t)
		got := make(chan string, 2)
		defer p.b.Listen("test", func(n presence.Notice) { got <- string(n.Payload) })()
		for _, lose := range []bool{true, false} {
			p.linkB.LoseNotices(lose)
			if err := p.a.Send("", "test", fmt.Append(nil, "lost: ", lose)); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		if first := <-got; first != "lost: false" {
			t.Errorf("the first notice is %q", first)
		}
	})
}
