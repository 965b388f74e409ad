package deadletter_test

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

func TestPurgeRemovesExactlyItsRange(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.store(plain("a"), plain("b"), plain("c"), plain("d"), plain("e"))
		at := g.positions()
		w.want("the first purge", g.purge(at[2], at[2]), 1)
		w.want("the second purge", g.purge(at[1], at[3]), 2)
		w.want("the rows with content", w.contents(), []string{"a", "e"})
		w.want("a repeated purge", g.purge(at[1], at[3]), 0)
		w.want("the count", w.start().count(), 2)
		w.want("the dead letters", g.listed(), []string{"a", "e"})
	})
}

func TestReplayDropsThePayload(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.store(plain("a"), plain("b"))
		g.replay(g.positions()[0])
		w.want("the rows with content", w.contents(), []string{"b"})
	})
}

func TestPurgeSparesADeadLetterThatArrivesMeanwhile(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.store(plain("early"))
		w.store.SetFault(storetest.Only("DeadLetterSpan", func(_ string, run func() error) error {
			defer g.listed()
			defer g.store(plain("meanwhile"))
			return run()
		}))
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 1)
		w.want("the dead letters", g.listed(), []string{"meanwhile"})
	})
}

// The previous release reads the stream again after `gateway migrate down`.
func TestRemovedDeadLetterGetsATombstoneEvenAfterTheFinalisation(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.write(letter("kept"), letter("replayed"), letter("erased", from(ulla, "w")), letter("kept too"), letter("purged"))
		w.finalize()
		g.store(plain("new"))
		g.replay(at[1])
		g.erase("ulla")
		w.want("the purged dead letters", g.purge(at[4], math.MaxUint64), 2)
		w.want("those of the previous release", w.inStream(), []string{"kept", "kept too"})

		// A new table shows what the tombstones say.
		w.store = storetest.NewMemory(time.Now)
		g = w.start()
		g.listed()
		var states []store.LetterState
		for _, row := range w.store.DeadLetterRows() {
			states = append(states, row.State)
		}
		w.want("the states", states, []string{"", "replayed", "purged", "", "purged"})
	})
}

func TestPurgeOfNothingWritesNoTombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("a")
		w.want("the purged dead letters", g.purge(1, math.MaxUint64), 0)
		w.want("the entries beside its barrier record", w.entries()-1, 1)
	})
}

func TestPurgeFailsWithoutAConfirmedTombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("a")
		g.log.dropsTombstones.Store(true)
		_, err := g.Purge(w.within(time.Minute), 0, math.MaxUint64)
		w.wantError(err, context.DeadlineExceeded)
		w.want("the dead letters", w.start().listed(), []string{"a"})
	})
}

func TestPurgeWaitsForALateConfirmation(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("a")
		g.log.dropsTombstones.Store(true)
		time.AfterFunc(3*confirmTimeout, func() { g.log.dropsTombstones.Store(false) })
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 1)
		w.want("the remaining ones", w.start().count(), 0)
	})
}

// revoke stores the revocation of an erasure, as every release does.
func (w *world) revoke(id string) {
	w.must(w.store.Revoke(w.t.Context(), store.Revocation{What: store.RevokedErased, ID: id, Before: time.Now()}))
}

func (g *gateway) erase(id string) {
	g.w.revoke(id)
	g.w.must(g.Erase(g.w.t.Context()))
}

func TestErasureDeletesTheRowsFromAndToAUser(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.store(plain("purged", from(ulla, "w")))
		g.purge(0, math.MaxUint64)
		g.store(plain("from", from(ulla, "w")), plain("to", to(ulla)), plain("own", from(ulla, "w"), to(ulla)))
		g.store(plain("namesake", from("us::ullabritt::tab", "w")), plain("agents", from("ulla::x", "w")))
		g.erase("ulla")
		w.want("the dead letters", g.listed(), []string{"namesake", "agents"})
		w.want("the rows", len(w.store.DeadLetterRows()), 2)
	})
}

func TestErasureFailsUntilEachOfItsTombstonesIsConfirmed(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		w.write(letter("first", from(ulla, "w")), letter("second", from(ulla, "w")))
		var g *gateway
		g = w.start(func(o *deadletter.Options) {
			o.Now = func() time.Time { // the log stores one tombstone before the queue makes the next, and then no more
				time.Sleep(time.Second)
				g.log.dropsTombstones.Store(len(w.inStream()) == 1)
				return time.Now()
			}
		})
		w.revoke("ulla")
		w.wantError(g.Erase(w.within(time.Minute)), context.DeadlineExceeded)
		w.want("those of the previous release", w.inStream(), []string{"second"})
		w.must(w.start().Erase(w.t.Context()))
		w.want("those after a repetition", len(w.inStream()), 0)
	})
}

func TestErasureOfAStateDeletesOnlyItsAgentsMessagesToItself(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.store(plain("own", to(alice)), plain("sent"), plain("received", from(bob, "w"), to(alice)))
		g.erase(alice)
		w.want("the dead letters", g.listed(), []string{"sent", "received"})
	})
}

func TestDeadLetterOfAnErasedUserIsNotStoredLater(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		early := plain("early", from(ulla, "w"))
		g.erase("ulla")
		pass(time.Millisecond)
		g.store(early, plain("after her return", from(ulla, "w")))
		w.want("the dead letters", g.listed(), []string{"after her return"})
	})
}

func TestGatewayFinishesAnErasureOfThePreviousRelease(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(letter("m", from(ulla, "w")))
		g.listed()
		w.revoke("ulla")
		g.runJobs()
		pass(10 * time.Second)
		w.want("the rows", len(w.store.DeadLetterRows()), 0)
	})
}
