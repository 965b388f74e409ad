package deadletter_test

import (
	"context"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

func replayed(position uint64) *message {
	m := tombstone(position, position)
	m.Metadata["aether-purge-why"] = "replayed"
	return m
}

func TestImportKeepsPositionsAndTombstones(t *testing.T) {
	eachCase(t, map[string]bool{"in one import": false, "in two": true}, func(w *world, g *gateway, inTwo bool) {
		at := w.add("kept", "purged", "replayed", "kept too")
		if inTwo {
			g.listed()
		}
		w.write(replayed(at[2]), tombstone(at[1], at[2]))
		w.finalize()
		w.want("the positions", g.positions(), []uint64{at[0], at[3]})
		r, err := g.Get(w.t.Context(), at[0])
		w.must(err)
		w.want("the failure", r.Failure, deadletter.Failure{Reason: "rejected", Original: 7, Attempts: 3, LastError: "no", FailedBy: bob})
		_, err = g.Get(w.t.Context(), at[1])
		w.wantError(err, deadletter.ErrNotFound)
		_, err = g.Get(w.t.Context(), at[2])
		w.wantError(err, deadletter.ErrReplayed)
		w.want("the rows with content", w.contents(), []string{"kept", "kept too"})
	})
}

// A client chooses the metadata of its message, so only a marker can be a tombstone.
func TestDeadLetterCannotPoseAsATombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("first")
		g.store(plain("second", func(m *message) { m.Metadata = tombstone(0, math.MaxUint64).GetMetadata() }))
		w.want("the dead letters", g.listed(), []string{"first", "second"})
	})
}

// A tombstone can outlive the positions that it names, if the log loses its end before it stores the tombstone.
func TestTombstoneHidesOnlyEarlierRecords(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(tombstone(0, math.MaxUint64), letter("a"), letter("b"))
		at := w.add("hidden")
		end := w.write(tombstone(at[0], 1<<40), letter("c"))
		lacksStart, lacksEnd := tombstone(0, end[1]), tombstone(0, end[1])
		delete(lacksStart.Metadata, "aether-purge-from")
		lacksEnd.Metadata["aether-purge-to"] = "99999999999999999999"
		w.write(tombstone(1<<41, 1<<42), lacksStart, lacksEnd, letter("d"))
		w.want("the dead letters", g.listed(), []string{"a", "b", "c", "d"})
	})
}

func TestDeletedRowIsNotImportedAgain(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("deleted", "kept")
		g.listed()
		w.must(w.store.ForgetDeadLetters(w.t.Context(), at[:1]))
		w.want("the dead letters", w.start().listed(), []string{"kept"})
	})
}

func TestTableKeepsWhatRetentionRemovesFromTheStream(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("a")
		g.listed()
		at = append(at, w.add("b")...)
		barrier := uint64(streams.At(w.log.Entries(stream)[1].Offset, 0))
		w.trim(barrier)
		w.want("the positions", g.positions(), at)
		w.want("the losses", w.losses(), map[string]int64{})
		w.want("the start of the stream", w.mark().First, barrier)
	})
}

func TestStreamThatBeginsRightAfterTheMarkKeepsItsPositions(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("a", "b")
		g.listed()
		at = append(at, w.add("c")...)
		entries := w.log.Entries(stream)
		w.want("the offset of c, after the barrier record", entries[3].Offset, entries[2].Offset+1)
		w.trim(at[2])
		w.want("the positions", g.positions(), at)
		w.want("the losses", w.losses(), map[string]int64{})
	})
}

func TestUnreadPartOfTheStreamIsALossUnlessItHasExpired(t *testing.T) {
	type removal struct {
		maxAge, after time.Duration
		lost          int64
	}
	eachCase(t, map[string]removal{
		"by size": {maxAge, maxAge - time.Second, 1}, "without an age limit": {0, maxAge, 1}, "by age": {maxAge, maxAge, 0},
	}, func(w *world, _ *gateway, c removal) {
		g := w.start(func(o *deadletter.Options) { o.MaxAge = c.maxAge })
		w.trim(w.add("before the first import", "a")[1])
		g.listed()
		w.trim(w.add("lost", "b")[1])
		pass(c.after)
		w.want("the dead letters", g.listed(), []string{"a", "b"})
		w.want("the shift of the positions", w.mark().Shift, 0)
		w.want("the losses", w.losses()[""], c.lost)
		w.want("the lines in the log", w.loggedLosses(), c.lost)
	})
}

func TestStreamThatLosesItsEndLosesNoImportedDeadLetter(t *testing.T) {
	// The stream has the entries of a, b, a tombstone, c and a barrier record.
	type loss struct {
		keep, added int
		want        []string
	}
	eachCase(t, map[string]loss{
		"recreated and shorter": {0, 1, []string{"a", "c", "0"}},
		"recreated and longer":  {0, 6, []string{"a", "c", "0", "1", "2", "3", "4", "5"}},
		"without c":             {3, 2, []string{"c", "a", "0", "1"}},
		"without its barrier":   {4, 0, []string{"a", "c"}},
	}, func(w *world, g *gateway, c loss) {
		at := w.add("a", "b")
		w.write(tombstone(at[1], at[1]))
		w.add("c")
		g.listed()
		w.log.Lose(stream, c.keep)
		g = w.start()
		w.add(numbers(c.added)...)
		w.want("the dead letters", g.listed(), c.want)

		// Tombstones still reach the right dead letters, in both directions.
		more := w.add("x", "y", "z")
		w.write(tombstone(more[0], more[0]))
		positions := g.positions()
		g.replay(positions[len(positions)-2])
		w.want("the dead letters after the tombstones", g.listed(), append(c.want, "z"))
		w.want("y is in the stream", slices.Contains(w.inStream(), "y"), false)
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), len(c.want)+1)
		w.want("those of the previous release", len(w.inStream()), 0)
	})
}

func TestPurgeOfALostDeadLetterSparesItsSuccessorInTheStream(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("lost")
		g.listed()
		w.log.Lose(stream, 0)
		w.add("new")
		g = w.start()
		w.want("the purged dead letters", g.purge(at[0], at[0]), 1)
		w.want("the dead letters", []any{g.listed(), w.inStream()}, "[[new] [new]]")
	})
}

func TestRestoredDatabaseImportsTheStreamAgain(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		restore := w.store.Backup()
		w.add("a")
		w.finalize()
		g.listed()
		restore()
		g.store(plain("b"))
		w.want("the dead letters", []any{g.listed(), w.inStream()}, "[[a b] [a b]]")
	})
}

func TestImportIsCompleteOnlyIfItBeganAfterTheFinalisation(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.store.SetFault(storetest.Only("ImportDeadLetters", func(_ string, run func() error) error {
			w.store.SetFault(nil)
			w.add("the last of the previous release")
			w.finalize()
			return run()
		}))
		w.want("the early count", g.count(), 0)
		w.want("the count", g.count(), 1)
		entries := w.entries()
		w.start().listed()
		w.want("the entries after the last import", w.entries(), entries)
	})
}

func TestOvertakenImportStoresEachDeadLetterOnce(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("a")
		w.store.SetFault(storetest.Only("ImportDeadLetters", func(_ string, run func() error) error {
			w.store.SetFault(nil)
			w.start().listed()
			w.add("b")
			return run()
		}))
		w.want("the dead letters", g.listed(), []string{"a", "b"})
	})
}

func TestOvertakenImportRemovesNothingWithAnEarlyTombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(tombstone(0, math.MaxUint64), letter("a"))
		w.store.SetFault(storetest.Only("RequireFinal", func(_ string, run func() error) error {
			w.store.SetFault(nil)
			w.start().listed()
			return run()
		}))
		w.want("the dead letters", g.listed(), []string{"a"})
	})
}

func TestCompleteImportNeverBeginsAgain(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.log.entryDelay = time.Second
		var callers sync.WaitGroup
		for range 2 {
			callers.Go(func() { g.count() })
			pass(time.Millisecond)
		}
		callers.Wait()
		w.want("the barrier records", w.entries(), 1)
	})
}

func TestLongImportStoresItsProgress(t *testing.T) {
	type part struct{ entries, letters, payload int }
	eachCase(t, map[string]part{"many dead letters": {2, 250, 0}, "many bytes": {2, 1, 2 << 20}}, func(w *world, g *gateway, c part) {
		for range 2*c.entries + 1 {
			var entry []*message
			for range c.letters {
				entry = append(entry, letter("m", sized(c.payload)))
			}
			w.write(entry...)
		}
		var stored []int
		w.store.SetFault(storetest.Only("ImportDeadLetters", func(_ string, run func() error) error {
			err := run()
			stored = append(stored, len(w.store.DeadLetterRows())/c.letters)
			return err
		}))
		g.count()
		w.want("the imported entries after each write", stored, []int{2, 4, 5})
	})
}

func TestStreamThatIsRecreatedDuringALongImportLosesNoDeadLetter(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		var entry []*message
		for _, id := range numbers(500) {
			entry = append(entry, letter(id))
		}
		w.write(entry...)
		w.store.SetFault(storetest.Only("ImportDeadLetters", func(_ string, run func() error) error {
			w.store.SetFault(storetest.FailNext(1, false)) // the import ends after its first write
			return run()
		}))
		w.wantError(g.Import(w.t.Context()), storetest.ErrFault)
		w.log.Lose(stream, 0)
		w.add("new")
		w.want("the count", w.start().count(), 501)
	})
}

func TestCallersThatWaitTogetherShareAnImport(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.log.entryDelay = time.Second
		var callers sync.WaitGroup
		for range 10 {
			callers.Go(func() { g.count() })
			pass(time.Millisecond)
		}
		_, err := g.Count(w.within(time.Millisecond))
		w.wantError(err, context.DeadlineExceeded)
		callers.Wait()
		w.want("the barrier records", w.entries(), 2)
	})
}

func TestGatewayImportsByItselfUntilTheImportIsComplete(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.runJobs()
		g.store(plain("own"))
		pass(time.Second)
		w.want("its own dead letter", w.contents(), []string{"own"})
		w.add("other")
		pass(10 * time.Second)
		w.want("that of another gateway", w.contents(), []string{"own", "other"})

		w.finalize()
		pass(10 * time.Second)
		w.want("it is complete", w.mark().Complete, true)
		var calls atomic.Int64
		w.store.SetFault(storetest.Only("EraseDeadLetters", func(_ string, run func() error) error {
			calls.Add(1)
			return run()
		}))
		pass(time.Minute)
		w.want("the later runs", calls.Load(), 0)
	})
}

func TestEndIsThePositionOfItsOwnBarrierRecord(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.Stall(true)
		time.AfterFunc(time.Second, func() { w.log.Stall(false) })
		g.append(plain("own and earlier"), deadletter.Failure{})
		pass(time.Millisecond)
		end, err := g.End(w.t.Context())
		w.must(err)
		w.want("the end", end, uint64(streams.At(w.log.Entries(stream)[1].Offset, 0)))
	})
}

func TestEndIsNotTheRecordOfAnotherGateway(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.log.refusesWriters.Store(true)
		time.AfterFunc(time.Second, func() {
			w.add("other")
			g.log.refusesWriters.Store(false)
		})
		end, err := g.End(w.t.Context())
		w.must(err)
		w.want("the end", end, uint64(streams.At(w.log.Entries(stream)[1].Offset, 0)))
	})
}

func (w *world) mark() store.DeadLetterMark {
	mark, err := w.store.DeadLetterMark(w.t.Context())
	w.must(err)
	return mark
}
