package backlog_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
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

// Delivery rules C11 and C12.
func TestRewindVoidsPlansAndReferences(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		kept := w.send(alice)
		g.flush()
		lost := w.send(bob) // only in memory
		g.read()
		page, old := g.page(alice, kept), g.ref()
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		g.rewind(endOf(kept))
		if to, _ := page.Plan(keepAll).Skip(kept); to != kept {
			t.Errorf("a plan of the old log skips to %d", to)
		}
		if _, err := g.Log(); !errors.Is(err, backlog.ErrUnverified) {
			t.Errorf("Log before the reset: %v", err)
		}

		if ref := g.ref(); ref.Reader == old.Reader || ref.Generation != 2 || len(g.rewound) > 0 {
			t.Errorf("the reference was %+v and is %+v; rewound to %v", old, ref, g.rewound)
		}
		w.wantReset(2, endOf(kept))
		w.wantGap(bob, true)
		w.commitIn(old, alice, lost)
		g.flush()
		g.wantListed(alice, append([]int64{kept}, sent...)...)
	})
}

// Delivery rule C11.
func TestGatewayLearnsOfAnothersReset(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.start(), w.start()
		kept := w.send(alice)
		a.flush()
		b.flush()
		lost := w.send(alice)
		a.consume(alice, lost)
		old := b.ref()
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		a.rewind(endOf(kept))
		a.flush()

		_, lookup := b.Lookup(t.Context(), alice, backlog.None)
		_, find := b.FindID(t.Context(), "id", time.Time{})
		if !errors.Is(lookup, backlog.ErrUnverified) || !errors.Is(find, backlog.ErrUnverified) {
			t.Errorf("before it has learned: Lookup: %v; FindID: %v", lookup, find)
		}
		b.flush()
		if ref := b.ref(); !slices.Equal(b.rewound, []int64{endOf(kept)}) || b.rolledBack != 1 || ref.Reader == old.Reader {
			t.Errorf("rewound to %v, %d rollbacks, reference %+v", b.rewound, b.rolledBack, ref)
		}
		w.wantReset(2, endOf(kept))
		b.wantListed(alice, sent...)
	})
}

func TestGatewaysThatSeeOneLossResetOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		both := []*gateway{w.start(), w.start()}
		lost := w.send(alice)
		for _, g := range both {
			g.flush()
		}
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		for _, g := range both {
			g.rewind(lost - 1)
			g.flush()
			g.wantListed(alice, sent...)
		}
		w.wantReset(2, lost-1)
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

// The backup's mark matches the log, and its position belongs to the lost part (delivery rule C11).
func TestRestoreThatUndoesAResetBeginsAnother(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		kept := w.send(alice)
		g.flush()
		lost := w.send(alice)
		w.commitIn(store.LogRef{}, alice, lost)
		restore := w.store.Backup()
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		g.rewind(endOf(kept))
		g.flush()
		restore()
		g.flush()
		w.wantReset(3, endOf(kept))
		g.wantListed(alice, sent...)
	})
}
