package keeper_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// checkInterval is the time after which the counter notices that receivers have made progress.
const checkInterval = 5 * time.Second

func (w *world) sendFinished(size int64) { w.sendSized(envelope.Envelope{Topic: broadcast}, size) }
func (w *world) sendUnread(size int64) message {
	return w.sendSized(envelope.Envelope{Topic: alice}, size)
}

// figure runs the counter's job once, and returns the bytes of the workspace w.
func (g *gateway) figure() int64 {
	g.w.t.Helper()
	g.do(countJob)
	return g.Bytes("w")
}

// Rule U5.
func TestFigureHasTheCountAndAllSinceItsCut(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.sendFinished(1000)
		w.sendUnread(200)
		w.write(envelope.Envelope{Topic: "sv::billing::1", Workspace: "none"})
		w.want("the count", g.recount(), 200)
		w.sendFinished(3000)
		w.want("the figure", g.Bytes("w"), 3200)
		w.want("that of a workspace without messages", g.Bytes("other"), 0)
		w.want("that of the messages without a workspace", g.Bytes(""), 0)
	})
}

func TestMessageThatArrivesDuringACountIsNeverMissedAndSoonCountsOnce(t *testing.T) {
	for _, moment := range []string{"Forwarders", "Ranges", "Outstanding", "SegmentsIn"} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			w.sendUnread(100)
			w.before(moment, func() {
				w.sendUnread(200)
				w.nack(bob, w.sendSized(envelope.Envelope{Topic: bob}, 400))
			})
			w.want("the figure", g.recount(), 700)
			w.want("the next count", g.recount(), 700)
		})
	}
}

func TestWorkspaceThatHasOnlyCopiesIsReportedAndGetsItsRoomBack(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		first := w.start()
		m := w.sendUnread(quota / 2)
		first.copyAll()
		w.removeAll()
		g := w.start() // it has never read the message
		w.want("the figures", g.AllBytes(), map[string]int64{"w": m.size})
		w.consume(alice, m.position)
		pass(checkInterval)
		w.want("the figure", g.figure(), 0)
	})
}

func TestFinishedTrafficIsForgottenBeyondTheTolerance(t *testing.T) {
	type usage struct{ unread, beside, tolerance int64 }
	eachCase(t, map[string]usage{
		"a sixteenth of the quota":         {tolerance: quota / 16},
		"a quarter of the room":            {unread: quota - 4000, tolerance: 1000},
		"other data takes room too":        {unread: 1000, beside: quota - 9000, tolerance: 2000},
		"nothing in an overfull workspace": {beside: 2 * quota},
	}, func(w *world, c usage) {
		g := w.start()
		g.beside.Store(c.beside)
		if c.unread > 0 {
			w.sendUnread(c.unread)
		}
		g.recount()
		if c.tolerance > 0 {
			w.sendFinished(c.tolerance)
		}
		calls := w.callsDuring(func() { w.want("the figure within the tolerance", g.figure(), c.unread+c.tolerance) })
		w.want("the calls", calls, []string{})
		w.sendFinished(50)
		w.want("the figure beyond it", g.figure(), c.unread)
	})
}

func TestWithoutAQuotaOnlyAReportCausesACount(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withQuota(0))
		w.sendFinished(100_000)
		pass(checkInterval)
		w.want("the figure", g.figure(), 100_000)
		w.want("the report", g.recount(), 0)
	})
}

func TestLargeBacklogReturnsItsRoomAtTheNextCheck(t *testing.T) {
	const size = quota/16 + 1
	unread := func(w *world, e envelope.Envelope) message { return w.sendSized(e, size) }
	type change func(g *gateway) (finish func())
	eachCase(t, map[string]change{
		"an ack": func(g *gateway) func() {
			m := unread(g.w, envelope.Envelope{Topic: alice})
			return func() { g.w.consume(alice, m.position) }
		},
		"an ack in another partition": func(g *gateway) func() {
			m := unread(g.w, envelope.Envelope{Topic: far})
			return func() { g.w.consume(far, m.position) }
		},
		"the workspace's deletion": func(g *gateway) func() {
			unread(g.w, envelope.Envelope{Topic: alice})
			return func() { g.w.deleted["w"] = true }
		},
		"a loss": func(g *gateway) func() {
			unread(g.w, envelope.Envelope{Topic: alice})
			return func() {
				g.w.removeAll()
				g.findFirst()
			}
		},
		"the end of a retry": func(g *gateway) func() {
			m := unread(g.w, envelope.Envelope{Topic: alice})
			g.w.nack(alice, m)
			return func() { g.w.finishRetry(alice, m) }
		},
		"a changed route": func(g *gateway) func() {
			unread(g.w, envelope.Envelope{Topic: broadcast})
			g.list(route, broadcast)
			return func() { g.w.must(g.w.store.DefineForwarder(g.w.t.Context(), route, 0)) }
		},
	}, func(w *world, prepare change) {
		g := w.start()
		finish := prepare(g)
		w.want("the count", g.recount(), size)
		pass(checkInterval)
		w.want("the figure without a change", g.figure(), size)
		finish()
		pass(checkInterval - 1)
		w.want("the figure before the check", g.figure(), size)
		pass(1)
		w.want("the figure after the check", g.figure(), 0)
	})
}

func TestAckOfTheOldestMessageAndExpiryOfAnyReturnRoom(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		oldest := w.sendUnread(1000)
		w.sendUnread(quota / 2)
		w.sendSized(envelope.Envelope{Topic: alice, ExpiresAtMS: time.Now().Add(time.Minute).UnixMilli()}, 500)
		g.recount()
		w.consume(alice, oldest.position)
		pass(checkInterval)
		w.want("the figure after the ack", g.figure(), quota/2+500)
		pass(time.Minute - checkInterval)
		calls := w.callsDuring(func() { g.figure() })
		w.want("the calls for a backlog that has not changed", calls, []string{"PrunedSince", "Consumed"})
		pass(checkInterval)
		w.want("the figure after the expiry", g.figure(), quota/2)
	})
}

func TestSmallBacklogIsNotCheckedUntilASendLacksRoom(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.sendUnread(quota / 16)
		g.recount()
		w.consume(alice, m.position)
		pass(checkInterval)
		w.want("the calls", w.callsDuring(func() { g.figure() }), []string{})
		g.LacksRoom("other")
		g.LacksRoom("w")
		g.LacksRoom("third")
		pass(checkInterval)
		w.want("the figure after an ack", g.figure(), 0)

		w.sendFinished(100)
		pass(checkInterval)
		w.want("the figure of a workspace that has room again", g.figure(), 100)
		g.LacksRoom("w")
		pass(checkInterval)
		w.want("the figure after a finished send", g.figure(), 0)
	})
}

func TestReplayCountsAtTheNextCheckAndNoLaterOneCountsAgain(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.sendUnread(100)
		w.consume(alice, m.position)
		g.recount()
		w.replay(alice, m)
		g.Revive()
		pass(checkInterval)
		w.want("the figure", g.figure(), 100)
		pass(checkInterval)
		w.want("the calls of the next check", w.callsDuring(func() { g.figure() }), []string{})
	})
}

// The log may remove what was sent since the last count, and the bytes since the cut then go too.
func TestMoveOfTheCopyMarkCausesACount(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.sendFinished(100)
		pass(checkInterval)
		w.want("the figure before", g.figure(), 100)
		g.copyAll()
		pass(checkInterval)
		w.want("the figure afterwards", g.figure(), 0)
	})
}

func TestCountThatLacksAListingIsRepeated(t *testing.T) {
	type lag func(g *gateway, m message) (end func())
	eachCase(t, map[string]lag{
		"of a route": func(g *gateway, m message) func() {
			g.w.consume(route.Key, m.position-1)
			return func() { g.list(route, alice) }
		},
		"of a replay": func(g *gateway, m message) func() {
			g.w.replay(alice, m)
			g.w.setFault(storetest.Only("AddListing", storetest.Unavailable))
			return func() { g.w.setFault(nil) }
		},
	}, func(w *world, begin lag) {
		g := w.start(withForwarders(route))
		m := w.sendUnread(100)
		w.consume(alice, m.position)
		w.flush()
		end := begin(g, m)
		w.want("the count without the listing", g.recount(), 0)
		end()
		pass(checkInterval)
		w.want("the figure", g.figure(), 100)
	})
}

func TestCountWaitsForARouteThatListsItsBacklog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withForwarders(route))
		m := w.send(broadcast)
		w.consume(route.Key, m.position-1)
		time.AfterFunc(3*time.Second, func() { g.list(route, broadcast) })
		w.want("the count", g.recount(), m.size)
	})
}

func TestFirstCountDoesNotWaitForARoute(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		w.start(withForwarders(route))
		w.consume(route.Key, 1)
		began := time.Now()
		g := w.start(withForwarders(route))
		w.want("the time of the start", time.Since(began), time.Duration(0))
		w.want("the fallback", g.Fallback(), "")
	})
}

func TestRetryIsReadFromTheLogOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		first, second := w.send(alice), w.send(alice)
		w.nack(alice, first, second)
		w.writeBarrier(0)
		w.setFault(storetest.Only("SegmentsIn", storetest.Unavailable))
		w.wantError(g.tryRecount(), storetest.ErrFault)
		calls := w.callsDuring(func() {
			for range 2 {
				w.want("the count", g.recount(), sizeOf(first, second))
			}
		})
		w.want("the reads of the log", countOf(calls, logPick), 0)
	})
}

func TestRetryOfTheEngineOfAllWorkspacesCountsUntilItsAge(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(events)
		w.nack(allEvents, m)
		w.want("the count", g.recount(), m.size)
		g.copyAll()
		w.wantCopies(events, m)
		w.removeAll()
		w.want("the count of a gateway that reads the copy", w.start().recount(), m.size)
		g.findFirst()
		pass(maxAge + time.Millisecond)
		w.want("the count after the retention", g.recount(), 0)
	})
}

func TestRetryThatHasExpiredDoesNotCount(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.nack(alice, w.write(envelope.Envelope{Topic: alice, ExpiresAtMS: time.Now().UnixMilli() - 1})...)
		w.want("the count", g.recount(), 0)
	})
}

func TestSlowCountIsFollowedByARest(t *testing.T) {
	type counts struct{ first, second, rest time.Duration }
	eachCase(t, map[string]counts{
		"four times as long":           {time.Second, time.Second, 4 * time.Second},
		"at most 15 s":                 {time.Minute, time.Minute, 15 * time.Second},
		"none after a single slow one": {0, time.Minute, 0},
	}, func(w *world, c counts) {
		g := w.start()
		for _, took := range []time.Duration{c.first, c.second} {
			w.before("Outstanding", func() { time.Sleep(took) })
			g.recount()
		}
		began := time.Now()
		g.do(countJob)
		w.want("the rest", time.Since(began), c.rest)
	})
}

func TestStoppingGatewayEndsTheRest(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		for range 2 {
			w.before("Outstanding", func() { time.Sleep(time.Minute) })
			g.recount()
		}
		w.sendFinished(quota)
		stopping, stop := context.WithCancel(w.t.Context())
		stop()
		w.must(g.runIn(stopping, countJob))
	})
}

func TestReportsShareACountAndWaitOnlyBriefly(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		timeOf := func(ctx context.Context) time.Duration {
			began := time.Now()
			g.Refresh(ctx)
			return time.Since(began)
		}
		w.want("the wait for a counter that hangs", timeOf(w.t.Context()), 1500*time.Millisecond)
		brief, cancel := context.WithTimeout(w.t.Context(), time.Second)
		defer cancel()
		w.want("the wait of a caller that gives up", timeOf(brief), time.Second)

		g.background(countJob)
		w.before("Outstanding", func() { time.Sleep(100 * time.Millisecond) })
		go timeOf(w.t.Context())
		synctest.Wait()
		w.sendFinished(100) // the running count has missed it
		var reports sync.WaitGroup
		for range 3 {
			reports.Go(func() {
				w.want("the wait", timeOf(w.t.Context()), 100*time.Millisecond)
				w.want("the figure", g.Bytes("w"), 0)
			})
		}
		reports.Wait()
	})
}

func TestStoredBytesHasEveryWorkspaceAndPartition(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(bob) // it is lost
		w.removeAll()
		g.recordLosses()
		near, distant := w.send(alice), w.send(far)
		other := w.write(envelope.Envelope{Topic: "ag::other::i::1", Workspace: "other"}, envelope.Envelope{Topic: "sv::billing::1", Workspace: "none"})[0]
		w.flush()
		stored, err := keeper.StoredBytes(w.t.Context(), g.options, 2)
		w.must(err)
		w.want("the bytes", stored, map[string]int64{"w": sizeOf(near, distant), "other": other.size})
	})
}

func TestMessagesOfOneSegmentCountAgainstTheirOwnWorkspaces(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		both := w.write(envelope.Envelope{Topic: window}, envelope.Envelope{Topic: window, Workspace: "other"})
		g.recount()
		w.want("the figures", g.AllBytes(), map[string]int64{"w": both[0].size, "other": both[1].size})
		w.removeAll()
		g.recordLosses()
		w.wantLosses("closed_window/other=1", "closed_window/w=1")
	})
}

func TestEndOfARetryReturnsRoomBesideBacklogsThatStay(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		for _, name := range strings.Split("abcdefghijklmnopqrstuvwxyz", "") {
			w.sendSized(envelope.Envelope{Topic: "ag::" + name + name + "::i::1", Workspace: name + name}, quota/8)
		}
		retried, unread := w.sendUnread(quota/2), w.send(bob)
		w.nack(alice, retried)
		g.recount()
		w.finishRetry(alice, retried)
		pass(checkInterval)
		w.want("the figure", g.figure(), unread.size)
	})
}

func TestJobThatIsClaimedAndARetryCountsOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(jobs)
		w.nack(jobs, m)
		w.claim(m)
		w.want("the count", g.recount(), m.size)
	})
}

func TestCountFailsIfItCannotMeasureASegment(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.writeBarrier(0)
		w.forgetSizes(alice)
		w.log.Refuse(true)
		w.want("whether the count fails", g.tryRecount() != nil, true)
		w.want("the figure", g.Bytes("w"), m.size)
	})
}
