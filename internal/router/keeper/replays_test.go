package keeper_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// finished sends messages that their receiver acknowledges before the index lists them.
func (w *world) finished(to string, count int) (all []message) {
	for range count {
		all = append(all, w.send(to))
	}
	w.consume(to, all[count-1].position)
	w.writeBarrier(partitionOf(to))
	w.flush()
	return all
}

func TestReplayedMessagesAreCopiedAndCounted(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(broadcast)
		unwanted := w.write(envelope.Envelope{Topic: alice, NoConsumers: true})[0]
		w.finished(bob, 1)
		all := w.finished(alice, 2)
		g.copyAll()
		w.replay(alice, unwanted)
		g.Revive()
		g.do(copyJob)
		w.wantCopies(alice, all...)
		w.want("the count", g.recount(), sizeOf(all...))
		w.want("the scans of the next round", countOf(w.callsDuring(g.copyAll), logScan), 0)
		w.removeAll()
		g.recordLosses()
		w.wantLosses()
	})
}

func TestMarkWaitsForTheListingOfAReplayButOtherCopiesDoNot(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		replayed, unread := w.finished(alice, 1), w.send(bob)
		w.replay(alice, replayed[0])
		before, began := w.mark(), time.Now()
		w.setFault(storetest.Only("AddListing", storetest.Unavailable))
		g.copyAll()
		w.want("the wait", time.Since(began), 600*time.Millisecond)
		w.want("the failed listings", len(g.failed()), 1)
		w.want("the mark", w.mark(), before)
		w.wantCopies(bob, unread)

		w.setFault(nil)
		pass(checkInterval) // the listing is repeated without a further request
		w.wantListed(alice, replayed...)
		w.want("the calls afterwards", w.callsDuring(func() { pass(time.Minute) }), []string{})
		g.do(copyJob)
		w.wantCopies(alice, replayed...)
		w.want("whether the mark has moved", w.mark() != before, true)
	})
}

func TestStoppingGatewayDoesNotWaitForAListing(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.replay(alice, w.finished(alice, 1)[0])
		w.setFault(storetest.Only("AddListing", storetest.Unavailable))
		w.grow(stream / 2)
		stopping, stop := context.WithTimeout(w.t.Context(), time.Millisecond)
		defer stop()
		w.wantError(g.runIn(stopping, copyJob), context.DeadlineExceeded)
	})
}

func TestRoundCopiesOtherMessagesIfItCannotReadTheReplays(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.grow(stream / 2)
		w.setFault(storetest.Only("Ranges", storetest.Unavailable))
		w.wantError(g.run(copyJob), storetest.ErrFault)
		w.wantCopies(alice, m)
	})
}

func TestReplayThatIsRemovedUnlistedIsReportedUnlessItWasRead(t *testing.T) {
	type replay struct {
		key string
		// unread is the number of removed positions that the receiver has not passed again.
		unread int64
		lost   bool
	}
	eachCase(t, map[string]replay{
		"one position is unread":          {alice, 1, true},
		"all are read":                    {alice, 0, false},
		"in another partition":            {far, 1, false},
		"by the engine of all workspaces": {allEvents, 1, false},
	}, func(w *world, c replay) {
		g := w.start()
		removed, kept := w.send(broadcast), w.send(broadcast)
		w.consume(c.key, kept.position)
		w.replay(c.key, removed)
		w.consume(c.key, kept.position-1-c.unread)
		w.removeUpTo(removed)
		g.recordLosses()
		if c.lost {
			w.wantLosses("unlisted/w=1")
			g.wantLogged("removed replayed messages", 1)
		} else {
			w.wantLosses()
		}
	})
}

func TestReplayOfWhatWasRemovedBeforeIsNoLoss(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.finished(alice, 2)
		w.removeUpTo(all[0])
		g.PrepareReplay(w.t.Context())
		w.replay(alice, all[0])
		g.copyAll()
		w.wantCopies(alice, all[1])
		w.wantLosses()
	})
}

func TestReplayGoesOnAfterASecondIfTheLogHangs(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.log.Stall(true)
		began := time.Now()
		g.PrepareReplay(w.t.Context())
		w.want("the wait", time.Since(began), time.Second)
	})
}
