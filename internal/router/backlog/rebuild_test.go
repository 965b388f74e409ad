package backlog_test

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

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
		g.wantLogged(slog.LevelWarn, slog.LevelInfo)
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
		for range 2 { // the verification fails in the first round, and the rebuild in the second
			for _, fault := range []func(bool){w.log.Refuse, w.log.Stall} {
				fault(true)
				if err := g.Flush(t.Context()); err == nil || w.mark() != before {
					t.Errorf("error %v, mark %+v", err, w.mark())
				}
				fault(false)
			}
			w.must(g.verify())
		}
		g.flush()
		w.wantStored(alice, sent)
	})
}

func TestEmptiedStoreIsRebuiltFromTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		restore := w.store.Backup()
		g := w.start()
		sent := w.send(alice)
		g.flush()
		restore()
		g.flush()
		w.wantStored(alice, sent)
		w.want("the reported rollbacks", g.rolledBack, 1)
	})
}

func TestEntriesThatTheTailSkipsAreReadFromTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		first := w.send(alice)
		g.read()
		skipped, last := w.send(alice), w.send(alice)
		g.Reopened(true)
		g.next = streams.Position(last).Offset()
		g.flush()
		g.wantListed(alice, first, skipped, last)
	})
}

func TestRebuildReportsEachAddressOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		for range 3 {
			w.write(slices.Repeat([]envelope.Envelope{{Topic: bob}, {Topic: alice}}, 400)...)
		}
		g := w.start()
		g.flush()
		w.want("the recovered addresses", g.recovered, []string{alice, bob})
	})
}

func TestRebuildEndsAtTheLastEntryOfAQuietLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		restore := w.store.Backup()
		sent := w.send(alice)
		g.flush()
		want := w.mark()
		restore()
		g.flush()
		w.wantStored(alice, sent)
		w.want("the mark", w.mark(), want)
	})
}

// The gateway has the later messages in memory, but must not store them before the earlier ones.
func TestStandbyGatewayLeavesARebuildToTheOther(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		slow := w.start()
		var sent []int64
		for range 8 {
			sent = append(sent, w.send(alice))
		}
		standby := w.start()
		slow.flushUpTo(sent[0])
		standby.run()
		pass(time.Second)
		for i := 1; i < 7; i++ {
			slow.flushUpTo(sent[i])
			pass(2 * time.Second)
			w.wantStored(alice, sent[:i+1]...)
		}
		pass(2 * time.Second)
		w.wantStored(alice, sent...)
	})
}

func TestFlushRebuildsWhatAnotherGatewayHasBegun(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		slow := w.start()
		first, second := w.send(alice), w.send(alice)
		g := w.start()
		slow.flushUpTo(first)
		g.flush()
		w.wantStored(alice, first, second)
	})
}

func TestNewGatewayRebuildsAtOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.start().flush()
		sent := w.send(alice)
		w.unverified().run()
		w.wantStored(alice, sent)
	})
}

func TestVerifyDoesNotWaitForARebuild(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.start()
		w.send(alice)
		g, began := w.unverified(), time.Now()
		w.store.SetFault(func(method string, run func() error) error {
			time.Sleep(map[string]time.Duration{"IndexMark": time.Second, "AdvanceIndex": time.Minute}[method])
			return run()
		})
		g.run()
		impatient, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		_, err := g.Verify(impatient)
		w.wantError(err, context.DeadlineExceeded)
		w.wantError(g.Flush(impatient), context.DeadlineExceeded)
		w.must(g.verify())
		w.want("Verify has returned before the rebuild's end", time.Since(began) < 2*time.Second, true)
		w.store.SetFault(nil)
		pass(time.Minute)
	})
}

func TestIndexIsNotCreatedWithoutTheStartOfTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.send(alice)
		g := w.unverified()
		w.failLog("OpenConsumer")
		w.wantError(g.verify(), errLog)
		w.want("the mark", w.mark(), store.IndexMark{})
	})
}
