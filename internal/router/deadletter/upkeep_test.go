package deadletter_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
)

func (g *gateway) runJobs() {
	runner := maintenance.New(nil, g.w.logger)
	runner.Add(g.Jobs()...)
	g.w.t.Cleanup(runner.Close)
}

func (g *gateway) tidy() error { return g.Jobs()[1].Run(g.w.t.Context()) }

// losses returns the lost dead letters by workspace.
func (w *world) losses() map[string]int64 {
	list, err := w.store.Losses(w.t.Context())
	w.must(err)
	totals := map[string]int64{}
	for _, loss := range list {
		w.want("the kind", loss.Kind, store.LostDeadLetter)
		totals[loss.Workspace] = loss.Messages
	}
	return totals
}

func (w *world) loggedLosses() int {
	return strings.Count(w.lines.String(), "has removed dead letters")
}

// fill stores n small dead letters of a workspace. Their ids are its name and a number.
func (g *gateway) fill(workspace string, n int) {
	for i := range n {
		g.store(plain(fmt.Sprint(workspace, i), from("sv::mail::1", workspace), to(ulla)))
	}
}

// roomFor limits the dead letters to n small ones.
func roomFor(n int64, hasQuota bool) func(*deadletter.Options) {
	return func(o *deadletter.Options) { o.MaxBytes, o.HasQuota = n*store.MinDeadLetterSize, hasQuota }
}

func TestDeadLetterStaysForTheMaximumAge(t *testing.T) {
	type limit struct{ age, tolerance time.Duration }
	eachCase(t, map[string]limit{
		"long": {time.Hour, time.Minute}, "short": {160 * time.Second, 10 * time.Second}, "very short": {2 * time.Second, time.Second},
	}, func(w *world, _ *gateway, c limit) {
		w.finalize()
		g := w.start(func(o *deadletter.Options) { o.MaxAge = c.age })
		w.want("the interval", g.Jobs()[1].Every, c.tolerance)
		g.runJobs()
		g.store(plain("a"), plain("purged"))
		g.purge(2, 2)
		pass(c.age)
		w.want("the rows at their age", len(w.store.DeadLetterRows()), 2)
		pass(c.tolerance)
		w.want("the rows after it", len(w.store.DeadLetterRows()), 0)
		w.want("the losses", w.losses(), map[string]int64{})
	})
}

func TestDeadLetterStaysWithoutLimits(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g := w.start(func(o *deadletter.Options) { o.MaxAge = 0 })
		w.want("the interval", g.Jobs()[1].Every, time.Minute)
		g.fill("", 1)
		g.listed()
		pass(10 * maxAge)
		w.must(g.tidy())
		w.want("the count", g.count(), 1)
	})
}

// RabbitMQ keeps a dead letter for up to twice its age, and an upgrade must not remove one that is listed.
func TestAgeOfAnImportedDeadLetterCountsFromTheImport(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("old")
		pass(2 * maxAge)
		g.listed()
		w.must(g.tidy())
		w.want("the dead letters", g.listed(), []string{"old"})
	})
}

func TestAnotherWorkspaceCannotPushOutDeadLetters(t *testing.T) {
	inBothPhases(t, func(w *world, _ *gateway) {
		g := w.start(roomFor(2, true))
		g.runJobs()
		g.fill("w", 3)
		g.fill("other", 20)
		g.fill("", 3)
		pass(time.Minute)
		w.trimAll()
		w.want("the count", g.count(), 25)
		w.want("the oldest", g.listed()[:3], []string{"w0", "w1", "w2"})
		w.want("those without a workspace", g.listed()[23:], []string{"1", "2"})
		w.want("the losses", w.losses(), map[string]int64{"": 1})
	})
}

func TestWithoutAQuotaTheLargestWorkspacesLoseTheirOldestDeadLetters(t *testing.T) {
	type sizes struct {
		room int64
		want string
		lost map[string]int64
	}
	eachCase(t, map[string]sizes{
		"all fit":          {9, "[w0 0 1 2 other0 other1 other2 other3 other4]", nil},
		"one is too large": {8, "[w0 0 1 2 other1 other2 other3 other4]", map[string]int64{"other": 1}},
		"two are":          {5, "[w0 1 2 other3 other4]", map[string]int64{"": 1, "other": 3}},
	}, func(w *world, _ *gateway, c sizes) {
		w.finalize()
		g := w.start(roomFor(c.room, false))
		g.fill("w", 1)
		g.fill("", 3)
		g.fill("other", 5)
		for range 2 {
			w.must(g.tidy())
			w.want("the dead letters", g.listed(), c.want)
			w.want("the losses", w.losses(), c.lost)
			w.want("the lines in the log", w.loggedLosses(), len(c.lost))
		}
	})
}

func TestFloodIsTrimmedBeforeTheNextMinute(t *testing.T) {
	inBothPhases(t, func(w *world, _ *gateway) {
		g := w.start(roomFor(32, false))
		g.runJobs()
		for i := range 50 {
			g.store(plain(fmt.Sprint(i)))
			pass(100 * time.Millisecond)
			if n := len(w.contents()); n > 34 {
				w.t.Fatalf("the table has %d dead letters", n)
			}
		}
	})
}

func TestTrimCountsNoDeadLetterThatTheStreamHasPurged(t *testing.T) {
	failEachCall(t, func(w *world, g *gateway) {
		at := w.add("kept", "purged")
		g.listed()
		w.write(tombstone(at[1], math.MaxUint64))
	}, func(w *world, _ *gateway) error {
		return w.start(roomFor(1, false)).tidy()
	}, func(w *world, g *gateway) {
		w.want("the dead letters", g.listed(), []string{"kept"})
	})
}

func TestDeadLettersThatFillTheLimitToTheByteStay(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.store(plain("a", to("ag::w::i::other"), sized(2000)), plain("b", to("ag::other::i::w"), sized(2001)))
		rows := w.store.DeadLetterRows()
		w.want("the difference of their sizes", rows[1].Size()-rows[0].Size(), 1)
		w.must(w.start(func(o *deadletter.Options) { o.MaxBytes = rows[0].Size() + rows[1].Size() }).tidy())
		w.want("the dead letters", g.listed(), []string{"a", "b"})
	})
}

func TestRowsOfADeletedWorkspaceAreDeleted(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.fill("w", 1)
		g.fill("other", 1)
		w.workspaces.Apply(store.Workspace{Name: "w", Generation: 1})
		g.store(plain("new", func(m *message) { m.WorkspaceEra = 1 }))
		g.listed()
		w.must(g.tidy())
		w.want("the rows with content", w.contents(), []string{"other0", "new"})
	})
}
