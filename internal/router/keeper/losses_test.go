package keeper_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Rule U4.
func TestEachLossIsRecordedAndLoggedOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g, other := w.start(), w.start()
		var entries [][]message
		for range 3 {
			entries = append(entries, w.write(envelope.Envelope{Topic: alice}, envelope.Envelope{Topic: alice}, envelope.Envelope{Topic: window}))
		}
		w.removeUpTo(entries[0][0])
		w.before("ReplaceCopyMark", other.recordLosses)
		g.recordLosses()
		w.wantLosses("closed_window/w=1", "unread/w=2")
		g.wantLogged("level=", 0)
		other.wantLogged(`level=ERROR msg="retention has removed unread messages" workspace=w messages=2 example=`+alice, 1)
		other.wantLogged(`level=INFO msg="retention has removed the messages of closed windows" workspace=w messages=1`, 1)

		w.removeUpTo(entries[1][0])
		g.recordLosses()
		w.want("the calls of the other gateway", w.callsDuring(other.recordLosses), []string{logFirst, "CopyMark"})
		w.want("the calls if nothing is new", w.callsDuring(g.recordLosses), []string{logFirst})
		w.wantLosses("closed_window/w=2", "unread/w=4")
	})
}

func TestLossIsRecordedAlthoughARoundMovesTheMarkMeanwhile(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(alice)
		w.removeAll()
		w.before("ReplaceCopyMark", func() {
			from := w.mark()
			to := from
			to.Noted.Grown++
			w.must(w.store.ReplaceCopyMark(w.t.Context(), from, to, nil))
		})
		g.recordLosses()
		w.wantLosses("unread/w=1")
	})
}

func TestMessageOfSeveralConsumersIsOneLoss(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		retried := w.send(jobs)
		w.send(jobs)
		w.nack(jobs, retried)
		w.claim(retried)
		g.list(route, jobs)
		w.removeAll()
		g.recordLosses()
		w.wantLosses("unread/w=2")
	})
}

func TestLossesAtTheEdgesOfTheRemovedRange(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.removeAll()
		var entries [][]message
		for range 6 { // the log leaves gaps between some offsets, and none between others
			entries = append(entries, w.sendFullEntry(alice))
		}
		for i, entry := range entries[:5] {
			w.removeUpTo(entry[0])
			g.recordLosses()
			totals, err := w.store.Losses(w.t.Context())
			w.must(err)
			w.want("the total", totals[0].Messages, (i+1)*1024)
		}
	})
}

func TestRetryThatTheLogStillHasIsNoLoss(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := []message{w.send(alice), w.send(alice), w.send(alice)}
		w.nack(alice, all...)
		for _, m := range all[:2] {
			w.removeUpTo(m)
			g.recordLosses()
		}
		w.wantLosses("unread/w=2")
	})
}

func TestFirstMarkReportsNoEarlierLoss(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		w.flush()
		w.send(alice)
		w.removeAll()
		w.flush()
		w.want("the calls before the log's beginning is known", w.callsDuring(func() { w.must(g.RecordLosses(w.t.Context())) }), []string{})
		g.recordLosses()
		w.wantLosses()
	})
}

// unindexed lets retention remove a message while the gateway's tail is disconnected, so that no index lists it.
func (g *gateway) unindexed() (m message, first int64) {
	tail := g.tails[0]
	tail.paused = true
	m = g.w.send(alice)
	first = g.w.removeAll()
	tail.paused = false
	tail.index.Reopened(false)
	g.w.writeBarrier(0)
	return m, first
}

func TestPartThatWasRemovedBeforeItWasIndexedIsOneLoss(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		g.unindexed()
		g.recordLosses()
		w.wantLosses("unlisted/=1")
		g.wantLogged("level=", 0) // the indexer has logged it
		w.removeAll()
		g.recordLosses()
		w.wantLosses("unlisted/=1")
	})
}

func TestGapOfTheIndexIsALossOnlyIfRetentionHasCausedAndPassedIt(t *testing.T) {
	type gap struct {
		reason store.GapReason
		// fromEnd is the distance of its end from the first position of the log.
		fromEnd int64
		lost    bool
	}
	eachCase(t, map[string]gap{
		"it ends just before the log":       {store.GapRetention, -1, true},
		"it is the first removed position":  {store.GapRetention, -1024, true},
		"an earlier search has recorded it": {store.GapRetention, -1025, false},
		"this gateway has not seen it pass": {store.GapRetention, 0, false},
		"damage is reported by other means": {store.GapDamaged, -1, false},
	}, func(w *world, c gap) {
		g := w.start()
		w.removeAll()
		g.recordLosses()
		next := w.send(broadcast)
		marked := w.mark()
		moved := marked
		moved.RemovedBelow = next.position - 1024
		w.must(w.store.ReplaceCopyMark(w.t.Context(), marked, moved, nil))
		w.setGap(store.IndexGap{Reason: c.reason, Last: next.position + c.fromEnd})
		w.log.Trim(0, next.offset())
		g.recordLosses()
		w.want("whether it is a loss", len(w.losses()) == 1, c.lost)
	})
}

func (w *world) setGap(gap store.IndexGap) {
	w.t.Helper()
	w.flush()
	from, err := w.store.IndexMark(w.t.Context(), 0)
	w.must(err)
	to := from
	to.Gap = gap
	_, err = w.store.AdvanceIndex(w.t.Context(), from, to, nil, nil, from.Position)
	w.must(err)
	w.flush()
}

func TestGatewayWhoseTailIsBehindRecordsNothingYet(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		g.tails[0].paused = true
		w.send(alice)
		first := w.removeAll()
		before := w.mark()
		g.findFirst()
		w.wantError(g.RecordLosses(w.t.Context()), backlog.ErrUnverified)
		_, err := g.Read(w.t.Context(), alice, backlog.None, first)
		w.wantError(err, backlog.ErrUnverified)
		w.want("the mark", w.mark(), before)
	})
}

func TestSearchForLossesIsDroppedIfTheLogChanges(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(alice)
		w.removeAll()
		before := w.mark()
		w.before("SegmentsIn", g.Log.Rewind)
		g.recordLosses()
		w.want("the mark", w.mark(), before)
	})
}

func TestConsumerWaitsForARunningSearchForLosses(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(alice)
		w.removeAll()
		w.before("SegmentsIn", func() { time.Sleep(time.Minute) })
		var search sync.WaitGroup
		defer search.Wait()
		search.Go(g.recordLosses)
		synctest.Wait()
		brief, cancel := context.WithTimeout(w.t.Context(), time.Second)
		defer cancel()
		w.wantError(g.RecordLosses(brief), context.DeadlineExceeded)
		w.must(g.RecordLosses(w.t.Context()))
		w.wantLosses("unread/w=1")
	})
}

func TestNothingIsDecidedFromAnIndexThatIsNotVerified(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		w.send(alice)
		first := w.removeAll()
		g.findFirst()
		w.wantError(g.RecordLosses(w.t.Context()), backlog.ErrUnverified)

		w.flush()
		g.Index.Rewind(first, false)
		w.setFault(storetest.Only("IndexMark", storetest.Unavailable))
		_, err := g.Read(w.t.Context(), alice, backlog.None, first)
		w.wantError(err, storetest.ErrFault)
	})
}
