package backlog_test

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// outgrow writes more entries than any test has lost, and returns their positions.
func (w *world) outgrow(to string) (positions []int64) {
	time.Sleep(time.Minute)
	for range 8 {
		positions = append(positions, w.send(to))
	}
	return positions
}

// wantReset checks that the stored index is in a generation whose gap begins after valid.
func (w *world) wantReset(generation, valid int64) {
	w.t.Helper()
	if mark := w.mark(); mark.Generation != generation || mark.Resetting || mark.Gap.Reason != store.GapRecreated || mark.Gap.First != valid+1 {
		w.t.Errorf("the mark is %+v, want generation %d with a gap after %d", mark, generation, valid)
	}
}

// wantGap checks whether the partition's gap concerns the stored position of an address (delivery
// rule C12).
func (w *world) wantGap(address string, want bool) {
	w.t.Helper()
	position, known, err := w.store.Position(w.t.Context(), address, address)
	w.must(err)
	if gap := w.mark().Gap; (known && int64(position) < gap.Last) != want {
		w.t.Errorf("%s has the position %d, %v; the gap is %+v", address, position, known, gap)
	}
}

// Delivery rule C11.
func TestUnverifiedIndexVouchesForNothing(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.unverified()
		w.store.SetFault(storetest.Unavailable)
		if _, err := g.AwaitLog(t.Context()); !errors.Is(err, storetest.ErrFault) {
			t.Errorf("AwaitLog without a store: %v", err)
		}
		w.store.SetFault(nil)
		_, lookup := g.Lookup(t.Context(), alice, backlog.None)
		_, log := g.Log()
		if _, ok := g.Mark(); ok || !errors.Is(lookup, backlog.ErrUnverified) || !errors.Is(log, backlog.ErrUnverified) || g.Complete() {
			t.Errorf("verified: %v; Lookup: %v; Log: %v", ok, lookup, log)
		}
		sent := w.send(alice)
		g.read()
		if ref := g.ref(); ref.Generation != 1 || ref.Position != endOf(sent) || ref.Checksum != w.log.Entries(0)[1].Checksum() {
			t.Errorf("the reference is %+v, want one to the entry at %d", ref, sent)
		}
	})
}

// Neither a restart nor retention of the mark's entry is a loss (delivery rule C11).
func TestUnchangedLogKeepsItsPositions(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		w.send(alice)
		g.flush()
		consumed := w.send(alice)
		g.consume(alice, consumed)
		w.start()
		w.log.Trim(0, streams.Position(consumed).Offset()+1)
		w.start().flush()
		w.start()
		witnesses, err := w.store.Witnesses(t.Context(), 0)
		if mark := w.mark(); mark.Generation != 1 || w.consumed(alice) != consumed || len(witnesses) > 0 || err != nil {
			t.Errorf("mark %+v, position %d, witnesses below the mark %v, %v", mark, w.consumed(alice), witnesses, err)
		}
	})
}

// Delivery rules C2, C11 and C12.
func TestRecreatedLogVoidsAllPositions(t *testing.T) {
	for name, outgrown := range map[string]bool{"shorter": false, "longer": true} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				g.consume(alice, w.send(alice))
				w.send(bob)
				g.flush()
				w.commitIn(store.LogRef{}, foreign, 1<<20)
				keep := func(*store.PoolState, store.PoolRetries) error { return nil }
				w.must(w.store.ChangePool(t.Context(), jobs, &store.PoolState{Floor: w.mark().Position}, keep))

				w.log.Lose(0, 0)
				sent := []int64{w.send(alice)}
				if outgrown {
					sent = append(sent, w.outgrow(alice)...)
				}
				g = w.start()
				g.flush()
				w.wantReset(2, backlog.None)
				g.wantListed(alice, sent...)
				g.wantListed(bob)
				w.wantGap(alice, true)
				w.wantGap(bob, true)
				w.wantGap("ag::w::i::new", false)
				if p, _, err := w.store.Pool(t.Context(), jobs); p.Floor != backlog.None || w.consumed(foreign) != 1<<20 || err != nil {
					t.Errorf("the pool's floor is %d, the other partition's position %d: %v", p.Floor, w.consumed(foreign), err)
				}
			})
		})
	}
}

// Consumers must not repeat the whole log (delivery rule C11).
func TestLostEndVoidsOnlyTheLaterPositions(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		done, pending := w.send(bob), w.send(bob)
		g.consume(bob, done)
		time.Sleep(time.Minute)
		lost := w.send(alice)
		g.consume(alice, w.send(alice))
		g.flush()
		w.loseFrom(lost)
		sent := w.outgrow(alice)

		g = w.start()
		g.flush()
		w.wantReset(2, lost-1)
		g.wantListed(alice, sent...)
		g.wantListed(bob, pending)
		w.wantGap(alice, true)
		w.wantGap(bob, true)
	})
}

// Delivery rule C11.
func TestResetIsFinishedByTheNextGateway(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.consume(alice, w.send(alice))
		g.flush()
		w.log.Lose(0, 0)
		sent := w.outgrow(alice)
		w.store.SetFault(storetest.Only("ResetIndex", storetest.FailNext(1, false)))
		if _, err := w.unverified().Verify(t.Context()); err == nil || !w.mark().Resetting {
			t.Fatalf("error %v, mark %+v", err, w.mark())
		}
		g = w.start()
		g.flush()
		w.wantReset(2, backlog.None)
		g.wantListed(alice, sent...)
	})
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

func TestGatewayThatIsBehindTheMarkCatchesUp(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		behind := w.unverified()
		g := w.start()
		w.send(alice)
		g.flush()
		w.failLog("End")
		w.wantError(behind.verify(), errLog)
		w.failLog()
		w.must(behind.verify())
		w.want("the generation", w.mark().Generation, int64(1))
		w.want("the reported rollbacks", behind.rolledBack, 0)
	})
}

func TestRestartNeedsNoSecondBarrier(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.start().flush()
		w.failLog("End")
		w.start()
	})
}

func TestGatewaysThatCreateTheIndexAtOnceShareIt(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, b := w.unverified(), w.unverified()
		w.beforeStoreCall("AdvanceIndex", func() { w.must(a.verify()) })
		mark, err := b.Verify(w.t.Context())
		w.must(err)
		w.want("the mark", mark, w.mark())
	})
}

// The log has lost the entry of the mark. An entry counts as kept only if it is clearly older than that one.
func TestResetKeepsOnlyEntriesThatAreOlderThanTheLostMark(t *testing.T) {
	type entry struct {
		write func(w *world) int64
		kept  bool
	}
	aged := func(age time.Duration) func(*world) int64 {
		return func(w *world) int64 {
			return w.write(envelope.Envelope{Topic: alice, TimestampMS: time.Now().Add(-age).UnixMilli()})
		}
	}
	inCases(t, map[string]entry{
		"older than the clocks' skew": {aged(2001 * time.Millisecond), true},
		"within the clocks' skew":     {aged(2 * time.Second), false},
		"broken framing":              {damagedEntries["broken framing"], false},
		"a malformed envelope":        {damagedEntries["a malformed envelope"], false},
	}, func(_ *testing.T, w *world, c entry) {
		g := w.start()
		time.Sleep(time.Hour)
		doubtful := c.write(w)
		lost := w.send(alice)
		g.flush()
		w.loseFrom(lost)
		w.outgrow(alice)
		g = w.start()
		if c.kept {
			w.wantReset(2, lost-1)
		} else {
			w.wantReset(2, doubtful-1)
		}
		g.wantLogged(slog.LevelError)
	})
}

// A gateway's clock may be behind, so that all new entries look old.
func TestResetNeverKeepsThePositionOfTheLostMark(t *testing.T) {
	inCases(t, map[string]int{"a shorter log": 0, "a longer log": 6}, func(_ *testing.T, w *world, written int) {
		g := w.start()
		lost := w.send(alice)
		for range 3 {
			w.send(alice)
		}
		marked := w.write(envelope.Envelope{Topic: alice, TimestampMS: time.Now().Add(time.Minute).UnixMilli()})
		g.flush()
		w.loseFrom(lost)
		for range written {
			w.send(alice)
		}
		w.start()
		entries := w.log.Entries(0)
		w.wantReset(2, min(marked, int64(streams.At(entries[len(entries)-1].Offset, 0)))-1)
	})
}

// A mark that a reset has lowered has no time.
func TestLossBelowALoweredMarkVoidsAllPositionsInTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		sent := w.outgrow(alice)
		g.flush()
		g.reset(endOf(sent[6]))
		w.loseFrom(sent[1])
		w.trimBefore(sent[0])
		w.start()
		w.wantReset(3, sent[0]-1)
	})
}

// The reset opens the log twice: to estimate the last valid position, and to learn what retention has removed.
func TestResetWaitsUntilTheLogCanBeRead(t *testing.T) {
	inCases(t, map[string]int{"the estimate": 1, "the log's start": 2}, func(_ *testing.T, w *world, failing int) {
		g := w.start()
		lost := w.outgrow(alice)[0]
		g.flush()
		before := w.mark()
		w.loseFrom(lost)
		g = w.unverified()
		opened := 0
		w.onLog = func(call string) error {
			if call == "OpenConsumer" {
				if opened++; opened == failing {
					return errLog
				}
			}
			return nil
		}
		w.wantError(g.verify(), errLog)
		w.want("the mark", w.mark(), before)
	})
}

func TestMessageMayRepeatIfItWasSentBeforeTheReset(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g, now := w.start(), time.Now()
		damaged := w.writeDamaged()
		first := w.send(alice)
		g.flush()
		w.want("after damage", g.SentBeforeReset(damaged, now), false)
		g.reset(first - 1)
		w.want("the first voided position", g.SentBeforeReset(first, now.Add(2*time.Second-1)), true)
		w.want("a kept position", g.SentBeforeReset(first-1, now), false)
		w.want("a later message", g.SentBeforeReset(first, now.Add(2*time.Second)), false)
	})
}
