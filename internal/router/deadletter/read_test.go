package deadletter_test

import (
	"context"
	"errors"
	"math"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/streams"
)

func TestListingMayBeAsStaleAsItsFilterAllows(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		stale := deadletter.Filter{Stale: time.Minute}
		w.add("a")
		began := time.Now()
		w.want("the first listing", g.oldestFirst(10, stale), [][]string{{"a"}})
		w.add("b")
		entries := w.entries()
		pass(time.Minute - time.Since(began) - 1)
		w.want("a listing within the minute", g.oldestFirst(10, stale), [][]string{{"a"}})
		w.want("its barrier records", w.entries()-entries, 0)
		pass(1)
		w.want("a listing after the minute", g.oldestFirst(10, stale), [][]string{{"a", "b"}})
		w.add("c")
		w.want("a listing that needs the end", g.listed(), []string{"a", "b", "c"})
	})
}

// Listings take turns, and a barrier record for each would make the last one wait for all of them.
func TestWaitingListingsShareABarrier(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.Stall(true)
		var listings sync.WaitGroup
		for range 20 {
			listings.Go(func() {
				_, _, err := g.List(w.t.Context(), 0, 10, deadletter.Filter{})
				w.wantError(err, nil)
			})
		}
		pass(time.Millisecond)
		w.log.Stall(false)
		listings.Wait()
		// The first barrier may precede the other calls, so they need a second.
		w.want("the barrier records", w.entries(), 2)
	})
}

func TestOperationStopsWaitingForItsTurnWhenItsContextEnds(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("a")
		g.afterSend = func() {
			_, _, err := g.List(w.within(time.Second), 0, 10, deadletter.Filter{Stale: time.Hour})
			w.wantError(err, context.DeadlineExceeded)
			_, err = g.Count(w.within(time.Second))
			w.wantError(err, context.DeadlineExceeded)
		}
		g.replay(at[0])
	})
}

func TestEndIsThePositionOfItsOwnNewBarrier(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		// These records are stored after End has begun to read, but before its barrier record.
		g.log.refusesWriters.Store(true)
		g.mustAppend(&message{MessageId: "own"}, deadletter.Failure{})
		time.AfterFunc(time.Second, func() {
			w.write(nil, barrier(), barrier(), barrier())
			g.log.refusesWriters.Store(false)
		})
		end, err := g.End(w.t.Context())
		w.must(err)
		w.want("the end", end, uint64(streams.At(w.log.Entries(stream)[1].Offset, 1)))

		// The age of the stream's oldest record decides when the stream is padded.
		var last message
		for it := streams.Open(w.log.Entries(stream)[1].Data); it.Next(); {
			w.decode(it.Bytes(), &last)
		}
		w.want("the barrier record has its time", time.Since(time.UnixMilli(last.GetTimestampMs())) < confirmTimeout, true)
	})
}

func TestReadFailsAsSoonAsItsBarrierCannotBeStored(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.log.refusesWriters.Store(true)
		for range 3 { // the later calls find that the writer has no connection
			began := time.Now()
			_, err := g.End(w.t.Context())
			w.want("it fails", err != nil, true)
			w.want("it blames its context", errors.Is(err, context.Canceled), false)
			w.want("it is quick", time.Since(began) < 2*confirmTimeout, true)
		}
	})
}

func TestReadOutlastsAnUnknownOutcomeOfItsBarrier(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("a")
		w.log.HoldConfirms(true)
		g.log.entryDelay = 2 * confirmTimeout
		w.want("the dead letters", g.listed(), []string{"a"})
	})
}

func TestUpdateReadsOnlyTheNewRecords(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add(numbers(30)...)
		g.count()
		w.add("new")
		g.log.entryDelay = time.Millisecond
		g.log.delivered.Store(0)
		w.want("the count", g.count(), 31)
		if n := g.log.delivered.Load(); n > 15 {
			w.t.Errorf("the count has read %d entries", n)
		}
	})
}

// The new records take the positions of the lost ones, which the old tombstones must not hide (delivery rule C2).
func TestQueueForgetsWhatTheLogHasLost(t *testing.T) {
	type loss struct{ keep, add int }
	cases := map[string]loss{
		"an empty stream": {0, 0}, "a shorter stream": {0, 2}, "an equal stream": {0, 6}, "a longer stream": {0, 12},
		"a lost end": {1, 0}, "a replaced end": {1, 12},
	}
	eachCase(t, cases, func(w *world, lister *gateway, c loss) {
		counter, at := w.start(), w.add("0", "purged", "lost")
		w.write(tombstone(0, at[1]))
		w.want("the dead letters before the loss", lister.listed(), []string{"lost"})
		w.want("the count before the loss", counter.count(), 1)

		w.log.Lose(stream, c.keep)
		ids := numbers(c.keep + c.add)
		w.add(ids[c.keep:]...)
		w.want("the count", counter.count(), len(ids))
		w.want("the dead letters", lister.listed(), ids)
		w.want("the losses by the size limit", lister.losses(), map[string]int{})
	})
}

func TestCountNoticesARecreatedStreamOfBarriers(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("lost")
		w.want("the count before the loss", g.count(), 1)
		w.log.Lose(stream, 0)
		for range 3 {
			w.write(barrier())
		}
		w.want("the count", g.count(), 0)
	})
}

// The new dead letter takes the position of the only record that the gateway has read.
func TestRecreatedStreamIsNoticedAtItsFirstRecord(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.listed()
		w.log.Lose(stream, 0)
		w.add("new")
		w.want("the dead letters", g.listed(), []string{"new"})
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 1)
	})
}

func TestRecreatedStreamIsNoticedAfterAnInterruptedUpdate(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("lost")
		g.log.failRead(2, 1)
		_, _, err := g.List(w.t.Context(), 0, 10, deadletter.Filter{})
		w.wantError(err, streams.ErrClosed)
		w.log.Lose(stream, 0)
		w.add("new")
		w.want("the count", g.count(), 1)
	})
}
