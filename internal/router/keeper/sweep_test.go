package keeper_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func TestSweepDeletesWhatConsumersHavePassedAndSparesRetriesAndClaims(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.consume(events, 1)
		of := map[string][]message{}
		for _, key := range []string{alice, jobs, events, far} {
			of[key] = w.sendMany(4, only(key))
		}
		g.list(route, alice)
		w.growIn(1, stream/2)
		g.copyAll()
		w.nack(alice, of[alice][1])
		w.claim(of[jobs][1])
		w.nack(allEvents, of[events][1])
		w.nack(far, of[far][1])
		w.nack(bob, of[alice][0])
		for key, list := range of {
			w.consume(key, list[2].position)
		}
		w.consume(route.Key, g.Log.Tail())
		w.must(w.store.AnnounceForwarders(w.t.Context(), []store.Forwarder{route}))
		g.do(sweepJob)
		for key, list := range of {
			w.wantCopies(key, list[1], list[3])
		}
		w.wantCopies(route.Key)
		w.wantListed(route.Key)

		w.finishRetry(alice, of[alice][1])
		g.do(sweepJob)
		w.wantCopies(alice, of[alice][3])
		w.wantLosses()
	})
}

func TestSweepCostsNothingForEachConsumerThatHasNotMoved(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.sendMany(10, numbered)
		g.copyAll()
		calls := w.callsDuring(func() { g.do(sweepJob) })
		w.want("the calls", calls, []string{"CopyHolders", "Consumed", "ExpireCopies", "Forwarders", "RetireCopies"})
	})
}

// Rule U3.
func TestCopyOfAMessageThatBecomesARetryDuringASweepStays(t *testing.T) {
	for _, moment := range []string{"Consumed", "Outstanding", "ReleaseCopies"} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			all := w.sendMany(2, only(alice))
			g.copyAll()
			w.consume(alice, all[0].position)
			w.before(moment, func() { w.nack(alice, all[1]) })
			g.do(sweepJob)
			w.wantCopies(alice, all[1])
		})
	}
}

func TestCopiesEndWithTheRetentionAndOnlyUnfinishedOnesAreLosses(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.sendMany(300, only(alice))
		w.send(window)
		read := w.send(bob)
		w.write(envelope.Envelope{Topic: jobs, ExpiresAtMS: time.Now().Add(time.Minute).UnixMilli()})
		g.list(route, window)
		inLog := w.send(alice)
		g.copyAll()
		w.removeUpTo(message{position: inLog.position - 1024})
		g.recordLosses()
		pass(maxAge)
		g.do(sweepJob)
		w.wantLosses()
		w.wantCopies(jobs)

		pass(time.Millisecond)
		w.consume(bob, read.position)
		g.do(sweepJob)
		w.wantCopies(alice, inLog)
		w.wantLosses("unread/w=301") // the route's copy stands for the message to the window too
		g.wantLogged("retention has removed unread messages", 2)
	})
}

func TestCopiesStayWithoutAnAgeLimitOrAKnownMark(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withMaxAge(0))
		m := w.send(alice)
		g.copyAll()
		w.removeAll()
		g.recordLosses()
		pass(2 * maxAge)
		g.do(sweepJob)
		w.open().do(sweepJob)
		w.wantCopies(alice, m)
	})
}

func TestBacklogOfAForwarderGoesAfterEightSweepsWithoutAnAnnouncement(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		removed, announced, idle := forwarder("removed"), forwarder("announced"), forwarder("idle")
		other := w.start(withForwarders(announced))
		w.start(withForwarders(removed, idle))
		g := w.start(withForwarders(route))
		m := w.send(broadcast)
		for _, f := range []store.Forwarder{route, removed, announced} {
			g.list(f, broadcast)
		}
		g.copyAll()
		other.background(announceJob)
		for range 8 {
			g.do(sweepJob)
			pass(15 * time.Second)
		}
		w.wantCopies(removed.Key, m)
		g.do(sweepJob)
		w.wantCopies(removed.Key)
		w.wantCopies(announced.Key, m)
		w.wantCopies(route.Key, m)
		g.wantLogged("deleted the backlog", 1)
		g.wantLogged(removed.Key, 1)
	})
}
