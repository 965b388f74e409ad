package deadletter_test

import (
	"context"
	"math"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
)

func TestPurgeRemovesExactlyItsRange(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		other := w.start()
		at := w.write(letter("a"), letter("b"), letter("c"), letter("d"), letter("e"))
		w.want("the other gateway's count", other.count(), 5)
		w.want("the first purge", g.purge(at[2], at[2]), 1)
		w.want("the second purge", g.purge(at[1], at[3]), 2)
		w.want("a repeated purge", g.purge(at[1], at[3]), 0)
		for _, reader := range []*gateway{g, other, w.start()} {
			w.want("the count", reader.count(), 2)
			w.want("the dead letters", reader.listed(), []string{"a", "e"})
		}
	})
}

func TestPurgeSparesADeadLetterThatArrivesMeanwhile(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("early")
		g.log.beforeRead = func() {
			if w.entries() == 2 { // the purge has written its barrier record
				w.add("meanwhile")
			}
		}
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 1)
		w.add("later")
		w.want("the dead letters", g.listed(), []string{"meanwhile", "later"})
	})
}

// A tombstone can outlive the positions that it names, if the log loses its end before it stores the tombstone.
func TestTombstoneHidesOnlyEarlierRecords(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(tombstone(0, math.MaxUint64), letter("a"), letter("b"))
		at := w.add("hidden")
		w.write(tombstone(at[0], 1<<40), letter("c"))
		w.write(tombstone(1<<41, 1<<42), letter("d"))
		w.want("the dead letters", g.listed(), []string{"a", "b", "c", "d"})
		w.want("the count", g.count(), 4)
	})
}

func TestPurgeOfNothingWritesNoTombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 0)
		w.want("the entries beside its barrier record", w.entries()-1, 0)
	})
}

func TestOwnPurgeIsVisibleToAStaleListing(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("a", "b")
		g.purge(at[0], at[0])
		w.want("the dead letters", g.oldestFirst(10, deadletter.Filter{Stale: time.Hour}), [][]string{{"b"}})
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
