package backlog_test

import (
	"errors"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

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

// storeThree writes three messages for alice, and lets the gateways store them. It returns the ends of their entries.
func (w *world) storeThree(gateways ...*gateway) (low, middle, high int64) {
	low, middle, high = endOf(w.send(alice)), endOf(w.send(alice)), endOf(w.send(alice))
	for _, g := range gateways {
		g.flush()
	}
	return low, middle, high
}

// The reset of another gateway may belong to an earlier loss, or keep too much (delivery rule C11).
func TestRewindSharesOnlyAResetOfTheSameLoss(t *testing.T) {
	type scene struct {
		g, other          *gateway
		low, middle, high int64
	}
	type outcome struct {
		generation, valid int64
		rewound           []int64
	}
	inCases(t, map[string]func(s scene) outcome{
		"a reset well after the tail's last entry": func(s scene) outcome {
			pass(3001 * time.Millisecond)
			s.other.reset(s.middle)
			s.g.rewind(s.middle)
			return outcome{2, s.middle, nil}
		},
		"a reset that may precede the tail's last entry": func(s scene) outcome {
			pass(3 * time.Second)
			s.other.reset(s.middle)
			s.g.rewind(s.middle)
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"a reset that keeps more": func(s scene) outcome {
			pass(time.Minute)
			s.other.reset(s.high)
			s.g.rewind(s.middle)
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"a reset that keeps less": func(s scene) outcome {
			pass(time.Minute)
			s.other.reset(s.low)
			s.g.rewind(s.middle)
			return outcome{2, s.low, []int64{s.low}}
		},
		"a reset shortly after the rewind": func(s scene) outcome {
			pass(time.Minute)
			s.g.rewind(s.middle)
			pass(999 * time.Millisecond)
			s.other.reset(s.middle)
			return outcome{2, s.middle, nil}
		},
		"a reset long after the rewind": func(s scene) outcome {
			pass(time.Minute)
			s.g.rewind(s.middle)
			pass(time.Second)
			s.other.reset(s.middle)
			return outcome{2, s.middle, []int64{s.middle}}
		},
		"a loss of entries that the tail never read": func(s scene) outcome {
			pass(time.Minute)
			s.other.reset(s.middle)
			s.g.Rewind(s.middle, false)
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"a second rewind": func(s scene) outcome {
			pass(time.Minute)
			s.other.reset(s.middle)
			s.g.Rewind(s.middle, true)
			s.g.rewind(s.middle)
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"a second rewind that keeps more": func(s scene) outcome {
			s.g.rewind(s.low)
			s.g.rewind(s.middle)
			return outcome{2, s.low, nil}
		},
		"a loss after the reset of an earlier one": func(s scene) outcome {
			s.g.reset(s.low)
			s.g.rewind(s.middle)
			return outcome{3, s.middle, nil}
		},
		"another's reset right after an own one": func(s scene) outcome {
			s.g.reset(s.middle)
			s.other.flush()
			s.other.reset(s.middle)
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"a rewind while the reset is stored": func(s scene) outcome {
			s.g.rewind(s.middle)
			s.g.w.beforeStoreCall("AdvanceIndex", func() { s.g.rewind(s.middle) })
			return outcome{3, s.middle, []int64{s.middle}}
		},
		"an own reset that fails at first": func(s scene) outcome {
			s.other.reset(s.middle)
			s.g.rewind(s.middle)
			s.g.w.failOnce("AdvanceIndex")
			s.g.w.wantError(s.g.verify(), storetest.ErrFault)
			return outcome{3, s.middle, []int64{s.middle}}
		},
	}, func(_ *testing.T, w *world, play func(scene) outcome) {
		s := scene{g: w.start(), other: w.start()}
		s.low, s.middle, s.high = w.storeThree(s.g, s.other)
		want := play(s)
		s.g.flush()
		w.wantReset(want.generation, want.valid)
		s.g.wantRewound(want.rewound...)
	})
}

func TestGapOfAnotherKindIsNoReset(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.writeDamaged()
		last := w.send(alice)
		g.read()
		pass(time.Minute)
		g.flush()
		g.rewind(last - 1)
		g.flush()
		w.wantReset(2, last-1)
	})
}

func TestRewindBeforeTheFirstVerificationResetsNothing(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.start().flush()
		w.unverified().reset(backlog.None)
		w.want("the generation", w.mark().Generation, int64(1))
	})
}

// The mark has only its latest gap, so the gateway trusts nothing above the mark that it knew.
func TestGatewayThatMissedTheRecordOfAResetRewindsToItsMark(t *testing.T) {
	inCases(t, map[string]func(other *gateway, valid int64){
		"a second reset": func(other *gateway, valid int64) { other.reset(valid) },
		"later damage": func(other *gateway, _ int64) {
			other.w.writeDamaged()
			other.flush()
		},
	}, func(_ *testing.T, w *world, replaceGap func(*gateway, int64)) {
		g, other := w.start(), w.start()
		g.flush()
		known := w.mark().Position
		_, middle, _ := w.storeThree(other)
		other.reset(middle)
		replaceGap(other, middle)
		g.flush()
		g.wantRewound(known)
	})
}

func TestLaterGapAfterAResetRewindsNothing(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		_, middle, _ := w.storeThree(g)
		g.reset(middle)
		g.flush()
		pass(time.Minute)
		w.writeDamaged()
		g.flush()
		g.wantRewound()
		g.wantLogged(slog.LevelError, slog.LevelInfo, slog.LevelError)
		w.want("the reported rollbacks", g.rolledBack, 1)
		w.start().wantRewound()
	})
}

func TestNewGenerationIsUsedOnlyAfterTheSessionsHaveRewound(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g, other := w.start(), w.start()
		low, middle, _ := w.storeThree(g, other)
		other.reset(middle)

		// The tail must first show that it reads the log of the new generation.
		w.failLog("End")
		w.wantError(g.Flush(t.Context()), errLog)
		w.failLog()

		g.onRewound = func() {
			_, err := g.Log()
			w.wantError(err, backlog.ErrUnverified)
			g.onRewound = func() {}
			g.rewind(low)
		}
		w.wantError(g.Flush(t.Context()), backlog.ErrUnverified)
		g.flush()
		w.wantReset(3, low)
	})
}

func TestRunningIndexerResetsAtOnce(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g, other := w.start(), w.start()
		_, middle, _ := w.storeThree(g, other)
		g.run()
		other.run()
		g.rewind(middle)
		pass(0)
		w.wantReset(2, middle)

		_, err := other.Lookup(t.Context(), alice, backlog.None)
		w.wantError(err, backlog.ErrUnverified)
		pass(0)
		other.wantRewound(middle)
	})
}

func TestResetOnlyLowersTheMark(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		low, _, high := w.storeThree(g)
		before, unstored := w.mark(), w.send(bob)
		g.read()
		for _, valid := range []int64{endOf(unstored), high} {
			g.reset(valid)
			mark := w.mark()
			w.want("the mark's entry", []int64{mark.Position, mark.Checksum, mark.EntryMS}, []int64{high, before.Checksum, before.EntryMS})
		}
		g.reset(low)
		w.want("the lowered mark", w.mark().Position, low)
		g.flush()
		g.wantListed(bob, unstored)
	})
}

// An address without a position gets one, so that its consumer learns of the gap (delivery rule C12).
func TestEachLossIsReportedToTheAddressesThatWereOnlyInMemory(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		for _, address := range []string{alice, bob} {
			spared := address + "-spared"
			kept, lost := w.send(spared), w.send(address)
			g.read()
			w.loseFrom(lost)
			g.rewind(endOf(kept))
			g.rewind(endOf(kept))
			g.flush()
			w.wantGap(address, true)
			w.wantGap(spared, false)
			g.wantListed(address)
			g.wantListed(spared, kept)
		}
	})
}

func TestLossOfUnreadEntriesKeepsThoseThatTheTailHasReadSince(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		sent := w.send(alice)
		g.read()
		g.reset(sent - 1)
		g.wantListed(alice, sent)
	})
}

func TestNothingOfALostLogIsStoredAfterARewind(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.start()
		w.send(alice)
		g := w.start()
		before := w.mark()
		w.beforeLogCall("OpenConsumer", func() { g.rewind(backlog.None) })
		w.wantError(g.Flush(t.Context()), backlog.ErrUnverified)
		w.want("the mark", w.mark(), before)
	})
}

func TestRewindDuringAStoreCallLeavesTheIndexUnverified(t *testing.T) {
	inCases(t, map[string]string{"the audit": "Witnesses", "the write": "AdvanceIndex"}, func(t *testing.T, w *world, method string) {
		g := w.start()
		w.beforeStoreCall(method, func() { g.rewind(backlog.None) })
		w.wantError(g.Flush(t.Context()), backlog.ErrUnverified)
		g.flush()
		w.wantReset(2, backlog.None)
	})
}

// The tail knows where the logs differ, whereas the indexer could only estimate it.
func TestLossThatTheBarrierRevealsIsResetOnce(t *testing.T) {
	inCases(t, map[string]func(other *gateway, lost int64){
		"of the mark":  func(other *gateway, _ int64) { other.flush() },
		"of a witness": func(other *gateway, lost int64) { other.consume(alice, lost) },
	}, func(_ *testing.T, w *world, store func(*gateway, int64)) {
		g, other := w.start(), w.start()
		g.flush()
		kept := w.send(alice)
		g.read()
		lost := w.send(alice)
		store(other, lost)
		w.loseFrom(lost)
		w.beforeLogCall("End", func() { g.rewind(endOf(kept)) })
		g.flush()
		w.wantReset(2, endOf(kept))
	})
}

// The overtaken mark would move the sessions back further than the tail has, and they would get messages again.
func TestResetThatARewindHasOvertakenMovesNoSession(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g, other := w.start(), w.start()
		low, middle, _ := w.storeThree(g, other)
		other.reset(low)
		w.beforeStoreCall("Witnesses", func() { g.rewind(middle) })
		w.wantError(g.Flush(t.Context()), backlog.ErrUnverified)
		g.flush()
		w.wantReset(3, middle)
		g.wantRewound(middle)
	})
}
