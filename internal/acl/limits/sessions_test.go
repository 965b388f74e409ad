package limits

import (
	"errors"
	"fmt"
	"testing"
	"time"
)

func TestVisitedWorkspaces(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Workspace: Rate{Messages: 10}})
	a := w.open(0, Party{Identity: "sv::i::s"})
	for i := range 200 {
		for range 20 {
			if v := a.Take(fmt.Sprint("w", i), 1); v.Throttled {
				t.Fatalf("workspace %d: %+v", i, v)
			}
		}
		if v := a.Take(fmt.Sprint("w", i), 1); !v.Throttled || v.Scope != Workspace {
			t.Fatalf("workspace %d: %+v", i, v)
		}
	}
	if v := a.Take("w0", 1); !v.Throttled {
		t.Error("evicting a cached bucket cleared its usage")
	}
	if v := a.Take("", 1); v.Throttled {
		t.Error("a send without a workspace was throttled")
	}
	if n := len(w.gateways[0].buckets); n != 200 {
		t.Errorf("%d buckets", n)
	}
	a.Close()
	a.Close()
	w.advance(3 * time.Second)
	if n := len(w.gateways[0].buckets); n != 0 {
		t.Errorf("%d buckets remain", n)
	}
}

func TestSessionLimits(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{SourceSessions: 3, WorkspaceSessions: 4})
	try := func(gateway int, p Party) (*Account, error) {
		return w.gateways[gateway].Open(t.Context(), p)
	}
	var open []*Account
	for i := range 3 {
		open = append(open, w.open(i%2, Party{Identity: fmt.Sprint("i", i), Source: "s", Workspace: "w"}))
	}
	var limitErr *SessionsError
	if _, err := try(0, Party{Identity: "x", Source: "s", Workspace: "other"}); !errors.As(err, &limitErr) || limitErr.Scope != Source || limitErr.Limit != 3 {
		t.Errorf("a fourth session of a credential: %v", err)
	}
	open = append(open, w.open(0, Party{Identity: "y", Source: "t", Workspace: "w"}))
	if _, err := try(1, Party{Identity: "z", Source: "u", Workspace: "w"}); !errors.As(err, &limitErr) || limitErr.Scope != Workspace {
		t.Errorf("a fifth session of a workspace: %v", err)
	}
	resumed, err := try(1, Party{Identity: "y", Source: "t", Workspace: "w", Resumed: true})
	if err != nil {
		t.Errorf("a resumed session: %v", err)
	}
	resumed.Close()
	open[0].Close()
	w.advance(200 * time.Millisecond)
	open[0] = w.open(1, Party{Identity: "z", Source: "u", Workspace: "w"})
	for _, a := range open {
		a.Close()
	}
	w.advance(200 * time.Millisecond)
	for i, l := range w.gateways {
		if n := len(l.buckets); n != 0 {
			t.Errorf("gateway %d keeps %d buckets", i, n)
		}
	}
	if n := w.counters.Len(); n != 0 {
		t.Errorf("%d counters remain", n)
	}
}

// 100,000 identities on one gateway, and 10,000 on two, connect, send and disconnect.
func TestChurnLeavesNothing(t *testing.T) {
	t.Parallel()
	for _, gateways := range []int{1, 2} {
		w := setup(t, gateways, Options{Identity: Rate{Messages: 1000, Bytes: 1 << 20}, Source: Rate{Messages: 1000}, Workspace: Rate{Messages: 1e6}, WorkspaceSessions: 100})
		for i := range 100_000 / (9*gateways - 8) {
			p := Party{Identity: fmt.Sprint("ag::w::i::", i), Source: fmt.Sprint("token ", i), Workspace: "w"}
			a := w.open(i%gateways, p)
			for range 3 {
				if v := a.Take("w", 100); v.Throttled {
					t.Fatalf("identity %d: %+v", i, v)
				}
			}
			a.Close()
			if i%100 == 0 {
				w.advance(10 * time.Millisecond)
			}
			if n := len(w.gateways[i%gateways].buckets); n > 25_000 { // the buckets of one second between sweeps
				t.Fatalf("%d buckets after %d identities", n, i)
			}
		}
		w.advance(5 * time.Second)
		for i, l := range w.gateways {
			if n, queued := len(l.buckets), len(l.queue); n != 0 || queued != 0 || len(l.idle) != 0 || len(l.renewable) != 0 {
				t.Errorf("gateway %d of %d keeps %d buckets, %d queued, %d idle, %d shared", i, gateways, n, queued, len(l.idle), len(l.renewable))
			}
		}
		if n := w.counters.Len(); n != 0 {
			t.Errorf("%d counters remain", n)
		}
	}
}

// A client cannot clear its debt by forcing the eviction of its bucket.
func TestEvictedBucketKeepsItsDebt(t *testing.T) {
	t.Parallel()
	w := setup(t, 1, Options{Identity: Rate{Messages: 10}})
	l := w.gateways[0]
	l.maxIdle = 500
	spend := func(name string) {
		a := w.open(0, Party{Identity: name})
		for !a.Take("", 1).Throttled {
		}
		a.Close()
	}
	spend("offender")
	for i := range 2 * l.maxIdle {
		spend(fmt.Sprint("other", i))
	}
	if n := len(l.buckets); n > l.maxIdle {
		t.Errorf("%d buckets", n)
	}
	l.mu.Lock()
	if b := l.buckets[bucketName{Identity, "offender"}]; b != nil {
		l.evict(b)
	}
	l.mu.Unlock()
	if a := w.open(0, Party{Identity: "offender"}); !a.Take("", 1).Throttled {
		t.Error("the eviction cleared the debt")
	}
	w.advance(3 * time.Second)
	if a := w.open(0, Party{Identity: "another"}); a.Take("", 1).Throttled {
		t.Error("the debt did not expire")
	}
}

// A throttled flood grows neither the buckets nor the report queue.
func TestFloodGrowsNothing(t *testing.T) {
	t.Parallel()
	w := setup(t, 2, Options{Identity: Rate{Messages: 10}, Source: Rate{Messages: 10}, Workspace: Rate{Messages: 100}})
	a := w.open(0, Party{Identity: "a", Source: "s", Workspace: "w"})
	w.open(1, Party{Identity: "b", Source: "s", Workspace: "w"})
	l := w.gateways[0]
	for range 100 {
		for range 1000 {
			a.Take("w", 100)
		}
		if n := len(l.queue); n > 3 {
			t.Fatalf("%d buckets are queued for a report", n)
		}
		w.advance(10 * time.Millisecond)
	}
	if n := len(l.buckets); n != 3 {
		t.Errorf("%d buckets", n)
	}
	if got := l.Throttled(); got[Identity]+got[Source] < 99_000 || got[Workspace] != 0 {
		t.Errorf("throttled by scope: %v", got)
	}
}

func TestRequestWaitsForARoundOnlyNearASessionLimit(t *testing.T) {
	t.Parallel()
	request := Party{Identity: "i", Source: "s", Request: true}
	for limit, wantKnown := range map[int]int{10: 1, 10_000: 0} {
		w := setup(t, 2, Options{SourceSessions: limit})
		w.open(0, request)
		elsewhere := w.open(1, request)
		second := w.open(0, request)
		if known := second.source.otherSessions; known != wantKnown {
			t.Errorf("with a limit of %d, a second request knows of %d on other gateways, want %d", limit, known, wantKnown)
		}
		w.advance(2 * roundInterval)
		w.open(1, request)
		if known := elsewhere.source.otherSessions; known != 2 {
			t.Errorf("with a limit of %d, the other gateway has learned of %d requests, want 2", limit, known)
		}
	}
}
