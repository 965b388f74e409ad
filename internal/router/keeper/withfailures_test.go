package keeper_test

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// An operation is a job or a method of the keeper, which returns its result as text.
type operation func() (result string, err error)

func jobOf(g *gateway, prefix string) operation {
	return func() (string, error) { return "", g.run(prefix) }
}

func printed(result any, err error) (string, error) { return fmt.Sprint(result), err }

var everyKey = []string{alice, bob, jobs, events, window, route.Key, forwarder("old").Key}

// everyKind leaves each kind of unfinished message.
func everyKind(w *world, options ...option) *gateway {
	g := w.start(append(options, withForwarders(route))...)
	w.consume(allEvents, 1)
	w.consume(route.Key, 1)
	replayed := w.finished(bob, 2)
	w.replay(bob, replayed[0])
	w.nack(alice, w.send(alice))
	w.claim(w.send(jobs))
	w.sendMany(2, only(alice))
	w.send(events)
	w.send(window)
	w.writeBarrier(0)
	w.forgetSizes(window)
	w.forgetSizes(allEvents)
	g.list(route, alice)
	return g
}

var operations = map[string]func(w *world) operation{
	"the first round": func(w *world) operation {
		g := w.open(withForwarders(route))
		w.send(alice)
		w.writeBarrier(0)
		w.flush()
		return jobOf(g, copyJob)
	},
	"a round": func(w *world) operation {
		g := everyKind(w)
		w.grow(stream / 2)
		w.send(alice)
		w.consume(route.Key, g.Log.Tail())
		return jobOf(g, copyJob)
	},
	"a round without a quota": func(w *world) operation {
		g := w.start(withQuota(0))
		w.nack(alice, w.send(alice))
		w.grow(stream / 2)
		return jobOf(g, copyJob)
	},
	"a round of several pages": func(w *world) operation {
		g := w.start()
		w.send(bob)
		w.sendMany(251, only(alice)) // the first page ends between the two copies of a message
		g.list(route, alice)
		w.grow(stream / 2)
		return jobOf(g, copyJob)
	},
	"a count": func(w *world) operation {
		g := everyKind(w)
		w.send(alice)
		w.consume(route.Key, g.Log.Tail())
		return func() (string, error) {
			err := g.tryRecount()
			pass(checkInterval) // for a listing that has failed
			err = errors.Join(err, g.run(countJob))
			return printed(g.Bytes("w"), err)
		}
	},
	"a check for progress": func(w *world) operation {
		g := w.start()
		m := w.sendUnread(quota / 2)
		g.recount()
		w.consume(alice, m.position)
		return func() (string, error) {
			pass(checkInterval)
			err := g.run(countJob)
			return printed(g.Bytes("w"), err)
		}
	},
	"a search for losses": func(w *world) operation {
		g := everyKind(w)
		w.removeAll()
		g.findFirst()
		return func() (string, error) { return "", g.RecordLosses(w.t.Context()) }
	},
	"a read with gaps": func(w *world) operation {
		g := everyKind(w)
		w.addCopies(alice, w.send(alice))
		w.removeAll()
		return func() (string, error) {
			var all []string
			for _, key := range []string{alice, bob, allEvents} {
				seen, err := g.readRemoved(key, 1)
				if err != nil {
					return "", err
				}
				all = append(all, seen...)
			}
			return printed(all, nil)
		}
	},
	"a scan of the copies": func(w *world) operation {
		g := everyKind(w)
		g.copyAll()
		w.removeAll()
		return func() (string, error) {
			var seen []int64
			err := g.ScanRemoved(w.t.Context(), alice, func(_ *envelope.View, position int64) bool {
				seen = append(seen, position)
				return true
			})
			return printed(seen, err)
		}
	},
	"a sweep": func(w *world) operation {
		g := everyKind(w)
		w.must(w.store.AnnounceForwarders(w.t.Context(), []store.Forwarder{forwarder("old")}))
		g.list(forwarder("old"), alice)
		w.write(envelope.Envelope{Topic: jobs, ExpiresAtMS: time.Now().Add(time.Minute).UnixMilli()})
		g.list(route, alice)
		g.copyAll()
		w.removeAll()
		g.recordLosses()
		for range 8 {
			g.do(sweepJob)
		}
		w.consume(alice, g.Log.Tail())
		w.consume(events, g.Log.Tail())
		pass(maxAge + time.Second)
		return jobOf(g, sweepJob)
	},
	"a listing of several rows": func(w *world) operation {
		g := w.start()
		w.sendMany(1030, only(broadcast))
		w.writeBarrier(0)
		return func() (string, error) {
			err := g.List(w.t.Context(), route.Key, store.Range{Last: g.Log.Tail()}, sentTo(broadcast))
			if err != nil {
				return "", err
			}
			return printed(g.HasListed(w.t.Context(), route.Key, g.Log.Tail()))
		}
	},
	"a new definition under a new name": func(w *world) operation {
		g := w.start(withForwarders(route))
		old := defined(route, "new")
		old.Key = forwarder("old").Key
		for _, f := range []store.Forwarder{old, defined(route, "former")} {
			w.must(w.store.DefineForwarder(w.t.Context(), f, 0))
		}
		removed := w.send(broadcast)
		w.send(broadcast)
		g.list(old, broadcast)
		w.removeUpTo(removed)
		return func() (string, error) { return "", g.Define(w.t.Context(), defined(route, "new")) }
	},
	"a bridge between two replays": func(w *world) operation {
		g := w.start()
		all := w.sendMany(4, only(broadcast))
		w.consume(alice, all[0].position)
		w.replay(alice, all[0])
		w.must(g.List(w.t.Context(), alice, store.Range{First: all[2].position, Last: all[2].position}, sentTo(alice)))
		first := w.removeAll()
		g.findFirst()
		return func() (string, error) {
			err := g.BridgeReplays(w.t.Context(), w.logRef(), alice, first)
			if err != nil {
				return "", err
			}
			return printed(w.store.Unlisted(w.t.Context(), alice, store.Range{First: all[1].position, Last: first - 1}))
		}
	},
	"a forwarder's jump": func(w *world) operation {
		g := w.start()
		w.send(alice)
		first := w.removeAll()
		g.findFirst()
		return func() (string, error) { return "", g.Skipped(w.t.Context(), route.Key, store.Range{Last: first - 1}) }
	},
	"the figures from the store": func(w *world) operation {
		g := everyKind(w)
		w.grow(stream)
		return func() (string, error) {
			reason, err := keeper.StoredFallback(w.t.Context(), g.options, 2)
			if err != nil {
				return "", err
			}
			sizes, err := keeper.StoredBytes(w.t.Context(), g.options, 2)
			return printed([]any{reason, sizes}, err)
		}
	},
}

// outcome is what an operation has returned and left in the store.
type outcome struct {
	result         string
	copies, listed map[string][]int64
	losses         []string
	mark           store.CopyMark
}

func (w *world) outcome(result string) outcome {
	o := outcome{result: result, copies: map[string][]int64{}, listed: map[string][]int64{}, losses: w.losses(), mark: w.mark()}
	for _, key := range everyKey {
		listed, flagged := w.listed(key)
		o.copies[key], o.listed[key] = w.copied(key), listed
		if len(o.losses) == 0 && !isSubset(flagged, o.copies[key]) && !w.removedAny(flagged) {
			w.t.Errorf("the lists of %s flag %v as copied, but the store has %v (rule U2)", key, flagged, o.copies[key])
		}
	}
	return o
}

// removedAny reports whether the log has removed one of some positions, so that a sweep may have deleted its copy.
func (w *world) removedAny(positions []int64) bool {
	return slices.Min(positions) < w.mark().RemovedBelow
}

func isSubset(part, whole []int64) bool {
	return !slices.ContainsFunc(part, func(position int64) bool { return !slices.Contains(whole, position) })
}

// failCall fails the nth call, and stores its method. With commit, a call of the store takes effect first.
func failCall(n int64, commit bool, failed *atomic.Value) storetest.Fault {
	var calls atomic.Int64
	return func(method string, run func() error) error {
		if calls.Add(1) != n {
			return run()
		}
		failed.Store(method)
		if commit {
			_ = run()
		}
		return storetest.ErrFault
	}
}

// The control is an undisturbed run of the same operation.
func TestOperationReportsEachFailedCallAndItsRepetitionGivesTheSameOutcome(t *testing.T) {
	for name, prepare := range operations {
		t.Run(name, func(t *testing.T) {
			var control outcome
			var calls []string
			inVirtualTime(t, func(w *world) {
				run, result := prepare(w), ""
				calls = w.callsDuring(func() {
					var err error
					result, err = run()
					w.must(err)
				})
				control = w.outcome(result)
			})
			for i, method := range calls {
				inVirtualTime(t, func(w *world) { w.failOnce(prepare(w), i+1, false, control) })
				if isWrite(method) {
					inVirtualTime(t, func(w *world) { w.failOnce(prepare(w), i+1, true, control) })
				}
			}
		})
	}
}

// isWrite selects the calls that may take effect although they fail. Repeating AddLosses counts a loss twice, which
// errs on the safe side.
func isWrite(method string) bool {
	return slices.Contains([]string{"AddCopies", "SetSizes", "AddListing", "ReplaceCopyMark", "RetireCopies", "RenameForwarder"}, method)
}

func (w *world) failOnce(run operation, n int, commit bool, control outcome) {
	var failed atomic.Value
	w.setFault(failCall(int64(n), commit, &failed))
	result, err := run()
	w.setFault(nil)
	method, _ := failed.Load().(string)
	what := fmt.Sprintf("after the failure of call %d, %s", n, method)
	inBackground := errors.Join(w.gateways[0].failed()...)
	// The readers of the log make a second attempt by themselves.
	if !errors.Is(errors.Join(err, inBackground), storetest.ErrFault) && method != logPick && method != "" {
		w.t.Errorf("%s: got the error %v", what, err)
	}

	between := w.outcome(result)
	for key, copies := range control.copies {
		due := slices.DeleteFunc(slices.Clone(copies), func(position int64) bool { return position > between.mark.Copied.Position })
		if between.mark.Copied.Position != backlog.None && !isSubset(due, between.copies[key]) {
			w.t.Errorf("%s: the mark is at %d, but %s has only the copies %v (rule U1)", what, between.mark.Copied.Position, key, between.copies[key])
		}
	}
	if err != nil || inBackground != nil {
		pass(checkInterval)
		result, err = run()
		w.must(err)
	}
	w.want(what, w.outcome(result), control)
}
