package keeper_test

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

// This is the story of the package comment.
func TestMessageIsNotedThenCopiedThenReadThenDeleted(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m, start := w.send(alice), w.mark()
		w.growTo(start.Noted, stream/4-1)
		g.do(copyJob)
		w.want("the mark before a quarter", w.mark(), start)
		w.grow(1)
		g.do(copyJob)
		noted := w.mark()
		w.want("the noted position", noted.Noted.Position, history.EndOf(m.offset()))
		w.want("the copied position", noted.Copied, start.Noted)

		later := w.send(bob)
		w.growTo(noted.Noted, stream/4-1)
		g.do(copyJob)
		w.wantCopies(alice)
		w.grow(1)
		g.do(copyJob)
		w.wantCopies(alice, m)
		w.wantCopies(bob)
		w.want("the copied position", w.mark().Copied, noted.Noted)

		w.removeUpTo(m)
		page, err := g.Read(w.t.Context(), alice, backlog.None, later.position)
		w.must(err)
		w.want("the page", page, keeper.Page{Copies: []store.Copy{{Position: m.position, Envelope: m.raw}}, Lost: backlog.None, UpTo: m.position})
		g.do(sweepJob)
		w.wantCopies(alice, m)
		w.consume(alice, m.position)
		g.do(sweepJob)
		w.wantCopies(alice)
		w.wantLosses()
		g.wantLogged("level=", 0)
	})
}

func TestMessageIsDueHalfAStreamAfterTheCopiedPosition(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.grow(stream/2 - 10_000) // the round is late, so the next quarter would end after the half
		g.do(copyJob)
		w.growTo(w.mark().Copied, stream/2-1)
		g.do(copyJob)
		w.wantCopies(alice)
		w.grow(1)
		g.do(copyJob)
		w.wantCopies(alice, m)
	})
}

func TestCopierThatIsFarBehindCopiesUpToThePresent(t *testing.T) {
	for behind, copies := range map[int64]int{stream/2 - 1: 0, stream / 2: 1} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			w.send(alice)
			w.growTo(w.mark().Noted, behind)
			g.do(copyJob)
			w.want("the copies", len(w.copied(alice)), copies)
		})
	}
}

func TestRoundIncludesTheMessagesThatTheIndexHasNotStoredYet(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.grow(stream / 2)
		m := w.send(alice)
		g.do(copyJob)
		w.wantCopies(alice, m)
	})
}

func TestFirstRoundCopiesWhatWasIndexedWithoutACopyMark(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		former := w.start(withStream(0))
		m := w.send(alice)
		former.Revive()
		w.grow(stream)
		former.do(copyJob)
		w.wantCopies(alice)

		g := w.open()
		w.flush()
		w.want("the first offset to keep", g.KeepFrom(), 0)
		g.do(copyJob)
		w.wantCopies(alice, m)
		w.want("the first offset to keep", g.KeepFrom() > m.offset(), true)
	})
}

func TestFirstRoundDoesNotWaitForGrowth(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		m := w.send(alice)
		w.want("the first offset to keep", g.KeepFrom(), 0)
		g.do(copyJob) // the index is not verified yet
		w.want("the generation of the mark", w.mark().Generation, 0)
		w.flush()
		g.do(copyJob)
		w.wantCopies(alice, m)
	})
}

func TestStreamWithoutASizeLimitNeedsNoCopies(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withStream(0))
		w.send(alice)
		w.grow(1 << 40)
		g.do(copyJob)
		w.wantCopies(alice)
		w.want("whether it copies", g.Copying(), false)
		g.wantLogged("fallen behind", 0)
	})
}

func TestIdleGatewayOnlySweeps(t *testing.T) {
	for name, options := range map[string][]option{"defaults": nil, "no quota": {withQuota(0)}, "no size limit": {withStream(0)}} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(w *world) {
				g := w.start(options...)
				w.send(alice)
				w.consume(bob, w.send(bob).position)
				g.background("")
				pass(time.Second)
				calls := w.callsDuring(func() { pass(time.Minute) })
				w.want("the calls in a minute", calls, []string{"CopyHolders", "CopyHolders", "CopyHolders", "CopyHolders"})
			})
		})
	}
}

func TestTrafficWakesTheCopier(t *testing.T) {
	for limit, bytes := range map[int64]int{stream: stream / 64, 100_000: 16 << 10} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withStream(limit))
			g.background(copyJob)
			g.Grew(stream)
			synctest.Wait()
			for range 2 {
				w.grow(limit / 2)
				before := w.mark()
				g.Grew(bytes - 2*backlog.EntryOverhead - 1)
				synctest.Wait()
				w.want("the mark after a little traffic", w.mark(), before)
				g.Grew(1)
				synctest.Wait()
				w.want("whether the mark has moved", w.mark() != before, true)
			}
		})
	}
}

func TestOldMessagesAreLookedAtAgainAfterASixteenthOfAStream(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(events)
		g.copyAll()
		copied := w.mark()
		w.consume(events, m.position-1) // an engine connects, at another gateway
		w.grow(stream/16 - 1)
		g.do(copyJob)
		w.wantCopies(events)
		w.grow(1)
		g.do(copyJob)
		w.wantCopies(events, m)
		w.want("the mark", w.mark(), copied)
	})
}

func TestAnotherGatewayHelpsACopierThatFallsBehind(t *testing.T) {
	const segment, margin = stream / 8, stream/2 - stream/8
	inVirtualTime(t, func(w *world) {
		w.start(withSegments(segment))
		g := w.start(withSegments(segment))
		g.elected.Store(false)
		m := w.send(alice)
		w.growTo(w.mark().Copied, stream/2+margin/8)
		g.do(copyJob)
		w.wantCopies(alice)
		w.grow(1)
		g.do(copyJob)
		w.wantCopies(alice, m)
	})
}

func TestGatewayRepeatsNoRoundOfAnotherOne(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		first, second := w.start(), w.start()
		second.elected.Store(false)
		w.grow(stream)
		first.do(copyJob)
		w.want("the calls", w.callsDuring(func() { second.do(copyJob) }), []string{"CopyMark"})
	})
}

func TestSlowRoundDoesNotMoveTheMarkBack(t *testing.T) {
	for _, moment := range []string{"AddCopies", "ReplaceCopyMark"} {
		inVirtualTime(t, func(w *world) {
			slow, fast := w.start(), w.start()
			w.send(alice)
			w.grow(stream / 2)
			var newest store.CopyMark
			w.before(moment, func() {
				w.send(bob)
				fast.copyAll()
				newest = w.mark()
			})
			slow.do(copyJob)
			w.want("the mark", w.mark(), newest)
		})
	}
}

func TestMarkMovesAlthoughALossIsRecordedMeanwhile(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g, other := w.start(), w.start()
		lost, kept := w.send(bob), w.send(alice)
		w.consume(bob, lost.position)
		w.grow(stream / 2)
		w.before("ReplaceCopyMark", func() {
			w.removeUpTo(lost)
			other.recordLosses()
		})
		g.do(copyJob)
		w.want("the copied position", w.mark().Copied.Position, history.EndOf(kept.offset()))
		w.want("the first position", w.mark().RemovedBelow, kept.position)
	})
}

func TestMarkFallsWhenTheLogLosesItsEnd(t *testing.T) {
	for resets := 1; resets <= 2; resets++ {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			kept, lost := w.send(alice), w.send(alice)
			g.copyAll()
			w.loseFrom(lost)
			want := lost.position - 1
			if resets == 2 { // the index knows only its last gap
				pass(time.Minute)
				w.loseFrom(w.send(bob))
				want = backlog.None
			}
			g.do(copyJob)
			mark := w.mark()
			w.want("the mark", []any{mark.Generation, mark.Copied.Position <= want, mark.Noted.Position <= want}, []any{resets + 1, true, true})
			if resets == 1 {
				w.want("the copied position", mark.Copied.Position >= kept.position, true)
			}
			next := w.send(bob)
			g.copyAll()
			w.wantCopies(alice, kept)
			w.wantCopies(bob, next)
		})
	}
}

func TestLaterGapDoesNotHideHowFarTheMarkMustFall(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		lost := w.send(alice)
		g.copyAll()
		w.loseFrom(lost)
		w.setGap(store.IndexGap{Reason: store.GapDamaged, First: 1 << 30, Last: 1 << 30})
		g.do(copyJob)
		w.want("whether the log keeps the new entries", g.KeepFrom() <= lost.offset(), true)
	})
}

func TestRoundDoesNotMoveTheMarkOfALogThatHasChanged(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.writeBarrier(0)
		lost := w.send(broadcast)
		before := w.mark()
		w.grow(stream / 2)
		w.before("Outstanding", func() { w.loseFrom(lost) })
		g.do(copyJob)
		w.want("the copied position", w.mark().Copied, before.Copied)
	})
}

func TestRecreatedLogReportsItsLossesFromItsBeginning(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		old := w.mark()
		ofLongerLog := old
		ofLongerLog.RemovedBelow = 1 << 40
		w.must(w.store.ReplaceCopyMark(w.t.Context(), old, ofLongerLog, nil))
		restarted := w.start()
		w.loseFrom(w.send(broadcast))
		m := w.send(alice)
		w.want("whether a new message exists", restarted.Existing()(backlog.Message{Position: m.position}), true)
		g.do(copyJob)
		w.removeAll()
		g.recordLosses()
		w.wantLosses("unread/w=1")
	})
}

func TestGatewayThatHasMissedAResetLeavesTheMarkAlone(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		known := w.mark()
		newer := known
		newer.Generation++
		w.must(w.store.ReplaceCopyMark(w.t.Context(), known, newer, nil))
		w.grow(stream / 2)
		w.wantError(g.run(copyJob), backlog.ErrUnverified)
		w.want("the mark", w.mark(), newer)
	})
}

func TestCopyingContinuesAfterARestoreOfTheStore(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.grow(stream / 2)
		restore := w.store.Backup()
		w.grow(stream)
		g.do(copyJob)
		restore()
		w.flush()
		w.wantCopies(alice)
		later := w.send(bob)
		g.do(copyJob)
		w.wantCopies(alice, m)
		w.wantCopies(bob, later)
	})
}

func TestRevivalIsRepeatedUntilItsRoundSucceeds(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(events)
		g.copyAll()
		g.elected.Store(false)
		w.consume(events, m.position-1)
		g.background(copyJob)
		w.setFault(storetest.Only("AddCopies", storetest.FailNext(1, false)))
		g.Revive()
		synctest.Wait()
		w.want("the failed rounds", len(g.failed()), 1)
		pass(time.Second)
		w.wantCopies(events, m)
		w.want("the later rounds", countOf(w.callsDuring(func() { pass(5 * time.Second) }), "SegmentsIn"), 0)
	})
}

// guardStream is large enough to be the unit in which the embedded log waits.
const guardStream = 100 << 20

func (g *gateway) wantGuard(what string, want bool) {
	g.w.t.Helper()
	g.w.want("whether the log waits "+what, g.KeepFrom() != math.MaxUint64, want)
}

func TestEmbeddedLogKeepsWhatFollowsTheCopyMark(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.want("whether it spares the message", g.KeepFrom() <= m.offset(), true)
		g.copyAll()
		w.want("the first offset to keep", g.KeepFrom(), m.offset()+1)
	})
}

func TestEmbeddedLogWaitsOneStreamForAFailingCopier(t *testing.T) {
	for limit, patience := range map[int64]int64{guardStream: guardStream, stream: 64 << 20} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withStream(limit))
			g.copyAll()
			w.send(alice)
			w.setFault(storetest.Only("AddCopies", storetest.Unavailable))
			w.growTo(w.mark().Copied, patience)
			w.wantError(g.run(copyJob), storetest.ErrFault)
			g.wantGuard("for one stream", true)
			w.grow(1)
			g.wantGuard("beyond that", false)
			w.setFault(nil)
			g.do(copyJob)
			g.wantGuard("after the next round", true)
		})
	}
}

func TestRoundWithoutCopiesDoesNotRenewTheGuardUnlessItMovesTheMark(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withStream(guardStream))
		w.send(broadcast)
		w.consume(alice, w.sendMany(2, only(alice))[0].position)
		g.copyAll()
		w.setFault(storetest.Only("ReplaceCopyMark", storetest.Unavailable))
		w.grow(guardStream + 1)
		w.wantError(g.run(copyJob), storetest.ErrFault)
		g.wantGuard("for a mark that does not move", false)
		w.setFault(nil)
		g.do(copyJob)
		g.wantGuard("after the mark has moved", true)
	})
}

// slowRound runs a round in which the stream grows by some bytes during each page. The log removes all that its
// size limit and the guard allow.
func (g *gateway) slowRound(growth int64) {
	w := g.w
	w.setFault(storetest.Only("AddCopies", func(_ string, run func() error) error {
		w.grow(growth)
		w.log.Trim(0, min(g.KeepFrom(), streams.Position(g.Log.Tail()).Offset()))
		return run()
	}))
	defer w.setFault(nil)
	g.do(copyJob)
}

func (w *world) sendPages(count int) (all []message) {
	for range count {
		all = append(all, w.sendMany(500, only(alice))...)
	}
	w.writeBarrier(0)
	return all
}

func TestEmbeddedLogWaitsForASlowCopier(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withStream(guardStream))
		all := w.sendPages(6)
		w.grow(guardStream / 2)
		g.slowRound(guardStream * 4 / 10)
		w.wantCopies(alice, all...)
		w.wantLosses()
	})
}

func TestEmbeddedLogHoldsAtMostTenStreamsForASlowCopier(t *testing.T) {
	for _, lowered := range []bool{false, true} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withStream(guardStream))
			g.copyAll()
			held := w.mark().Copied
			w.setFault(storetest.Only("ReplaceCopyMark", storetest.Unavailable))
			if lowered { // an operator has lowered the limit of a large log, and restarted the gateway
				w.grow(20 * guardStream)
				g = w.open(withStream(guardStream))
				w.flush()
				held.Grown = g.Index.Grown()
				w.wantError(g.run(copyJob), storetest.ErrFault)
			}
			for filled := int64(1); filled <= 10; filled++ {
				w.send(alice)
				w.growTo(held, filled*guardStream)
				w.wantError(g.run(copyJob), storetest.ErrFault) // it stores a page, but cannot move the mark
				g.wantGuard("for a copier that makes progress", true)
			}
			w.grow(1)
			g.wantGuard("beyond ten streams", false)
		})
	}
}
