//go:build integration

package redis

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// through lets a gateway reach Redis through a proxy.
func through(p *faultproxy.Proxy) func(*Options) {
	return func(o *Options) { o.URL = "redis://" + p.Addr() + "/0" }
}

// realTimeout gives a gateway the default call timeout, for a test in which Redis hangs.
func realTimeout(o *Options) { o.CallTimeout = callTimeout }

// While Redis is unavailable, leases continue until they could expire and new ones are rejected at
// once. Everything recovers automatically.
func TestOutage(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]struct {
		begin, end func(w *world, p *faultproxy.Proxy)
	}{
		"killed":    {func(w *world, _ *faultproxy.Proxy) { w.server.Kill() }, func(w *world, _ *faultproxy.Proxy) { w.server.Start() }},
		"stopped":   {func(w *world, _ *faultproxy.Proxy) { w.server.Stop() }, func(w *world, _ *faultproxy.Proxy) { w.server.Cont() }},
		"blackhole": {func(_ *world, p *faultproxy.Proxy) { p.Blackhole(true) }, func(_ *world, p *faultproxy.Proxy) { p.Blackhole(false) }},
		"refused":   {func(_ *world, p *faultproxy.Proxy) { p.Refuse(true); p.Cut() }, func(_ *world, p *faultproxy.Proxy) { p.Refuse(false) }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			proxy := faultproxy.New(t, w.server.Addr())
			a := w.start("a", through(proxy), realTimeout)
			w.Advance(presence.TTL + time.Second)
			x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
			given := presencetest.Take(t, a, claim("given", "agent::given")).Lease

			fault.begin(w, proxy)
			unavailable(t, a, "two", "agent::y")
			for i := range 1000 {
				unavailable(t, a, fmt.Sprint("more", i), "agent::y")
			}
			if _, err := a.Find(t.Context(), "one"); !errors.Is(err, presence.ErrUnavailable) {
				t.Errorf("find: %v", err)
			}
			if err := a.Release(t.Context(), given); !errors.Is(err, presence.ErrUnavailable) {
				t.Errorf("release: %v", err)
			}
			if held, _ := a.Held("agent::given"); held {
				t.Error("a released name is held")
			}
			if err := a.p.beat(t.Context()); err == nil {
				t.Fatal("a heartbeat got through")
			}
			w.Advance(2 * time.Second)
			if x.Lost() {
				t.Fatal("lost too early")
			}
			if held, certain := a.Held("agent::x"); !held || !certain {
				t.Errorf("its own name: held %v, certain %v", held, certain)
			}

			fault.end(w, proxy)
			a.beats(t)
			if x.Lost() {
				t.Fatal("lost in spite of the renewal")
			}
			w.Advance(presence.TTL + time.Second)
			if err := a.Status(); err != nil {
				t.Error(err)
			}
			presencetest.WantHeld(t, a, claim("three", "agent::x"))
			presencetest.Take(t, a, claim("four", "agent::given", "agent::y"))
			testwait.Eventually(t, "the directory is certain", func() bool {
				a.beats(t)
				_, certain := a.Held("agent::foreign")
				return certain
			})
		})
	}
}

// A long outage ends the leases, and another gateway can take the names. Delivery rule L2.
func TestLongOutageEndsTheLeases(t *testing.T) {
	t.Parallel()
	w := setup(t)
	proxy := faultproxy.New(t, w.server.Addr())
	a, b := w.start("a", through(proxy)), w.start("b")
	w.Advance(presence.TTL + time.Second)
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	proxy.Refuse(true)
	proxy.Cut()
	w.Advance(3 * time.Second)
	if x.Lost() || a.LostSession("one") != nil {
		t.Fatal("lost too early")
	}
	w.Advance(time.Second)
	if err := a.AwaitLost(t, "one"); !errors.Is(err, presence.ErrFenced) || !x.Lost() {
		t.Fatalf("%v, lost %v", err, x.Lost())
	}
	if _, certain := a.Held("agent::x"); !certain {
		t.Error("uncertain after 4 s")
	}
	presencetest.WantHeld(t, b, claim("early", "agent::x"))
	w.Advance(2 * time.Second)
	if _, certain := a.Held("agent::x"); certain { // delivery rule C7
		t.Error("certain after 6 s")
	}
	if _, certain := a.Instances(); certain {
		t.Error("instances are certain after 6 s")
	}
	y := presencetest.Take(t, b, claim("two", "agent::x")).Lease
	proxy.Refuse(false)
	testwait.Eventually(t, "a is back", func() bool {
		w.Advance(time.Second)
		return a.Status() == nil
	})
	presencetest.WantHeld(t, a, claim("three", "agent::x"))
	if y.Lost() {
		t.Error("the new holder has lost the lease")
	}
}

// A claim that the caller abandoned and that the server runs late must not hold the name.
func TestAbandonedClaim(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2, realTimeout)
	a, b := m[0], m[1]
	presencetest.Take(t, a, claim("warm", "agent::warm")) // opens the pooled connections
	presencetest.Take(t, a, claim("old", "agent::old"))
	w.server.Stop()
	var wg sync.WaitGroup
	for i := range 4 {
		wg.Go(func() { unavailable(t, a, fmt.Sprint("abandoned", i), "agent::x") })
	}
	wg.Go(func() {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		if _, err := a.Claim(ctx, presence.Claim{SessionID: "impatient", Names: []string{"agent::y"}}); !errors.Is(err, presence.ErrUnavailable) {
			t.Errorf("got %v", err)
		}
	})
	wg.Wait()
	w.server.Cont()
	a.beats(t)
	b.beats(t)
	testwait.Eventually(t, "the names are free", func() bool {
		_, err := b.Claim(t.Context(), claim(newID(), "agent::x", "agent::y"))
		if err != nil && !errors.Is(err, presence.ErrHeld) && !errors.Is(err, presence.ErrUnavailable) {
			t.Fatal(err)
		}
		if err != nil {
			a.beats(t)
			b.beats(t)
		}
		return err == nil
	})
	presencetest.WantHeld(t, b, claim("other", "agent::old"))
}

// While Redis is unreachable, hundreds of claims and heartbeats leak no connections or goroutines.
// The test is not parallel, because it counts the goroutines of the process.
func TestOutageLeaksNothing(t *testing.T) {
	w := setup(t)
	proxy := faultproxy.New(t, w.server.Addr())
	a := w.start("a", through(proxy), realTimeout)
	w.Advance(presence.TTL + time.Second)
	proxy.Blackhole(true)
	for round := range 3 {
		var wg sync.WaitGroup
		for i := range 300 {
			wg.Go(func() {
				if _, err := a.Claim(t.Context(), claim(fmt.Sprint(round, "/", i), "agent::x")); !errors.Is(err, presence.ErrUnavailable) {
					t.Errorf("got %v", err)
				}
			})
		}
		wg.Wait()
		a.p.beat(t.Context())
		a.Send("nobody", "test", nil)
		a.p.mu.Lock()
		a.p.down = nil // as after a successful heartbeat, so the next claims call Redis
		a.p.mu.Unlock()
	}
	if n := a.p.client.PoolStats().TotalConns + a.p.beatClient.PoolStats().TotalConns; n > defaultPool+3 {
		t.Errorf("%d connections", n)
	}
	buf := make([]byte, 8<<20)
	stacks := string(buf[:runtime.Stack(buf, true)])
	if n := strings.Count(stacks, "presence/redis.(*Presence).Claim"); n > 0 {
		t.Errorf("%d goroutines are in Claim", n)
	}
	if n := strings.Count(stacks, "go-redis/v9/internal/pool.(*ConnPool)"); n > 200 {
		t.Errorf("%d goroutines of the client library", n)
	}
	proxy.Blackhole(false)
	testwait.Eventually(t, "a is back", func() bool {
		w.Advance(time.Second)
		_, err := a.Claim(t.Context(), claim(newID(), "agent::x"))
		return err == nil
	})
	testwait.Eventually(t, "the dead connections are gone", func() bool { return proxy.Count() <= defaultPool+3 })
	if n := len(a.p.pending); n > 0 {
		t.Errorf("%d claims are pending", n)
	}
}

// No error or status shows the password.
func TestPasswordsStaySecret(t *testing.T) {
	t.Parallel()
	const password = "hunter2-hunter2"
	for _, url := range []string{
		"redis://:" + password + "@[::1", "redis://:" + password + "@host:port/0", "redis://u:" + password + "@h:1/x",
		"http://:" + password + "@h", password, "redis://u:" + password + "%zz@h:1", "redis://h:1?password=" + password,
	} {
		if _, err := New(Options{URL: url, Instance: "a"}); err == nil {
			t.Errorf("%s is accepted", strings.ReplaceAll(url, password, "***"))
		} else if strings.Contains(err.Error(), password) {
			t.Errorf("the error shows the password: %v", err)
		}
	}
	w := setup(t)
	secret := func(o *Options) { o.URL = "redis://user:" + password + "@" + w.server.Addr() + "/0" }
	a := w.start("a", secret)
	if err := a.Status(); !errors.Is(err, presence.ErrUnavailable) || strings.Contains(err.Error(), password) {
		t.Errorf("status: %v", err)
	} else {
		t.Log(err)
	}
	u := unavailable(t, a, "one", "agent::x")
	if strings.Contains(u.Error(), password) {
		t.Error("the error shows the password")
	}
	if err := w.raw.Do(t.Context(), "ACL", "SETUSER", "user", "on", ">"+password, "~*", "&*", "+@all").Err(); err != nil {
		t.Fatal(err)
	}
	w.Advance(presence.TTL + time.Second)
	presencetest.Take(t, a, claim("two", "agent::x"))
}

// Two deployments in different databases of one server do not see each other.
func TestDatabases(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 1)
	a := m[0]
	b := w.start("gw0", func(o *Options) { o.URL = "redis://" + w.server.Addr() + "/1" })
	w.Advance(presence.TTL + time.Second)
	presencetest.Take(t, a, claim("one", "agent::x"))
	presencetest.Take(t, b, claim("one", "agent::x"))
	if list, _ := a.Instances(); len(list) != 1 {
		t.Errorf("instances %+v", list)
	}
}
