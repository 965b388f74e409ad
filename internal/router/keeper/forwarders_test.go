package keeper_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

// announceInterval is how often a gateway announces its forwarders.
const announceInterval = 20 * time.Second

func TestMarkPassesOnlyWhatEachForwarderHasPassedOrListed(t *testing.T) {
	type state struct {
		prepare func(g *gateway, end int64)
		moves   bool
	}
	const wait = time.Second // of the round
	ofOther := func(silence time.Duration) func(*gateway, int64) {
		return func(g *gateway, end int64) {
			other := forwarder("other")
			g.w.must(g.w.store.AnnounceForwarders(g.w.t.Context(), []store.Forwarder{other}))
			g.w.consume(other.Key, end-1)
			pass(silence)
		}
	}
	eachCase(t, map[string]state{
		"it has passed the position": {func(g *gateway, end int64) { g.w.consume(route.Key, end) }, true},
		"it is just behind":          {func(g *gateway, end int64) { g.w.consume(route.Key, end-1) }, false},
		"it has never run":           {func(*gateway, int64) {}, true},
		"it has listed the position": {func(g *gateway, _ int64) {
			g.w.consume(route.Key, 1)
			g.list(route, broadcast)
		}, true},
		"it has listed less": {func(g *gateway, end int64) {
			g.w.consume(route.Key, 1)
			g.w.must(g.List(g.w.t.Context(), route.Key, store.Range{Last: end - 1}, sentTo(broadcast)))
		}, false},
		"it is this gateway's, whose announcements fail": {func(g *gateway, _ int64) {
			g.w.consume(route.Key, 1)
			pass(time.Minute)
		}, false},
		"another gateway has it":       {ofOther(2*announceInterval - wait - time.Millisecond), false},
		"no gateway has it any longer": {ofOther(2*announceInterval - wait), true},
	}, func(w *world, c state) {
		g := w.start(withForwarders(route))
		w.send(broadcast)
		m := w.send(alice)
		c.prepare(g, g.Log.Tail())
		before := w.mark()
		g.copyAll()
		w.want("whether the mark has moved", w.mark() != before, c.moves)
		w.wantCopies(alice, m) // a forwarder delays no other copy
	})
}

func TestForwarderOfAnotherPartitionDelaysNoRound(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		elsewhere := store.Forwarder{Key: backlog.RouteKey(1, "far"), Partition: 1, Identity: "far", PositionKey: "far"}
		g := w.start(withForwarders(elsewhere))
		w.consume("far", 1)
		w.grow(stream / 2)
		w.want("the reads of positions", countOf(w.callsDuring(func() { g.do(copyJob) }), "Consumed"), 0)
	})
}

func TestRoundWaitsForAForwarderAsLongAsItsMarginAllows(t *testing.T) {
	for growth, wait := range map[int64]time.Duration{stream / 4: 4 * time.Second, stream / 2: time.Second} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withForwarders(route))
			w.consume(route.Key, 1)
			w.grow(growth)
			began := time.Now()
			g.do(copyJob)
			w.want("the wait", time.Since(began), wait)

			stopping, stop := context.WithTimeout(w.t.Context(), time.Millisecond)
			defer stop()
			w.wantError(g.runIn(stopping, copyJob), context.DeadlineExceeded)

			time.AfterFunc(wait/2-1, func() { g.list(route, broadcast) })
			before, began := w.mark(), time.Now()
			g.do(copyJob)
			w.want("whether the mark has moved without waiting on", w.mark() != before && time.Since(began) < wait, true)
		})
	}
}

// A restore may have removed the announcement.
func TestRoundAnnouncesAForwarderThatTheStoreLacksAndWaitsForIt(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withForwarders(route))
		w.consume(route.Key, 1)
		w.must(w.store.RemoveForwarder(w.t.Context(), route.Key))
		w.must(w.store.AnnounceForwarders(w.t.Context(), []store.Forwarder{forwarder("other")}))
		before := w.mark()
		g.copyAll()
		w.want("the mark", w.mark(), before)
		g.list(route, broadcast)
		g.do(copyJob)
		w.want("whether the mark has moved", w.mark() != before, true)
	})
}

func defined(f store.Forwarder, definition string) store.Forwarder {
	f.Definition = definition
	return f
}

func TestChangedForwarderKeepsOnlyTheListingsThatTheLogCannotReplace(t *testing.T) {
	type change struct {
		from, to string
		kept     int
	}
	eachCase(t, map[string]change{
		"its first definition": {"", "a", 2},
		"the same definition":  {"a", "a", 2},
		"another definition":   {"a", "b", 1},
	}, func(w *world, c change) {
		g := w.start(withForwarders(route))
		w.must(w.store.DefineForwarder(w.t.Context(), defined(route, c.from), 0))
		both := []message{w.send(broadcast), w.send(broadcast)}
		g.list(route, broadcast)
		w.removeUpTo(both[0])
		w.must(g.Define(w.t.Context(), defined(route, c.to)))
		listed, _ := w.listed(route.Key)
		w.want("the listed messages", listed, positionsOf(both[:c.kept]...))

		g.list(route, broadcast)
		w.want("the calls for a known definition", w.callsDuring(func() { w.must(g.Define(w.t.Context(), defined(route, c.to))) }), []string{"Forwarders"})
	})
}

func TestRenamedRouteTakesOverTheBacklogOfItsFormerName(t *testing.T) {
	type former struct {
		change     func(*store.Forwarder)
		configured bool
		takenOver  bool
	}
	eachCase(t, map[string]former{
		"only its name differs":    {change: func(*store.Forwarder) {}, takenOver: true},
		"both are configured":      {change: func(*store.Forwarder) {}, configured: true},
		"it has another filter":    {change: func(f *store.Forwarder) { f.Definition = "other" }},
		"it has another identity":  {change: func(f *store.Forwarder) { f.Identity = "other" }},
		"it has another partition": {change: func(f *store.Forwarder) { f.Partition = 1 }},
	}, func(w *world, c former) {
		renamed := defined(route, "filter")
		old := renamed
		old.Key = backlog.RouteKey(0, "old")
		c.change(&old)
		configured := []store.Forwarder{renamed}
		if c.configured {
			configured = append(configured, old)
		}
		g := w.start(withForwarders(configured...))
		w.must(w.store.DefineForwarder(w.t.Context(), old, 0))
		m := w.send(broadcast)
		g.list(old, broadcast)
		g.copyAll()
		w.must(g.Define(w.t.Context(), renamed))
		stored, err := w.store.Forwarders(w.t.Context())
		w.must(err)
		w.want("the stored definition", stored[len(stored)-1].Definition, "filter")
		holder, other := old, renamed
		if c.takenOver {
			holder, other = renamed, old
		}
		w.wantCopies(holder.Key, m)
		w.wantCopies(other.Key)
	})
}

func TestForwarderGetsItsCopiesAndReportsWhatWasRemovedUnlisted(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withForwarders(route))
		copied := w.send(broadcast)
		w.send(alice)
		g.list(route, broadcast)
		g.copyAll()
		w.send(broadcast)
		g.list(route, broadcast)
		listedUpTo := g.Log.Tail()
		w.send(broadcast)
		first := w.removeAll()
		g.findFirst()

		w.must(g.Skipped(w.t.Context(), route.Key, store.Range{Last: listedUpTo}))
		w.wantLosses("unread/w=1")
		g.wantLogged("before they were forwarded", 0)
		w.must(g.Skipped(w.t.Context(), route.Key, store.Range{Last: first - 1}))
		w.wantLosses("unlisted/=1", "unread/w=1")
		g.wantLogged("before they were forwarded", 1)
		copies, err := g.Forwarded(w.t.Context(), backlog.None, first)
		w.must(err)
		w.want("the copies", copies, []store.Copy{{Position: copied.position, Envelope: copied.raw}})
	})
}
