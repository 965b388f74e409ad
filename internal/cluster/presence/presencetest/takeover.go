package presencetest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// handOver checks that the old session stops and hands over its exact watermark.
func handOver(t *testing.T, w World, a, b *Member) {
	old := Take(t, a, named("one", "agent::x", "agent::y")).Lease
	if err := a.SaveWatermark(old, []byte("old mark")); err != nil {
		t.Fatal(err)
	}
	w.Advance(time.Second)
	exact := []byte("exact\x00mark")
	a.OnYield("one", func(context.Context) ([]byte, bool) { return exact, true })
	g := Take(t, b, resuming("one", "two", "agent::x", "agent::y"))
	if !g.Resumed || !g.Exact || !bytes.Equal(g.Watermark, exact) {
		t.Fatalf("got %+v", g)
	}
	if g.Lease.Epoch <= old.Epoch {
		t.Fatalf("epoch %d after %d", g.Lease.Epoch, old.Epoch)
	}
	testwait.Eventually(t, "the old lease is lost", old.Lost)
	if err := a.LostSession("one"); err != nil {
		t.Errorf("a session that handed over was reported as lost: %v", err)
	}
	if err := a.SaveWatermark(old, []byte("late")); err != nil {
		t.Fatal(err)
	}
	release(t, a, old)
	w.Advance(3 * time.Second)
	// The watermark moves with the lease.
	third := Take(t, a, resuming("two", "three", "agent::x", "agent::y"))
	if third.Exact || !bytes.Equal(third.Watermark, exact) {
		t.Fatalf("got %q, exact %v", third.Watermark, third.Exact)
	}
	testwait.Eventually(t, "two is reported as lost", func() bool { return errors.Is(b.LostSession("two"), presence.ErrSuperseded) })
	if !g.Lease.Lost() {
		t.Error("the lease of two is not lost")
	}
}

// recordedWatermark checks that the last saved watermark applies if the session does not yield.
func recordedWatermark(t *testing.T, w World, a, b *Member) {
	old := Take(t, a, named("one", "agent::x")).Lease
	for i := range 3 {
		if err := a.SaveWatermark(old, fmt.Append(nil, "mark ", i)); err != nil {
			t.Fatal(err)
		}
	}
	w.Advance(time.Second)
	a.OnYield("one", func(ctx context.Context) ([]byte, bool) {
		<-ctx.Done()
		return []byte("too late"), false
	})
	g := Take(t, b, resuming("one", "two", "agent::x"))
	if !g.Resumed || g.Exact || string(g.Watermark) != "mark 2" {
		t.Fatalf("got %+v with watermark %q", g, g.Watermark)
	}
	testwait.Eventually(t, "one is reported as lost", func() bool { return errors.Is(a.LostSession("one"), presence.ErrSuperseded) })
	if !old.Lost() {
		t.Error("the old lease is not lost")
	}
}

// takeoverIsAtomic lets the yielding session release its names, as sessions do when they end. A
// third session must not get them.
func takeoverIsAtomic(t *testing.T, _ World, a, b *Member) {
	old := Take(t, a, named("one", "agent::x")).Lease
	a.OnYield("one", func(ctx context.Context) ([]byte, bool) {
		if err := a.Release(ctx, old); err != nil {
			t.Errorf("release: %v", err)
		}
		for i, g := range []*Member{a, b} {
			if _, err := g.Claim(ctx, named(fmt.Sprint("thief", i), "agent::x")); !errors.Is(err, presence.ErrHeld) {
				t.Errorf("a third session: %v, want ErrHeld", err)
			}
		}
		return []byte("mark"), true
	})
	if g := Take(t, b, resuming("one", "two", "agent::x")); !g.Exact {
		t.Errorf("got %+v", g)
	}
}

// successorVanishes checks that a session's names become free if its successor gives up.
func successorVanishes(t *testing.T, w World, a, b *Member) {
	old := Take(t, a, named("one", "agent::x")).Lease
	ctx, cancel := context.WithCancel(t.Context())
	a.OnYield("one", func(context.Context) ([]byte, bool) {
		cancel()
		return []byte("mark"), true
	})
	if g, err := b.Claim(ctx, resuming("one", "two", "agent::x")); !errors.Is(err, presence.ErrUnavailable) {
		t.Fatalf("got %+v, %v", g, err)
	}
	release(t, a, old)
	w.Advance(4 * time.Second)
	Take(t, b, named("three", "agent::x"))
}

func wrongResume(t *testing.T, _ World, a, b *Member) {
	lease := Take(t, a, named("one", "agent::x", "agent::y")).Lease
	other := Take(t, a, named("other", "agent::z")).Lease
	for i, c := range []presence.Claim{
		resuming("nobody", "", "agent::x"),
		resuming(strings.Repeat("one", 1000), "", "agent::x"),
		resuming("other", "", "agent::x"),             // holds another name
		resuming("one", "", "agent::z"),               // holds another name
		resuming("one", "", "agent::y"),               // not the holder's first name
		resuming("one", "", "agent::x", "agent::z"),   // includes a third session's name
		resuming("other", "", "agent::z", "agent::x"), // includes a third session's name
	} {
		c.SessionID = fmt.Sprint("new", i)
		WantHeld(t, b, c)
	}
	if lease.Lost() || other.Lost() {
		t.Error("a session was lost")
	}
	if asked := a.Asked(); len(asked) > 0 {
		t.Errorf("%q were asked to stop for a rejected claim", asked)
	}
}

func predecessorUntilConfirmed(t *testing.T, w World, a, b *Member) {
	Take(t, a, named("one", "agent::x"))
	two := Take(t, b, resuming("one", "two", "agent::x")).Lease
	// The client has missed the response, and retries with the old id.
	three := Take(t, a, resuming("one", "three", "agent::x")).Lease
	// Another attempt of the client has received the id two.
	four := Take(t, b, resuming("two", "four", "agent::x")).Lease
	for _, lease := range []presence.Lease{two, three} {
		testwait.Eventually(t, "lost", lease.Lost)
	}
	a.Confirm(three) // too late to have an effect
	five := Take(t, a, resuming("one", "five", "agent::x")).Lease
	testwait.Eventually(t, "lost", four.Lost)
	a.Confirm(five)
	w.Advance(time.Second)
	testwait.Eventually(t, "the predecessors' ids are invalid", func() bool {
		_, err := b.Find(t.Context(), "one")
		return errors.Is(err, presence.ErrNotFound)
	})
	for i, id := range []string{"one", "two", "three", "four"} {
		WantHeld(t, b, resuming(id, fmt.Sprint("late", i), "agent::x"))
	}
	Take(t, b, resuming("five", "six", "agent::x"))
}

// confirmedKeepsLease claims with a predecessor's id after the first frame, which only the holder's
// gateway knows of. The claim is rejected, and the holder is not stopped.
func confirmedKeepsLease(t *testing.T, w World, a, b *Member) {
	Take(t, a, named("one", "agent::x"))
	two := Take(t, b, resuming("one", "two", "agent::x")).Lease
	b.Confirm(two)
	WantHeld(t, a, resuming("one", "late", "agent::x"))
	WantHeld(t, b, resuming("one", "later", "agent::x"))
	if slices.Contains(b.Asked(), "two") || two.Lost() {
		t.Fatal("the holder was stopped for a rejected claim")
	}
	w.Advance(time.Second)
	WantHeld(t, a, resuming("one", "latest", "agent::x"))
	Take(t, a, resuming("two", "three", "agent::x"))
}

// claimBeforeFrame lets the first frame arrive while the holder yields to a claim with its
// predecessor's id. The claim wins, because it came first.
func claimBeforeFrame(t *testing.T, w World, a, b *Member) {
	Take(t, a, named("one", "agent::x"))
	two := Take(t, b, resuming("one", "two", "agent::x")).Lease
	b.OnYield("two", func(context.Context) ([]byte, bool) {
		b.Confirm(two)
		w.Advance(presence.HandOverTimeout / 2) // a heartbeat comes first
		return []byte("mark"), true
	})
	if g := Take(t, a, resuming("one", "three", "agent::x")); !g.Exact || string(g.Watermark) != "mark" {
		t.Fatalf("got %+v", g)
	}
	testwait.Eventually(t, "lost", two.Lost)
}

func resumeAfterEnd(t *testing.T, _ World, a, b *Member) {
	lease := Take(t, a, named("one", "ta::w::i::7", "agent::y")).Lease
	if err := a.SaveWatermark(lease, []byte("mark")); err != nil {
		t.Fatal(err)
	}
	release(t, a, lease)
	h, err := b.Find(t.Context(), "one")
	if err != nil || !h.Ended || h.SessionID != "one" || !slices.Equal(h.Names, []string{"ta::w::i::7", "agent::y"}) {
		t.Fatalf("got %+v, %v", h, err)
	}
	if g := Take(t, b, resuming("one", "other", "agent::y")); g.Resumed {
		t.Error("resumed under another first name")
	}
	g := Take(t, b, resuming("one", "two", "ta::w::i::7"))
	if !g.Resumed || g.Exact || string(g.Watermark) != "mark" {
		t.Fatalf("got %+v with %q", g, g.Watermark)
	}
	// The client has missed the response.
	three := Take(t, a, resuming("one", "three", "ta::w::i::7"))
	if !three.Resumed {
		t.Fatal("not resumed")
	}
	if g := Take(t, a, resuming("unknown", "four", "agent::z")); g.Resumed || g.Watermark != nil {
		t.Errorf("got %+v", g)
	}
	release(t, a, three.Lease)
}

func resumeOtherNames(t *testing.T, _ World, a, b *Member) {
	Take(t, a, named("one", "wf::1", "event::a", "event::b"))
	g := Take(t, b, resuming("one", "two", "wf::1", "event::b", "event::c"))
	if !g.Resumed {
		t.Error("not resumed")
	}
	Take(t, a, named("three", "event::a"))
	WantHeld(t, a, named("four", "event::b"))
	WantHeld(t, a, named("five", "event::c"))
	WantHeld(t, a, resuming("two", "six", "wf::1", "event::a"))
	release(t, b, g.Lease)
	Take(t, a, named("seven", "wf::1", "event::b", "event::c"))
}

func find(t *testing.T, _ World, a, b *Member) {
	one := Take(t, a, named("one", "agent::x", "agent::y")).Lease
	h, err := b.Find(t.Context(), "one")
	if err != nil || h.SessionID != "one" || h.Ended || h.Epoch != one.Epoch || !slices.Equal(h.Names, one.Names) {
		t.Fatalf("got %+v, %v", h, err)
	}
	two := Take(t, b, resuming("one", "two", "agent::x", "agent::y")).Lease
	if h, err := a.Find(t.Context(), "one"); err != nil || h.SessionID != "two" || h.Epoch != two.Epoch {
		t.Fatalf("the predecessor's id: got %+v, %v", h, err)
	}
	for _, id := range []string{"", "nobody", strings.Repeat("x", 5000)} {
		if h, err := a.Find(t.Context(), id); !errors.Is(err, presence.ErrNotFound) {
			t.Errorf("%.10q: got %+v, %v", id, h, err)
		}
	}
}

// oneResumes resumes one session many times at once. Several claims may succeed in turn, but only
// one lease survives.
func oneResumes(t *testing.T, w World, a, b *Member) {
	for round := range 5 {
		name, first := fmt.Sprint("agent::", round), fmt.Sprint("first", round)
		leases := []presence.Lease{Take(t, a, named(first, name)).Lease}
		var mu sync.Mutex
		var wg sync.WaitGroup
		for r := range 20 {
			g := []*Member{a, b}[r%2]
			id := fmt.Sprintf("%d/%d", round, r)
			g.OnYield(id, func(context.Context) ([]byte, bool) { return []byte(id), true })
			wg.Go(func() {
				grant, err := g.Claim(t.Context(), resuming(first, id, name))
				if err != nil {
					if !errors.Is(err, presence.ErrHeld) {
						t.Error(err)
					}
					return
				}
				mu.Lock()
				defer mu.Unlock()
				leases = append(leases, grant.Lease)
			})
		}
		wg.Wait()
		w.Advance(time.Second)
		testwait.Eventually(t, "one lease is left", func() bool {
			left := slices.DeleteFunc(slices.Clone(leases), presence.Lease.Lost)
			return len(left) == 1
		})
		left := slices.DeleteFunc(slices.Clone(leases), presence.Lease.Lost)[0]
		for _, lease := range leases {
			if lease.Epoch > left.Epoch {
				t.Errorf("epoch %d is lost, %d is left", lease.Epoch, left.Epoch)
			}
		}
		if h, err := a.Find(t.Context(), left.SessionID); err != nil || h.SessionID != left.SessionID {
			t.Errorf("got %+v, %v", h, err)
		}
	}
}
