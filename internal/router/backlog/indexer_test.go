package backlog_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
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
		w.store.SetFault(storetest.Only("AdvanceIndex", func(_ string, run func() error) error {
			w.store.SetFault(nil)
			w.must(a.Flush(t.Context()))
			return run()
		}))
		b.flush()
		w.wantStored(alice, first, second)
	})
}

// Delivery rules C3 and C5.
func TestRestoredStoreIsRebuiltFromTheLog(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		kept := w.send(alice)
		g.flush()
		restore := w.store.Backup()
		lost, again := w.write(envelope.Envelope{Topic: alice, MessageID: "id"}), w.write(envelope.Envelope{Topic: alice, MessageID: "id"})
		g.flush()
		restore()
		g.wantRead(alice, kept, lost, again)

		g.run()
		g.wantListed(alice, kept, lost, again)
		if page := g.page(alice, backlog.None); !page.Plan(keepAll).Duplicate(again) || page.Gap != (store.IndexGap{}) {
			t.Errorf("the page is %+v", page)
		}
		if g.rolledBack != 1 || !slices.Equal(g.recovered, []string{alice}) || len(g.rewound) > 0 {
			t.Errorf("%d rollbacks, recovered %q, rewound %v", g.rolledBack, g.recovered, g.rewound)
		}
	})
}

// Delivery rules C3 and C5.
func TestNewIndexCoversTheOlderLog(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		removed, old := w.send(alice), w.send(alice)
		w.log.Trim(0, streams.Position(removed).Offset()+1)
		g := w.start()
		recent := w.send(alice)
		g.read()
		g.wantRead(alice, old, recent)
		if g.Complete() {
			t.Error("the index is complete before it has read the log")
		}
		g.flush()
		g.wantListed(alice, old, recent)
		if mark := w.mark(); mark.Origin < old || mark.Origin >= recent || mark.Gap != (store.IndexGap{}) || !g.Complete() {
			t.Errorf("mark %+v, complete %v", mark, g.Complete())
		}
	})
}

func TestRebuildFailsWhileTheLogIsUnavailable(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.start().flush()
		sent, before := w.send(alice), w.mark()
		g := w.unverified()
		for _, fault := range []func(bool){w.log.Refuse, w.log.Stall} {
			fault(true)
			if err := g.Flush(t.Context()); err == nil || w.mark() != before {
				t.Errorf("error %v, mark %+v", err, w.mark())
			}
			fault(false)
		}
		g.flush()
		w.wantStored(alice, sent)
	})
}

// flood writes a message each to 1,100 long addresses, which takes more than 8 MiB to index.
func flood(g *gateway) (addresses []string, positions []int64) {
	for range 11 {
		var list []envelope.Envelope
		for range 100 {
			addresses = append(addresses, fmt.Sprint("ag::w::i::", len(addresses), strings.Repeat("x", 8000)))
			list = append(list, envelope.Envelope{Topic: addresses[len(addresses)-1]})
		}
		first := g.w.write(list...)
		for i := range list {
			positions = append(positions, first+int64(i))
		}
		g.read()
		pass(0)
	}
	return addresses, positions
}

// Delivery rules C3 and C5.
func TestMemoryIsBoundedWhileTheStoreIsUnavailable(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		w.store.SetFault(storetest.Unavailable)
		addresses, positions := flood(g)
		last := len(addresses) - 1
		if n := len(g.AppendUnstored(nil)); n*8000 > 8<<20 || g.Complete() {
			t.Errorf("%d addresses are in memory, complete %v", n, g.Complete())
		}
		if _, err := g.Lookup(t.Context(), addresses[0], backlog.None); !errors.Is(err, storetest.ErrFault) {
			t.Errorf("a lookup below the part in memory: %v", err)
		}
		if page := g.page(addresses[last], positions[last]-1); !page.Lists(positions[last]) {
			t.Errorf("a lookup within the part in memory: %+v", page)
		}
		w.store.SetFault(nil)
		g.wantRead(addresses[0], positions[0])
		g.flush()
		for i, address := range addresses {
			g.wantListed(address, positions[i])
		}
	})
}

func TestBurstIsStoredBeforeItFillsTheMemory(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.run()
		addresses, positions := flood(g)
		w.wantStored(addresses[0], positions[0])
		if len(g.recovered) > 0 {
			t.Errorf("the indexer read %d addresses from the log", len(g.recovered))
		}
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

// Delivery rule C6.
func TestRetentionBeforeTheIndexerIsAGap(t *testing.T) {
	for name, resume := range map[string]func(*gateway) *gateway{
		"after a restart": func(g *gateway) *gateway { return g.w.start() },
		"after an outage of the tail": func(g *gateway) *gateway {
			g.Reopened(false)
			return g
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				g.flush()
				indexed := w.mark().Position
				w.send(alice)
				kept := w.send(alice)
				w.log.Trim(0, streams.Position(kept).Offset())
				g = resume(g)
				g.flush()
				time.Sleep(time.Second)
				w.send(bob)
				g.flush()

				g.wantListed(alice, kept)
				page, newcomer := g.page(alice, backlog.None), g.page(bob, backlog.None)
				if gap := page.Gap; gap.Reason != store.GapRetention || gap.First != indexed+1 || gap.Last != kept-1 {
					t.Errorf("the gap is %+v, want retention from %d to %d", gap, indexed+1, kept-1)
				}
				if !page.PrecedesGap() || newcomer.PrecedesGap() {
					t.Errorf("the gap concerns the old address: %v, and the new one: %v", page.PrecedesGap(), newcomer.PrecedesGap())
				}
			})
		})
	}
}

// A broker may leave offsets unused.
func TestUnusedOffsetsAreNoGap(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		var sent []int64
		for range 3 {
			sent = append(sent, w.send(alice))
			g.Reopened(false)
			g.flush()
		}
		if sent[2] == endOf(sent[1])+1 && sent[1] == endOf(sent[0])+1 {
			t.Fatal("the log has used every offset")
		}
		if g.wantListed(alice, sent...); w.mark().Gap != (store.IndexGap{}) {
			t.Errorf("the gap is %+v", w.mark().Gap)
		}
	})
}

func TestDamagedEntryIsAGap(t *testing.T) {
	for name, fromLog := range map[string]bool{"read by the tail": false, "read by the indexer": true} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				before, damaged, after := w.send(alice), w.writeRaw([]byte{0xff}), w.send(alice)
				if g.read(); fromLog {
					g = w.start()
				}
				if g.wantRead(alice, before, damaged, after); g.Complete() {
					t.Error("the index is complete")
				}
				g.flush()
				g.wantListed(alice, before, after)
				if gap := g.page(alice, backlog.None).Gap; gap.Reason != store.GapDamaged || gap.First != damaged || gap.Last != endOf(damaged) {
					t.Errorf("the gap is %+v, want damage at %d", gap, damaged)
				}
			})
		})
	}
}

// With a short retention, even the barrier of a start can expire before the index is verified.
func TestAnEmptiedLogIsVerified(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		first := w.start()
		w.send(alice)
		first.flush()
		generation := w.mark().Generation
		g := w.unverified()
		last := w.writeBarrier()
		g.read()
		w.log.Trim(0, streams.Position(last).Offset()+1)
		if mark, err := g.Verify(t.Context()); err != nil || mark.Generation != generation {
			t.Errorf("got %+v, %v; want generation %d", mark, err, generation)
		}
	})
}
