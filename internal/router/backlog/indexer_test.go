package backlog_test

import (
	"log/slog"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

// A connected consumer commits within the delay, so its messages cost no segment (delivery rule C3).
func TestUnconsumedMessagesAreStoredAfterADelay(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.run()
		first, consumed, last := w.send(alice), w.send(bob), w.send(alice)
		g.read()
		pass(3 * time.Second)
		g.wantListed(alice, first, last)
		w.wantStored(alice)
		if lag, unstored := g.Lag(), g.AppendUnstored(nil); lag < 3 || !slices.Contains(unstored, alice) {
			t.Errorf("before the delay has passed: lag %d, unstored %q", lag, unstored)
		}
		g.consume(bob, consumed)

		pass(time.Second)
		g.wantListed(alice, first, last)
		w.wantStored(alice, first, last)
		w.wantStored(bob)
		if mark := w.mark(); mark.Position != endOf(last) || g.segments.Load() != 1 {
			t.Errorf("mark %+v after %d segments", mark, g.segments.Load())
		}
		if lag, unstored := g.Lag(), g.AppendUnstored(nil); lag != 0 || len(unstored) > 0 || !g.Complete() {
			t.Errorf("afterwards: lag %d, unstored %q, complete %v", lag, unstored, g.Complete())
		}
		if g.wantLogged(); g.rolledBack > 0 || len(g.recovered) > 0 {
			t.Errorf("%d rollbacks, recovered %q", g.rolledBack, g.recovered)
		}
	})
}

// Delivery rule C3.
func TestFailedTransactionsLoseAndRepeatNoMessage(t *testing.T) {
	for name, commit := range map[string]bool{"rolled back": false, "reply lost": true} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				g.run()
				w.store.SetFault(storetest.Only("AdvanceIndex", storetest.FailNext(3, commit)))
				var sent []int64
				for range 10 {
					sent = append(sent, w.send(alice))
					g.read()
					pass(2 * time.Second)
					g.wantListed(alice, sent...)
				}
				pass(4 * time.Second)
				w.wantStored(alice, sent...)
				if n := g.failures.Load(); n != 3 {
					t.Errorf("%d failures were counted, want 3", n)
				}
				if !commit {
					g.wantLogged(slog.LevelWarn, slog.LevelInfo)
				}
			})
		})
	}
}

// The gateways cut their batches at different entries (delivery rule C3).
func TestGatewaysTakeOverFromEachOther(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.start(), w.start()
		stop := a.run()
		pass(time.Second)
		b.run()
		var sent []int64
		traffic := func() {
			for range 20 {
				sent = append(sent, w.send(alice))
				a.read()
				b.read()
				pass(700 * time.Millisecond)
				b.wantRead(alice, sent...)
			}
		}
		traffic()
		if a.segments.Load() == 0 || b.segments.Load() > 0 {
			t.Errorf("the gateways stored %d and %d segments, want only the first to store", a.segments.Load(), b.segments.Load())
		}
		stop()
		traffic()
		pass(4 * time.Second)
		w.wantStored(alice, sent...)
	})
}

func TestIndexerThatLosesTheRaceStoresTheRest(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.start(), w.start()
		first := w.send(alice)
		a.read()
		second := w.send(alice)
		w.beforeStoreCall("AdvanceIndex", func() { w.must(a.Flush(t.Context())) })
		b.flush()
		w.wantStored(alice, first, second)
	})
}

// Delivery rule C6.
func TestSegmentIsDeletedWhenAllItsMessagesAreDone(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		first, second := w.send(alice), w.send(alice)
		g.flush()
		third := w.send(alice)
		g.flush()
		g.consume(alice, first)
		w.wantStored(alice, first, second, third)
		g.wantListed(alice, second, third)
		g.consume(alice, second)
		w.wantStored(alice, third)
	})
}

func TestBatchThatAnotherGatewayStoredInPartIsCut(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.start(), w.start()
		other, first := w.send(bob), w.send(alice)
		a.flush()
		g := w.start()
		second := w.sendAtEnd(alice)
		a.flush()
		third := w.send(alice)
		g.flush() // its segment for alice begins exactly at the mark
		w.wantStored(alice, first, second, third)
		last := w.sendAtEnd(bob)
		a.flush()
		fourth := w.send(alice)
		b.flush() // its segment for bob ends exactly at the mark
		w.wantStored(alice, first, second, third, fourth)
		w.wantStored(bob, other, last)
		w.want("the segments that the last gateway stored", b.segments.Load(), uint64(1))

		b.consume(alice, third)
		b.consume(bob, last)
		counts, err := w.store.CountBacklogs(t.Context())
		w.must(err)
		w.want("the backlogs by workspace", counts, map[string]int64{"w": 1})
	})
}

func TestMessageThatArrivesWhileItsBatchIsStoredIsListedOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.Reopened(false) // with unused offsets, the indexer asks the log before it stores the batch
		sent := []int64{w.send(alice)}
		arrive := func() {
			sent = append(sent, w.send(alice))
			g.read()
		}
		w.beforeLogCall("OpenConsumer", arrive)
		w.beforeStoreCall("AdvanceIndex", arrive)
		g.flush()
		w.wantStored(alice, sent[0])
		g.flush()
		w.want("the sent messages", len(sent), 3)
		w.wantStored(alice, sent...)
	})
}

func TestStandbyGatewayStoresOnlyWhatTheOtherLeavesForLong(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		slow, standby := w.start(), w.start()
		var sent []int64
		for range 8 {
			sent = append(sent, w.send(alice))
		}
		standby.read()
		standby.run()
		pass(time.Second)
		for i := range 4 {
			slow.flushUpTo(sent[i])
			w.wantStored(alice, sent[:i+1]...)
			pass(2 * time.Second)
		}
		w.wantStored(alice, sent...)
	})
}

func TestOneOfTwoStandbyGatewaysTakesOver(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		slow, first, second := w.start(), w.start(), w.start()
		var sent []int64
		sendFor := func(d time.Duration) {
			const pause = 500 * time.Millisecond
			for range d / pause {
				sent = append(sent, w.send(alice))
				first.read()
				second.read()
				pass(pause)
			}
		}
		first.run()
		sendFor(time.Second)
		second.run() // its ticks lie between those of the first
		for i := range 4 {
			slow.flushUpTo(sent[i])
			sendFor(2 * time.Second)
		}
		sendFor(20 * time.Second)

		var writes atomic.Int64
		w.store.SetFault(func(method string, run func() error) error {
			if method == "AdvanceIndex" {
				writes.Add(1)
			}
			return run()
		})
		sendFor(time.Minute)
		w.want("the writes in 30 ticks", writes.Load(), int64(30))
		pass(10 * time.Second)
		w.wantStored(alice, sent...)
	})
}

func TestIndexerPausesAfterAFailure(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.store.SetFault(storetest.Unavailable)
		g.run()
		g.Rewind(backlog.None, false) // wakes the indexer
		pass(249 * time.Millisecond)
		w.want("the failures during the pause", g.failures.Load(), uint64(1))
		pass(time.Millisecond)
		w.want("the failures after the pause", g.failures.Load(), uint64(2))
	})
}

func TestStoppedIndexerReportsNoFailure(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.beforeStoreCall("IndexMark", g.run())
		pass(time.Minute)
		w.want("the failures", g.failures.Load(), uint64(0))
	})
}

func TestLagCountsTheOffsetsAboveTheMark(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.unverified()
		w.send(alice)
		g.read()
		w.want("the lag before the first verification", g.Lag(), uint64(0))
		g.flush()
		mark, last := w.mark().Position, w.send(alice)
		g.read()
		w.want("the lag", g.Lag(), streams.Position(last).Offset()-streams.Position(mark).Offset())
		g.Rewind(backlog.None, true)
		w.want("the lag of a tail below the mark", g.Lag(), uint64(0))
	})
}
