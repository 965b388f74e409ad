package deadletter_test

import (
	"context"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func (g *gateway) appendRaw(raw []byte, f deadletter.Failure) (chan error, error) {
	var v envelope.View
	g.w.must(v.Parse(raw))
	outcomes := make(chan error, 2)
	return outcomes, g.Append(&v, f, func(err error) { outcomes <- err })
}

// append appends a message, and returns a channel for its outcomes.
func (g *gateway) append(m *message, f deadletter.Failure) chan error {
	g.w.t.Helper()
	outcomes, err := g.appendRaw(g.w.encode(m), f)
	g.w.must(err)
	return outcomes
}

// store makes a dead letter of each message, and waits for that.
func (g *gateway) store(list ...*message) {
	g.w.t.Helper()
	for _, m := range list {
		g.w.must(<-g.append(m, deadletter.Failure{Reason: deadletter.Rejected, Original: 7, LastError: "no"}))
	}
}

// onlyRecord returns the one dead letter of the queue.
func (g *gateway) onlyRecord() deadletter.Record {
	g.w.t.Helper()
	list, _, err := g.List(g.w.t.Context(), 0, 10, deadletter.Filter{})
	if err != nil || len(list) != 1 {
		g.w.t.Fatalf("the queue has %d dead letters, with the error %v", len(list), err)
	}
	return list[0]
}

func TestDeadLetterKeepsItsMessageAndItsFailure(t *testing.T) {
	for _, metadata := range []map[string]string{nil, {"colour": "red"}} {
		inBothPhases(t, func(w *world, g *gateway) {
			sent := plain("m", func(m *message) {
				m.Payload, m.TimestampMs, m.Metadata, m.FirstStoredMs = []byte("text"), 5, metadata, 3
			})
			failure := deadletter.Failure{Reason: deadletter.Unfinished, Original: 1 << 40, Attempts: 4, LastError: strings.Repeat("e", 5000), FailedBy: bob}
			at := time.Now()
			w.must(<-g.append(sent, failure))

			got := w.start().onlyRecord()
			w.want("the failure", got.Failure, failure)
			w.want("the time", got.At.Equal(at), true)
			sent.Origin, sent.OriginSeq = got.Message.GetOrigin(), got.Message.GetOriginSeq()
			if !proto.Equal(got.Message, sent) {
				w.t.Errorf("got %v, want %v", got.Message, sent)
			}
		})
	}
}

func TestOnlyADeadLetterFromBeforeTheFinalisationIsInTheStream(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.store(plain("before"))
		w.finalize()
		g.store(plain("after"))
		w.start().store(plain("later"))
		w.want("those of the previous release", w.inStream(), []string{"before"})
		w.want("the dead letters", g.listed(), []string{"before", "after", "later"})
	})
}

func TestFinalQueueNeedsNoLog(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.listed()
		w.log.Refuse(true)
		g = w.start()
		g.store(plain("a"), plain("b"), plain("c", from(ulla, "w")))
		w.want("the positions", g.positions(), []uint64{1, 2, 3})
		g.replay(1)
		w.want("the purged dead letters", g.purge(2, 2), 1)
		g.erase("ulla")
		w.want("the count", g.count(), 0)
	})
}

func TestLogWithoutTheStreamHasDeadLettersToo(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g := w.start(withoutStream)
		g.store(plain("m"))
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 1)
	})
}

// The last import can end before the stream has stored the dead letter, or after that.
func TestDeadLetterThatMeetsTheFinalisationIsStoredOnce(t *testing.T) {
	eachCase(t, map[string]int64{"before its write": 1, "after its write": 2}, func(w *world, g *gateway, check int64) {
		var checks atomic.Int64
		w.store.SetFault(storetest.Only("RequireFinal", func(_ string, run func() error) error {
			n := checks.Add(1)
			if n == 2 && check == 2 {
				w.finalize()
				w.start().listed()
			}
			err := run()
			if n == 1 && check == 1 {
				w.finalize()
				w.start().listed()
			}
			return err
		}))
		g.store(plain("m"))
		w.want("the dead letters", w.start().listed(), []string{"m"})
	})
}

// finalizeDuringAWrite holds back the stream's writes for a second, and then finalises the upgrade.
func finalizeDuringAWrite(w *world, _ *gateway) {
	w.log.Stall(true)
	time.AfterFunc(time.Second, func() {
		w.finalize()
		w.log.Stall(false)
	})
}

func TestDeadLetterThatMeetsTheFinalisationAndAFailureIsStoredOnce(t *testing.T) {
	failEachCall(t, finalizeDuringAWrite, func(_ *world, g *gateway) error {
		return <-g.append(plain("m"), deadletter.Failure{})
	}, func(w *world, g *gateway) { w.want("the dead letters", g.listed(), []string{"m"}) })
}

func TestDeadLetterThatFailsAtTheFinalisationIsStoredOnlyByItsRetry(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.store.SetFault(storetest.Only("RequireFinal", func(_ string, run func() error) error {
			defer w.finalize()
			return run()
		}))
		huge := plain("huge", sized(streams.MaxEnvelopeBytes))
		w.wantError(<-g.append(huge, deadletter.Failure{}), streams.ErrTooLarge)
		w.must(<-g.append(huge, deadletter.Failure{}))
		w.want("the dead letters", g.listed(), []string{"huge"})
	})
}

func TestEachFailureOfTheStoreLeavesOneDeadLetterAfterARetry(t *testing.T) {
	for _, final := range []bool{false, true} {
		failEachCall(t, func(w *world, _ *gateway) { w.store.SetFinal(final) }, func(w *world, g *gateway) error {
			return <-g.append(plain("m"), deadletter.Failure{})
		}, func(w *world, g *gateway) {
			w.want("the dead letters", g.listed(), []string{"m"})
			w.want("the stream has it", len(w.inStream()) > 0, !final)
		})
	}
}

func TestOnlyTheSameMessageSharesADeadLetter(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		orders := deadletter.Failure{Reason: deadletter.Trigger, FailedBy: "orders"}
		for i, c := range []struct {
			m    *message
			f    deadletter.Failure
			want int
		}{
			{plain("m"), deadletter.Failure{FailedBy: "one worker"}, 1},
			{plain("m"), deadletter.Failure{FailedBy: "another worker"}, 1},
			{plain("other"), deadletter.Failure{}, 2},
			{plain("m", to(alice)), deadletter.Failure{}, 3},
			{plain("m", func(m *message) { m.Origin = 1 }), deadletter.Failure{}, 4},
			{plain("m", func(m *message) { m.OriginSeq = 1 }), deadletter.Failure{}, 5},
			{plain("m"), deadletter.Failure{Original: 1}, 6},
			{plain("m"), orders, 7},
			{plain("m"), orders, 7},
			{plain("m"), deadletter.Failure{Reason: deadletter.Trigger, FailedBy: "bills"}, 8},
		} {
			w.must(<-g.append(c.m, c.f))
			if got := g.count(); got != c.want {
				w.t.Errorf("append %d leaves %d dead letters, want %d", i, got, c.want)
			}
		}
	})
}

func TestFloodIsStoredInOrderAndInFewWrites(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		g.listed()
		var writes atomic.Int64
		w.store.SetFault(storetest.Only("AddDeadLetters", func(_ string, run func() error) error {
			writes.Add(1)
			time.Sleep(250 * time.Microsecond)
			return run()
		}))
		var all []chan error
		for i, id := range numbers(200) {
			all = append(all, g.append(plain(id), deadletter.Failure{Original: uint64(i)}))
			time.Sleep(100 * time.Microsecond)
		}
		time.Sleep(time.Minute)
		for _, outcomes := range all {
			w.want("the outcomes", len(outcomes), 1)
			w.must(<-outcomes)
		}
		w.want("the dead letters", g.listed(), numbers(200))
		w.want("at most ten writes", writes.Load() <= 10, true)
	})
}

func TestSingleDeadLettersAreNotDelayed(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.listed()
		began := time.Now()
		g.store(plain("a"), plain("b"))
		w.want("the time", time.Since(began), 0*time.Second)
	})
}

func TestTextThatTheStoreRejectsIsRepaired(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		w.must(<-g.append(plain("m\x00", to("a\x00"), from("b\x00", "c\x00")), deadletter.Failure{Reason: "\xff", LastError: "d\x00", FailedBy: "\xff"}))
		w.want("the failure", g.onlyRecord().Failure, deadletter.Failure{Reason: "\ufffd", LastError: "d\ufffd", FailedBy: "\ufffd"})
	})
}

func TestDamagedMessageIsListedButNotReplayed(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		damaged := []byte(strings.Replace(string(w.encode(plain("m", func(m *message) { m.Subject = "?" }))), "?", "\xff", 1))
		outcome, err := g.appendRaw(damaged, deadletter.Failure{})
		w.must(err)
		w.wantError(<-outcome, proto.Error) // the stream cannot take it

		w.finalize()
		outcome, err = g.appendRaw(damaged, deadletter.Failure{})
		w.must(err)
		w.must(<-outcome)
		r := g.onlyRecord()
		w.want("its address", r.Message.GetTopic(), bob)
		_, _, err = g.Replay(w.t.Context(), r.Position)
		w.wantError(err, proto.Error)
	})
}

func TestLongErrorIsShortenedToFitTheStream(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		large := plain("m", sized(streams.MaxEnvelopeBytes-2000))
		w.must(<-g.append(large, deadletter.Failure{LastError: "start" + strings.Repeat("e", 3000)}))
		got := g.onlyRecord()
		w.want("the payload's size", len(got.Message.GetPayload()), len(large.GetPayload()))
		w.want("the error's size", len(got.LastError), 1024)
		w.want("the error keeps its start", strings.HasPrefix(got.LastError, "start"), true)
	})
}

func TestMessageThatTheStreamCannotTakeFailsAlone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.Stall(true)
		first := g.append(plain("first"), deadletter.Failure{Original: 1})
		pass(time.Second)
		huge := g.append(plain("huge", sized(streams.MaxEnvelopeBytes)), deadletter.Failure{Original: 2, LastError: strings.Repeat("e", 3000)})
		last := g.append(plain("last"), deadletter.Failure{Original: 3})
		w.log.Stall(false)
		w.must(<-first)
		w.wantError(<-huge, streams.ErrTooLarge)
		w.must(<-last)
		w.want("the dead letters", g.listed(), []string{"first", "last"})
		w.want("the warnings", strings.Count(w.lines.String(), "storing a dead letter failed"), 1)

		w.finalize()
		g.store(plain("huge", sized(streams.MaxEnvelopeBytes)))
	})
}

func TestAppendDuringAnOutageOfTheLogMayBeRetried(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		w.log.Refuse(true)
		for range 2 {
			w.want("it fails", <-g.append(plain("m"), deadletter.Failure{}) != nil, true)
			pass(confirmTimeout)
		}
		w.log.Refuse(false)
		pass(time.Minute)
		g.store(plain("m"))
		w.want("the dead letters", g.listed(), []string{"m"})
	})
}

func TestAppendWaitsForALateConfirmation(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.HoldConfirms(true)
		outcomes := g.append(plain("m"), deadletter.Failure{})
		pass(3 * confirmTimeout)
		w.want("the early outcomes", len(outcomes), 0)
		w.log.HoldConfirms(false)
		w.must(<-outcomes)
		w.want("the dead letters", g.listed(), []string{"m"})
	})
}

func TestWaitingDeadLettersAreBounded(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		large := w.encode(plain("m"))
		failure := deadletter.Failure{LastError: strings.Repeat("e", 8<<20-len(large))}
		for range 2 {
			stalled := make(chan struct{})
			w.store.SetFault(func(string, func() error) error {
				<-stalled
				return storetest.ErrFault
			})
			var errs []error
			for range 6 {
				_, err := g.appendRaw(large, failure)
				errs = append(errs, err)
			}
			w.want("the errors", errs, append(make([]error, 4), slices.Repeat([]error{streams.ErrFull}, 2)...))
			close(stalled)
			pass(time.Second)
		}
	})
}

func TestCloseStoresWhatWasAppendedAndRejectsTheRest(t *testing.T) {
	inBothPhases(t, func(w *world, g *gateway) {
		w.must(w.start().Close(w.t.Context()))
		w.log.Stall(true)
		time.AfterFunc(time.Second, func() { w.log.Stall(false) })
		outcomes := g.append(plain("m"), deadletter.Failure{})
		w.must(g.Close(w.t.Context()))
		w.want("the outcomes", len(outcomes), 1)
		_, err := g.appendRaw(nil, deadletter.Failure{})
		w.wantError(err, streams.ErrClosed)
		w.want("the dead letters", w.start().listed(), []string{"m"})
	})
}

func TestCloseGivesUpAtItsDeadline(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.HoldConfirms(true)
		outcomes := g.append(plain("m"), deadletter.Failure{})
		_ = g.Close(w.within(time.Second))
		w.wantError(<-outcomes, context.Canceled)
	})
}

// The stream has the dead letter, but the last import may have missed it.
func TestCloseConfirmsNoDeadLetterWhileTheStoreCannotTellWhetherTheUpgradeIsFinal(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.store.SetFault(func(_ string, run func() error) error {
			if w.entries() > 0 {
				return storetest.ErrFault
			}
			return run()
		})
		outcomes := g.append(plain("m"), deadletter.Failure{})
		_ = g.Close(w.within(time.Minute))
		w.wantError(<-outcomes, storetest.ErrFault)
	})
}
