package deadletter_test

import (
	"errors"
	"math"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

type step = func(*world, *gateway)

// failEachCall lets each call of the store that an operation makes fail once, before and after its effect. It repeats an
// operation that has failed, and then checks the result.
func failEachCall(t *testing.T, prepare step, run func(*world, *gateway) error, check step) {
	t.Helper()
	for call, reached := int64(1), true; reached; call++ {
		for _, commit := range []bool{false, true} {
			inVirtualTime(t, func(w *world, g *gateway) {
				prepare(w, g)
				var calls atomic.Int64
				w.store.SetFault(func(method string, run func() error) error {
					if calls.Add(1) != call {
						return run()
					}
					w.t.Logf("%s fails; it has an effect: %v", method, commit)
					return storetest.FailNext(1, commit)(method, run)
				})
				err := run(w, g)
				reached = calls.Load() >= call
				w.store.SetFault(nil)
				if err != nil {
					w.wantError(err, storetest.ErrFault)
					w.must(run(w, g))
				}
				check(w, g)
			})
		}
	}
}

// failEachRead is failEachCall for the reads of the log, at their start and after each of their first entries.
func failEachRead(t *testing.T, prepare step, run func(*world, *gateway) error, check step) {
	t.Helper()
	for read, reached := 1, true; reached; read++ {
		for entries := atOpening; entries <= 1 && reached; entries++ {
			inVirtualTime(t, func(w *world, g *gateway) {
				prepare(w, g)
				g.log.failRead(read, entries)
				err := run(w, g)
				reached = g.log.reads >= g.log.failingRead
				if reached && entries == atOpening {
					w.wantError(err, errFault)
				}
				g.log.failingRead = 0
				if err != nil {
					w.must(run(w, g))
				}
				check(w, g)
				w.want("the open consumers", g.log.consumers.Load(), 0)
			})
		}
	}
}

// fourLetters stores the dead letters a, b, c and d, and purges b. The table has only a and b. Ulla has sent d.
func fourLetters(w *world, _ *gateway) {
	at := w.write(letter("a"), letter("b"))
	w.start().listed()
	w.write(letter("c"), tombstone(at[1], at[1]))
	w.write(letter("d", from(ulla, "other"), to("ag::other::i::a")))
}

// third returns the position of c, which follows the first entry and a barrier record.
func (w *world) third() uint64 { return uint64(streams.At(w.log.Entries(stream)[2].Offset, 0)) }

func TestOperationsFailOrHaveTheRightResult(t *testing.T) {
	// result compares the result of an operation that has not failed.
	result := func(w *world, got, want any, err error) error {
		if err == nil {
			w.want("the result", got, want)
		}
		return err
	}
	for name, c := range map[string]struct {
		run       func(*world, *gateway) error
		remaining string
	}{
		"list": {func(w *world, g *gateway) error {
			pages, err := readPages(w.t.Context(), g.List, 0, 10, deadletter.Filter{})
			return result(w, pages, "[[a c d]]", err)
		}, "[a c d]"},
		"list the newest": {func(w *world, g *gateway) error {
			pages, err := readPages(w.t.Context(), g.ListNewest, math.MaxUint64, 10, deadletter.Filter{})
			return result(w, pages, "[[d c a]]", err)
		}, "[a c d]"},
		"get": {func(w *world, g *gateway) error {
			r, err := g.Get(w.t.Context(), w.third())
			return result(w, r.Message.GetMessageId(), "c", err)
		}, "[a c d]"},
		"existed": {func(w *world, g *gateway) error {
			found, err := g.Existed(w.t.Context(), "c", bob, 7)
			return result(w, found, true, err)
		}, "[a c d]"},
		"count": {func(w *world, g *gateway) error {
			n, err := g.Count(w.t.Context())
			return result(w, n, 3, err)
		}, "[a c d]"},
		"purge": {func(w *world, g *gateway) error {
			_, err := g.Purge(w.t.Context(), 0, w.third())
			return err
		}, "[d]"},
		"replay": {func(w *world, g *gateway) error {
			_, _, err := g.Replay(w.t.Context(), w.third())
			if errors.Is(err, deadletter.ErrReplayed) {
				err = nil
			}
			return result(w, len(w.sends), 1, err)
		}, "[a d]"},
		"erase": {func(w *world, g *gateway) error {
			err := w.store.Revoke(w.t.Context(), store.Revocation{What: store.RevokedErased, ID: "ulla", Before: time.Now()})
			if err == nil {
				err = g.Jobs()[0].Run(w.t.Context())
			}
			return result(w, len(w.store.DeadLetterRows()), 3, err)
		}, "[a c]"},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(w *world, g *gateway) {
				w.want("the dead letters", g.listed(), c.remaining)
				w.want("those of the previous release", w.inStream(), c.remaining)
			}
			failEachCall(t, fourLetters, c.run, check)
			failEachRead(t, fourLetters, c.run, check)
		})
	}
}

func TestTidyingFailsOrDoesAllItsWork(t *testing.T) {
	failEachCall(t, func(w *world, g *gateway) {
		w.finalize()
		g.store(plain("old"))
		pass(maxAge + maxAge/2)
		g.fill("other", 1)
		g.fill("", 3)
		w.deleteWorkspace("other")
	}, func(w *world, _ *gateway) error {
		return w.start(roomFor(2, true)).tidy()
	}, func(w *world, _ *gateway) {
		w.want("the rows with content", w.contents(), []string{"1", "2"})
		w.want("the losses", w.losses(), map[string]int64{"": 1})
	})
}

func TestLossOfAnUnreadPartIsReportedDespiteAFailure(t *testing.T) {
	prepare := func(w *world, g *gateway) {
		g.listed()
		w.trim(w.add("lost", "kept")[1])
	}
	run := func(w *world, g *gateway) error { return g.Import(w.t.Context()) }
	check := func(w *world, _ *gateway) { w.want("a loss is reported", w.losses()[""] > 0, true) }
	failEachCall(t, prepare, run, check)
	failEachRead(t, prepare, run, check)
}

func TestTombstoneOfARecreatedStreamSparesALostDeadLetterDespiteAFailure(t *testing.T) {
	failEachCall(t, func(w *world, _ *gateway) {
		w.add("lost")
		w.start().listed()
		w.log.Lose(stream, 0)
		at := w.add("purged", "kept")
		w.write(tombstone(at[0], at[0]))
	}, func(w *world, g *gateway) error {
		return g.Import(w.t.Context())
	}, func(w *world, g *gateway) {
		w.want("the dead letters", g.listed(), []string{"lost", "kept"})
	})
}
