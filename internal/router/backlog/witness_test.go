package backlog_test

import (
	"math"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

// The mark's entry has survived, so only the witness shows the loss (delivery rule C11).
func TestLostWitnessVoidsThePositionsAboveTheMark(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		kept := w.send(alice)
		g.flush()
		lost := w.send(alice)
		g.consume(alice, lost)
		witness := g.ref().Witness
		w.loseFrom(lost)
		sent := w.outgrow(alice)

		g = w.start()
		g.flush()
		w.wantReset(2, endOf(kept))
		g.wantListed(alice, sent...)
		for witness, want := range map[store.Witness]bool{witness: false, g.ref().Witness: true} {
			if has, err := g.Has(t.Context(), witness); has != want || err != nil {
				t.Errorf("Has(%+v) = %v, %v", witness, has, err)
			}
		}
	})
}

// witnessAt returns the witness of the entry that holds a position.
func (w *world) witnessAt(position int64) store.Witness {
	entries := w.log.Entries(0)
	i := slices.IndexFunc(entries, func(e streams.Entry) bool { return e.Offset == streams.Position(position).Offset() })
	return store.Witness{Position: endOf(position), Checksum: entries[i].Checksum()}
}

func forged(witness store.Witness) store.Witness {
	witness.Checksum++
	return witness
}

func (g *gateway) wantHas(what string, witness store.Witness, want bool) {
	g.w.t.Helper()
	has, err := g.Has(g.w.t.Context(), witness)
	g.w.must(err)
	g.w.want(what, has, want)
}

func (g *gateway) wantHasFails(witness store.Witness, want error) {
	g.w.t.Helper()
	has, err := g.Has(g.w.t.Context(), witness)
	g.w.wantError(err, want)
	g.w.want("the log has the entry despite the error", has, false)
}

func TestLogHasOnlyTheWitnessOfItsOwnEntry(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		old, atMark := w.send(alice), w.send(alice)
		g.flush()
		inMemory := w.send(alice)
		g.read()
		unread := w.send(alice)
		for name, position := range map[string]int64{"an old entry": old, "the mark's entry": atMark, "one in memory": inMemory, "an unread one": unread} {
			g.wantHas(name, w.witnessAt(position), true)
			g.wantHas("another in the place of "+name, forged(w.witnessAt(position)), false)
		}
		g.wantHas("an entry beyond the end", store.Witness{Position: 1 << 30}, false)
		g.wantHas("an entry at an unused offset", store.Witness{Position: old - 1, Checksum: w.witnessAt(old).Checksum}, false)

		w.failLog("OpenConsumer", "Pick", "First", "End")
		g.wantHas("the mark's entry, without the log", w.witnessAt(atMark), true)
		g.wantHas("one in memory, without the log", w.witnessAt(inMemory), true)
		g.wantHas("the tail's entry, without the log", g.ref().Witness, true)
		g.wantHas("an entry without a checksum", store.Witness{Position: endOf(old)}, true)
		g.wantHasFails(w.witnessAt(old), errLog)
		g.wantHasFails(w.witnessAt(w.send(alice)), errLog)
	})
}

func TestFailedReadIsNoProofOfALoss(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.send(alice)
		old := w.witnessAt(w.send(alice))
		g := w.start()
		w.failLog("OpenConsumer")
		g.wantHas("an entry that only a pick can read", old, true)
		g.wantHas("another in its place", forged(old), false)
		w.failLog("OpenConsumer", "Pick")
		g.wantHasFails(old, errLog)
		g.wantHasFails(store.Witness{Position: old.Position, Checksum: streams.Entry{}.Checksum()}, errLog)

		w.onLog = func(call string) error {
			if call == "Pick" {
				w.failLog() // the log recovers right after this call
			}
			return errLog
		}
		g.wantHasFails(old, errLog)
	})
}

func TestEntryThatRetentionRemovedCountsAsPresent(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.send(alice)
		w.send(alice)
		removed, kept := w.witnessAt(w.send(alice)), w.send(alice)
		w.want("the first kept position", kept, removed.Position+1)
		g := w.start()
		w.trimBefore(kept)
		g.wantHas("the last removed entry", removed, true)

		w.beforeLogCall("OpenConsumer", func() { w.failLog("OpenConsumer") }) // fails the search for the log's start
		g.wantHasFails(removed, errLog)
	})
}

func TestSilentLogIsNotTakenForAnEmptiedOne(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		removed := w.witnessAt(w.send(alice))
		g := w.start()
		w.trimBefore(removed.Position + 1)
		w.silent = true
		g.wantHasFails(removed, streams.ErrNoEntry)

		w.trimBefore(math.MaxInt64)
		g.wantHas("an entry of the emptied log", removed, true)
		for _, call := range []string{"First", "OpenConsumer"} {
			w.failLog(call)
			g.wantHasFails(removed, streams.ErrNoEntry)
		}
	})
}

// The log's first entry shows what retention has removed, and a new log has none yet.
func TestNewEmptyLogIsNotTakenForAnEmptiedOne(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		lost := w.witnessAt(w.send(alice))
		g := w.start()
		w.log.Lose(0, 0)
		g.wantHasFails(lost, streams.ErrNoEntry)
	})
}

func TestMarkOfALostLogVouchesForNoEntry(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		lost := w.send(alice)
		g.flush()
		witness := w.witnessAt(lost)
		w.loseFrom(lost)
		w.outgrow(alice)
		g.Rewind(lost-1, true)
		g.Append(w.log.Entries(0)[5], &backlog.Contents{}) // the new entry at the mark's position is not in memory
		g.wantHas("the lost entry", witness, false)
	})
}

func TestWitnessAboveTheMarkOutlivesAnAudit(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.flush()
		lost := w.send(alice)
		g.consume(alice, lost)
		w.start()
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		g = w.start()
		g.flush()
		g.wantListed(alice, sent...)
	})
}

// The mark has risen since, but matches the log only because another gateway indexed the new entries.
func TestResetKeepsOnlyWhatTheLostWitnessHadVerified(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.flush()
		consumed := w.send(alice)
		g.read()
		ref := g.ref()
		g.flush()
		ref.Reader, ref.Checksum = backlog.NewReader(), ref.Checksum+1
		w.commitIn(ref, alice, consumed)
		g.flush()
		w.wantReset(2, ref.Base)
		g.wantListed(alice, consumed)
	})
}

// A blocked route vouches only for its own position, which may be far behind. A reset to there would delete the copies
// of all unread messages that the log no longer has.
func TestResetKeepsWhatRetentionHasRemoved(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		blockedAt := w.send(alice)
		w.send(alice)
		kept := w.send(alice)
		g.flush()
		w.trimBefore(kept)
		lost := w.send(alice)
		g.read()
		ref := g.ref()
		ref.Reader, ref.Base = backlog.NewReader(), blockedAt
		w.commitIn(ref, "route", blockedAt)
		w.loseFrom(lost)
		w.start()
		w.wantReset(2, kept-1)
	})
}

// The broker has also removed entries that the index had not reached. No copy has come from those.
func TestResetKeepsNothingAboveTheMark(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.send(alice)
		g.flush()
		mark := w.mark().Position
		w.send(alice)
		kept, lost := w.send(alice), w.send(alice)
		g.read()
		g.consume(alice, lost)
		w.trimBefore(kept)
		w.loseFrom(lost)
		w.start()
		w.wantReset(2, mark)
	})
}

func TestFailedCallVerifiesNothing(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.consume(alice, w.send(alice))
		g = w.unverified()
		for _, method := range []string{"IndexMark", "Witnesses"} {
			for _, withRows := range []bool{false, true} {
				w.store.SetFault(storetest.Only(method, storetest.FailNext(1, withRows)))
				w.wantError(g.verify(), storetest.ErrFault)
			}
		}
		w.failLog("OpenConsumer", "Pick")
		w.wantError(g.verify(), errLog)
		w.failLog()
		w.failOnce("TrimWitnesses")
		w.must(g.verify())
		w.want("the generation", w.mark().Generation, int64(1))
	})
}

func TestGatewayTrustsItsOwnWitnessWithoutTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.consume(alice, w.send(alice))
		w.send(alice)
		w.failLog("OpenConsumer", "Pick")
		g.flush()
		g.flush()
	})
}
