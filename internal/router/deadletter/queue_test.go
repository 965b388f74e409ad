package deadletter_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/streams"
)

// append appends a message, and returns a channel for its outcomes.
func (g *gateway) append(m *message, f deadletter.Failure) (chan streams.Outcome, error) {
	outcomes := make(chan streams.Outcome, 4)
	return outcomes, g.Append(g.w.encode(m), f, func(o streams.Outcome) { outcomes <- o })
}

func (g *gateway) mustAppend(m *message, f deadletter.Failure) chan streams.Outcome {
	g.w.t.Helper()
	outcomes, err := g.append(m, f)
	g.w.must(err)
	return outcomes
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
	cases := map[string]map[string]string{"without metadata": nil, "with metadata": {"colour": "red"}}
	eachCase(t, cases, func(w *world, g *gateway, metadata map[string]string) {
		sent := &message{MessageId: "m", Source: alice, Topic: bob, Payload: []byte("text"), TimestampMs: 5, Metadata: metadata}
		failure := deadletter.Failure{Reason: deadletter.Unfinished, Original: 1 << 40, Attempts: 4, LastError: strings.Repeat("e", 5000), FailedBy: bob}
		at := time.Now()
		w.want("the outcome", <-g.mustAppend(sent, failure), streams.Stored)

		got := w.start().onlyRecord()
		w.want("the failure", got.Failure, failure)
		w.want("the time", got.At.Equal(at), true)
		sent.Kind, sent.Origin, sent.OriginSeq = aetherv1.MessageEnvelope_KIND_DEAD_LETTER, got.Message.GetOrigin(), got.Message.GetOriginSeq()
		if !proto.Equal(got.Message, sent) {
			w.t.Errorf("got %v, want %v", got.Message, sent)
		}
	})
}

func TestStoredFormatKeepsOpening(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("purged", "replayed", "kept")
		replay := tombstone(at[1], at[1])
		replay.Metadata["aether-purge-why"] = "replayed"
		w.write(tombstone(at[0], at[0]), replay)
		w.want("the failure", g.onlyRecord().Failure, deadletter.Failure{Reason: "rejected", Original: 7, Attempts: 3, LastError: "no", FailedBy: bob})
		_, err := g.Get(w.t.Context(), at[0])
		w.wantError(err, deadletter.ErrNotFound)
		_, err = g.Get(w.t.Context(), at[1])
		w.wantError(err, deadletter.ErrReplayed)
	})
}

// A client chooses the metadata of its message, so only a marker can be a tombstone.
func TestDeadLetterCannotPoseAsATombstone(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("first")
		<-g.mustAppend(&message{MessageId: "second", Metadata: tombstone(0, math.MaxUint64).GetMetadata()}, deadletter.Failure{})
		w.want("the dead letters", g.listed(), []string{"first", "second"})
	})
}

func TestAppendsAreStoredInOrderAndEachIsSettledOnce(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		var all []chan streams.Outcome
		for _, id := range numbers(20) {
			all = append(all, g.mustAppend(&message{MessageId: id}, deadletter.Failure{}))
		}
		pass(time.Minute)
		for _, outcomes := range all {
			w.want("the outcomes", len(outcomes), 1)
			w.want("the outcome", <-outcomes, streams.Stored)
		}
		w.want("the dead letters", g.listed(), numbers(20))
	})
}

func TestLongErrorIsShortenedToFitALargeMessage(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		large := &message{Payload: make([]byte, streams.MaxEnvelopeBytes-2000)}
		w.want("the outcome", <-g.mustAppend(large, deadletter.Failure{LastError: "start" + strings.Repeat("e", 3000)}), streams.Stored)
		got := g.onlyRecord()
		w.want("the payload's size", len(got.Message.GetPayload()), len(large.GetPayload()))
		w.want("the error's size", len(got.LastError), 1024)
		w.want("the error keeps its start", strings.HasPrefix(got.LastError, "start"), true)
	})
}

func TestAppendThatCanNeverSucceedFailsPermanently(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		_, tooLarge := g.append(&message{Payload: make([]byte, streams.MaxEnvelopeBytes)}, deadletter.Failure{})
		_, noStream := w.start(withoutStream).append(&message{}, deadletter.Failure{})
		_, notText := g.append(&message{}, deadletter.Failure{FailedBy: "\xff"})
		undecodable := g.Append([]byte{0xff}, deadletter.Failure{}, func(streams.Outcome) {})
		for i, err := range []error{tooLarge, noStream, notText, undecodable} {
			if !deadletter.Permanent(err) {
				w.t.Errorf("append %d has the error %v", i, err)
			}
		}
		w.want("the dead letters", g.count(), 0)
	})
}

func TestAppendDuringAnOutageMayBeRetried(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.Refuse(true)
		w.want("the outcome", <-g.mustAppend(&message{MessageId: "early"}, deadletter.Failure{}), streams.NotStored)
		pass(confirmTimeout)
		_, err := g.append(&message{MessageId: "late"}, deadletter.Failure{})
		w.wantError(err, streams.ErrUnavailable)
		w.want("the error is permanent", deadletter.Permanent(err), false)

		w.log.Refuse(false)
		pass(time.Minute)
		w.want("the outcome", <-g.mustAppend(&message{MessageId: "retry"}, deadletter.Failure{}), streams.Stored)
		w.want("the dead letters", g.listed(), []string{"retry"})
	})
}

func TestUnknownOutcomeIsFollowedByStored(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.log.HoldConfirms(true)
		outcomes := g.mustAppend(&message{MessageId: "m"}, deadletter.Failure{})
		w.want("the first outcome", <-outcomes, streams.Unknown)
		w.log.HoldConfirms(false)
		w.want("the second outcome", <-outcomes, streams.Stored)
		w.want("the dead letters", g.listed(), []string{"m"})
	})
}

func TestCloseStoresWhatWasAppendedAndRejectsTheRest(t *testing.T) {
	eachCase(t, map[string][]string{"unused": nil, "used": {"m"}}, func(w *world, g *gateway, ids []string) {
		w.log.Stall(true)
		time.AfterFunc(time.Second, func() { w.log.Stall(false) })
		for _, id := range ids {
			g.mustAppend(&message{MessageId: id}, deadletter.Failure{})
		}
		w.must(g.Close(w.t.Context()))
		w.want("the entries", w.entries(), len(ids))
		_, err := g.append(&message{}, deadletter.Failure{})
		w.wantError(err, streams.ErrClosed)
		w.want("the error is permanent", deadletter.Permanent(err), false)
		w.want("the dead letters", w.start().listed(), ids)
	})
}

func TestLogWithoutTheStreamHasNoDeadLetters(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g, ctx := w.start(withoutStream), w.t.Context()
		_, _, err := g.List(ctx, 0, 1, deadletter.Filter{})
		w.wantError(err, deadletter.ErrNoQueue)
		_, err = g.Count(ctx)
		w.wantError(err, deadletter.ErrNoQueue)
		w.want("the found dead letters", len(g.find("m")), 0)
		bytes, err := g.Bytes(ctx)
		w.must(err)
		w.want("the bytes", len(bytes), 0)
		w.want("the jobs", len(g.Jobs()), 0)
	})
}
