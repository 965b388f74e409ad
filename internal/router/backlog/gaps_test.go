package backlog_test

import (
	"log/slog"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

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

// damagedEntries write an entry of which a part cannot be read.
var damagedEntries = map[string]func(w *world) int64{
	"broken framing": (*world).writeDamaged,
	"a malformed envelope": func(w *world) int64 {
		return w.writeRaw(streams.AppendEnvelope(streams.BeginEntry(nil), []byte{0xff}))
	},
	"a wrong checksum": func(w *world) int64 {
		entry := w.entryOf(envelope.Envelope{Topic: alice})
		entry[len(entry)-1]++
		return w.writeRaw(entry)
	},
}

// wantDamageReported checks that a consumer reads a damaged entry while the index is in memory, and gets a gap afterwards.
func (g *gateway) wantDamageReported(before, damaged, after int64) {
	g.w.t.Helper()
	g.wantRead(alice, before, damaged, after)
	g.w.want("the index is complete", g.Complete(), false)
	g.flush()
	g.wantListed(alice, before, after)
	gap := store.IndexGap{Reason: store.GapDamaged, First: damaged, Last: endOf(damaged), AtMS: time.Now().UnixMilli()}
	g.w.want("the gap of a stored page", g.page(alice, backlog.None).Gap, gap)
	g.w.want("the gap of a page in memory", g.page(alice, g.w.mark().Position).Gap, gap)
}

func TestDamagedEntryThatTheTailReadsIsAGap(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		before, damaged, after := w.send(alice), w.writeDamaged(), w.send(alice)
		g.read()
		g.wantDamageReported(before, damaged, after)
		g.wantLogged(slog.LevelError)
	})
}

func TestDamagedEntryThatTheIndexerReadsIsAGap(t *testing.T) {
	inCases(t, damagedEntries, func(_ *testing.T, w *world, writeDamaged func(*world) int64) {
		w.start()
		before, damaged, after := w.send(alice), writeDamaged(w), w.send(alice)
		w.start().wantDamageReported(before, damaged, after)
	})
}

func TestGapCoversAllDamageOfABatch(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		first, last := w.writeDamaged(), w.writeDamaged()
		g.flush()
		gap := w.mark().Gap
		w.want("the gap", []int64{gap.First, gap.Last}, []int64{first, endOf(last)})
	})
}

// A consumer between the two gaps must still be notified.
func TestGapNeverEndsLowerThanBefore(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.writeDamaged()
		g.read()
		w.send(alice)
		kept := w.send(alice)
		w.trimBefore(kept)
		g.Reopened(false)
		g.flush()
		gap := w.mark().Gap
		w.want("the gap", []any{gap.Reason, gap.Last}, []any{store.GapRetention, kept - 1})
	})
}

func TestPageHasTheGapThatAnotherGatewayHasFound(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, b := w.start(), w.start()
		a.flush()
		b.flush()
		damaged := w.writeDamaged()
		a.flush()
		w.want("the gap's start", b.page(alice, backlog.None).Gap.First, damaged)
		b.flush()
		b.wantRewound()
	})
}

func TestEntriesThatTheTailMissedAreLeftToTheLog(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		read := w.send(alice)
		g.read()
		w.send(alice)
		kept := w.send(alice)
		w.trimBefore(kept)
		g.Reopened(false)
		g.read()
		w.want("the index is complete", g.Complete(), false)
		damaged := w.writeDamaged()
		g.read()
		want := []store.Range{{First: endOf(read) + 1, Last: kept - 1}, {First: damaged, Last: endOf(damaged)}}
		w.want("the unindexed parts", g.page(alice, backlog.None).Unindexed, want)

		// Without the log, the indexer cannot tell removed entries from unused offsets.
		before := w.mark()
		w.failLog("OpenConsumer")
		w.wantError(g.Flush(t.Context()), errLog)
		w.want("the mark", w.mark(), before)
	})
}

func TestReconnectThatMissesNothingKeepsTheIndexComplete(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.send(bob)
		previous := w.send(bob)
		g.read()
		g.Reopened(false)
		sent := w.send(alice)
		w.want("the next position", sent, endOf(previous)+1)
		w.failLog("OpenConsumer")
		g.inMemoryAndStored(func() {
			g.wantListed(alice, sent)
			w.want("the index is complete", g.Complete(), true)
		})
	})
}

// Retention has overtaken the indexer, and also the first entries that the tail has in memory.
func TestRebuildStopsWhereTheMemoryBegins(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.start().flush()
		w.send(alice)
		g := w.start()
		removed, kept := w.send(alice), w.send(alice)
		g.read()
		w.trimBefore(kept)
		g.flush()
		w.wantStored(alice, removed, kept)
		w.want("the gap's reason", w.mark().Gap.Reason, store.GapRetention)
	})
}

func TestGapConcernsAnAddressThatHadAMessageBefore(t *testing.T) {
	for name, c := range map[string]struct {
		reason   store.GapReason
		messages []backlog.Message
		want     bool
	}{
		"at the same time": {store.GapDamaged, []backlog.Message{{TimeMS: 10}, {TimeMS: 11}}, true},
		"later":            {store.GapDamaged, []backlog.Message{{TimeMS: 11}}, false},
		"without messages": {store.GapDamaged, nil, false},
		"after a reset":    {store.GapRecreated, []backlog.Message{{TimeMS: 9}}, false},
	} {
		page := backlog.Page{Messages: c.messages, Gap: store.IndexGap{Reason: c.reason, AtMS: 10}}
		if got := page.PrecedesGap(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
