//go:build integration

package redis

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// testDirectory returns a directory with a manual clock and the peers b and c.
func testDirectory(t *testing.T) (*directory, *time.Time) {
	t.Helper()
	now := time.Unix(1_800_000_000, 0)
	d := newDirectory(func() time.Time { return now })
	d.setIncarnation("i")
	d.beat("i", 0, []presence.Instance{{ID: "b"}, {ID: "c"}}, now, false)
	return d, &now
}

func put(name, session string) change {
	return change{name: name, session: session, boot: "b", epoch: 1}
}

func (d *directory) wants(t *testing.T, name string, wantHeld, wantCertain bool) {
	t.Helper()
	if _, held, certain := d.lookup(name); held != wantHeld || certain != wantCertain {
		t.Errorf("%s: held %v, certain %v, want %v, %v", name, held, certain, wantHeld, wantCertain)
	}
}

// Heartbeats date the versions. An answer older than MaxStaleness is uncertain. Delivery rule C7.
func TestDirectoryCertaintyExpires(t *testing.T) {
	t.Parallel()
	d, now := testDirectory(t)
	d.wants(t, "x", false, false) // no scan yet
	d.scanBegin()
	d.applyPage("i", 3, []change{put("x", "s")})
	d.wants(t, "x", false, false)
	if !d.scanEnd("i", 3) {
		t.Fatal("the scan failed")
	}
	d.wants(t, "x", true, true) // as of the heartbeat before the scan
	peers := []presence.Instance{{ID: "b"}}

	*now = now.Add(presence.MaxStaleness)
	d.beat("i", 4, peers, *now, false) // version 4 has not arrived
	d.wants(t, "x", true, true)
	*now = now.Add(1)
	d.wants(t, "x", false, false)
	if !d.apply("i", 4, []change{put("y", "s")}) {
		t.Fatal("a consecutive version was reported as a gap")
	}
	d.wants(t, "x", true, true)
	d.wants(t, "y", true, true)

	*now = now.Add(time.Second)
	d.beat("i", 4, nil, *now, false) // b is dead
	d.wants(t, "x", false, true)
	d.apply("i", 5, []change{put("z", "s")}) // a change shows that b is alive
	d.wants(t, "z", true, true)
	d.beat("i", 4, nil, *now, false) // this heartbeat is older than the change
	d.wants(t, "z", true, true)
	d.beat("j", 1, peers, *now, true)
	d.wants(t, "z", false, false)
}

// A missed change makes the directory uncertain within MaxStaleness, until a scan closes the gap.
// Delivery rule C7.
func TestMissedChangeCostsCertainty(t *testing.T) {
	t.Parallel()
	d, now := testDirectory(t)
	peers := []presence.Instance{{ID: "b"}}
	d.scanBegin()
	d.applyPage("i", 3, []change{put("x", "s"), put("y", "s")})
	d.scanEnd("i", 3)
	if d.apply("i", 5, []change{put("z", "s")}) {
		t.Fatal("the gap was not seen")
	}
	*now = now.Add(presence.MaxStaleness + 1)
	d.beat("i", 5, peers, *now, false)
	d.wants(t, "x", false, false)
	d.scanBegin()
	d.applyPage("i", 5, []change{put("y", "s"), put("z", "s")}) // version 4 released x
	d.scanEnd("i", 5)
	d.wants(t, "x", false, true)
	d.wants(t, "y", true, true)
	d.wants(t, "z", true, true)

	d.scanBegin()
	d.applyPage("i", 6, nil)
	d.apply("i", 8, []change{put("w", "s")}) // 7 is missing
	if d.scanEnd("i", 6) {
		t.Fatal("the gap during the scan was not seen")
	}
	d.scanBegin()
	d.apply("i", 9, []change{put("w", "s")})
	d.apply("i", 11, []change{put("w", "s")})
	d.applyPage("i", 11, nil)
	if d.scanEnd("i", 11) {
		t.Fatal("the gap during the scan was not seen")
	}
	if d.applyPage("i", 11, nil) || d.scanEnd("i", 11) {
		t.Fatal("an ended scan accepted more calls")
	}
}

// Changes are made and published between the pages of a scan. Once all have arrived, the directory
// equals the original. Delivery rule C7.
func TestDirectoryConvergesInAnyOrder(t *testing.T) {
	t.Parallel()
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		d, _ := testDirectory(t)
		truth := map[string]string{}
		version := uint64(0)
		type message struct {
			version uint64
			changes []change
		}
		var published []message // published and not received
		name := func() string { return fmt.Sprintf("n%02d", r.IntN(30)) }
		mutate := func() {
			version++
			var list []change
			for range 1 + r.IntN(3) {
				n := name()
				if r.IntN(2) == 0 {
					truth[n] = fmt.Sprint(version)
				} else {
					delete(truth, n)
				}
				list = append(list, put(n, truth[n]))
			}
			published = append(published, message{version, list})
		}
		receive := func() {
			if len(published) > 0 {
				d.apply("i", published[0].version, published[0].changes)
				published = published[1:]
			}
		}
		step := func() {
			switch r.IntN(3) {
			case 0:
				mutate()
			case 1:
				receive()
			}
		}
		for range 5 {
			for range r.IntN(20) {
				step()
			}
			if r.IntN(3) == 0 && len(published) > 0 {
				// The subscription breaks, and loses the messages in flight.
				published = nil
				d.scanAbort()
			}
			d.scanBegin()
			began, cursor := uint64(0), ""
			for first := true; ; first = false {
				for range r.IntN(4) {
					step()
				}
				var rest []string
				for n := range truth {
					if n > cursor {
						rest = append(rest, n)
					}
				}
				slices.Sort(rest)
				piece := rest[:min(len(rest), 4)]
				var rows []change
				for _, n := range piece {
					rows = append(rows, put(n, truth[n]))
				}
				at := version
				if first {
					began = at
				}
				for range r.IntN(3) {
					step() // while the page is in flight
				}
				d.applyPage("i", at, rows)
				if len(piece) < 4 {
					break
				}
				cursor = piece[len(piece)-1]
			}
			for range r.IntN(4) {
				step()
			}
			if !d.scanEnd("i", began) {
				t.Fatalf("seed %d: the scan failed", seed)
			}
			for len(published) > 0 {
				receive()
			}
			if !d.synced || d.applied != version {
				t.Fatalf("seed %d: synced %v at %d of %d", seed, d.synced, d.applied, version)
			}
			if len(d.names) != len(truth) {
				t.Fatalf("seed %d: %d names, want %d", seed, len(d.names), len(truth))
			}
			for n, session := range truth {
				if d.names[n].session != session {
					t.Fatalf("seed %d: %s is held by %q, want %q", seed, n, d.names[n].session, session)
				}
			}
		}
	}
}

// The subscription breaks or hangs, and the directory still learns the missed changes. Delivery
// rule C7.
func TestDirectoryRecoversAfterAReconnect(t *testing.T) {
	t.Parallel()
	w := setup(t)
	proxy := faultproxy.New(t, w.server.Addr())
	a := w.start("a", through(proxy), realTimeout, func(o *Options) { o.Beat = 100 * time.Millisecond })
	b := w.start("b")
	w.Advance(presence.TTL + time.Second)
	sees := func(name, session string) {
		t.Helper()
		testwait.Eventually(t, name+" is held by "+session, func() bool {
			a.p.beat(t.Context())
			held, certain := a.Held(name)
			e, _ := a.Lookup(name)
			return certain && held == (session != "") && e.SessionID == session
		})
	}
	sees("agent::x", "")
	for i := range 5 {
		x := presencetest.Take(t, b, claim(fmt.Sprint("x", i), "agent::x")).Lease
		sees("agent::x", fmt.Sprint("x", i))
		switch i % 2 {
		case 0:
			proxy.Cut()
			if err := b.Release(t.Context(), x); err != nil {
				t.Fatal(err)
			}
			presencetest.Take(t, b, claim(fmt.Sprint("y", i), fmt.Sprint("agent::y", i)))
		case 1:
			proxy.Blackhole(true)
			if err := b.Release(t.Context(), x); err != nil {
				t.Fatal(err)
			}
			presencetest.Take(t, b, claim(fmt.Sprint("y", i), fmt.Sprint("agent::y", i)))
			testwait.Eventually(t, "the heartbeat fails", func() bool {
				return a.p.beat(t.Context()) != nil
			})
			proxy.Blackhole(false)
			proxy.Cut()
		}
		sees("agent::x", "")
		sees(fmt.Sprint("agent::y", i), fmt.Sprint("y", i))
	}
}

// A scan reads several pages while names are claimed and released. Delivery rule C7.
func TestLargeScan(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	const n = 3*scanPageSize + 7
	for i := range n / 100 {
		names := make([]string, 100)
		for k := range names {
			names[k] = fmt.Sprintf("agent::%03d::%d", k, i)
		}
		presencetest.Take(t, a, claim(fmt.Sprint("s", i), names...))
	}
	var wg sync.WaitGroup
	stop := make(chan struct{})
	wg.Go(func() {
		for i := 0; ; i++ {
			select {
			case <-stop:
				return
			default:
			}
			lease, err := a.Acquire(t.Context(), fmt.Sprint("moving", i), fmt.Sprint("agent::", i%100, "::m"), fmt.Sprint("zz", i%7))
			if err == nil {
				err = a.Release(t.Context(), lease)
			}
			if err != nil {
				t.Error(err)
				return
			}
		}
	})
	c := w.start("late")
	for range 5 {
		if !c.p.scan() {
			// This scan may overlap with the gateway's own first scan.
			t.Log("a scan was repeated")
		}
	}
	close(stop)
	wg.Wait()
	testwait.Eventually(t, "all names are known", func() bool {
		c.beats(t)
		_, certain := c.Held("agent::x")
		return certain && c.p.dir.size() == n/100*100 && b.p.dir.size() == n/100*100
	})
	if e, _ := c.Lookup("agent::007::3"); e.SessionID != "s3" || e.Instance != a.Self().ID {
		t.Errorf("got %+v", e)
	}
}

// The gateway releases leases that Redis assigns to it and that it does not know.
func TestForgottenLeases(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	presencetest.Take(t, a, claim("kept", "agent::kept"))
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	a.p.mu.Lock()
	a.p.forget(a.p.own[x.SessionID])
	a.p.mu.Unlock()
	if held, _ := a.Held("agent::x"); held {
		t.Error("a counts it as held")
	}
	a.p.requestScan()
	testwait.Eventually(t, "the name is free", func() bool {
		a.beats(t)
		_, err := b.Claim(t.Context(), claim(newID(), "agent::x"))
		return err == nil
	})
	presencetest.WantHeld(t, b, claim("two", "agent::kept"))
	_ = w
}

// The lease keys are deleted directly in Redis.
func TestMissingLeases(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	y := presencetest.Take(t, a, claim("two", "agent::y")).Lease
	for _, key := range []string{"s", "l", "names"} {
		if err := w.raw.Del(t.Context(), "{aether}:0:"+key).Err(); err != nil {
			t.Fatal(err)
		}
	}
	z := presencetest.Take(t, b, claim("three", "agent::y")).Lease
	a.p.requestScan()
	testwait.Eventually(t, "x is registered again, and y is lost", func() bool {
		a.beats(t)
		h, err := b.Find(t.Context(), "one")
		return err == nil && h.Epoch == x.Epoch && y.Lost()
	})
	presencetest.WantHeld(t, b, claim("four", "agent::x"))
	if x.Lost() || z.Lost() {
		t.Error("lost")
	}
	if s := a.p.Stats(); s.Scans == 0 || s.Beats == 0 || s.Leases != 1 {
		t.Errorf("stats %+v", s)
	}
}

// The gateway ignores malformed messages on its channels.
func TestMalformedMessages(t *testing.T) {
	t.Parallel()
	w, m := settled(t, 2)
	a, b := m[0], m[1]
	x := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	testwait.Eventually(t, "b sees it", func() bool { held, _ := b.Held("agent::x"); return held })
	for _, channel := range []string{"dir", "all", "to:" + a.Self().ID} {
		for _, text := range []string{
			"", "x", "5:hel", strings.Repeat("9", 100),
			string(frame(b.Self().ID, "presence.yield", []byte("rubbish"))),
			string(frame(b.Self().ID, "presence.yield", appendField(appendField(nil, "id"), "nobody"))),
			string(frame(b.Self().ID, "presence.yielded", []byte("rubbish"))),
			string(frame(b.Self().ID, "presence.yielded", []byte("1:x4:true0:"))),
			string(frame(b.Self().ID, "presence.unknown", nil)),
			string(frame(b.Self().ID, "no listener", nil)),
		} {
			if err := w.raw.Publish(t.Context(), "{aether}:0:"+channel, text).Err(); err != nil {
				t.Fatal(err)
			}
		}
	}
	presencetest.Take(t, b, claim("two", "agent::y"))
	testwait.Eventually(t, "a sees the next change", func() bool { held, _ := a.Held("agent::y"); return held })
	if x.Lost() {
		t.Error("lost")
	}
}
