package router

import (
	"strconv"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func ordered(to string, sequence, resumes uint64) *aetherv1.SendMessage {
	text := strconv.FormatUint(sequence, 10)
	return &aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), RequestId: text, Sequence: sequence, ResumesFrom: resumes}
}

// expect sends a message and checks from which sequence it is throttled; "" means that
// the router accepts it.
func (s *session) expect(msg *aetherv1.SendMessage, from string) {
	s.w.t.Helper()
	err := s.sender.Send(msg)
	if (err == nil) != (from == "") || err != nil && (err.Details[throttledFrom] != from || !err.Retryable) {
		s.w.t.Fatalf("send %d: %+v, want throttled from %q", msg.GetSequence(), err, from)
	}
}

func TestThrottledSendBlocksItsAddressUntilItReturnsOrIsAbandoned(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b, c := w.agent("a", client(16)), w.agent("b", client(16)), w.agent("c", client(16))
	stopped := time.Now()
	limiter := limits.New(limits.Options{Identity: limits.Rate{Messages: 1}, Now: func() time.Time { return stopped }})
	defer limiter.Close()
	account, err := limiter.Open(t.Context(), limits.Party{Identity: a.name})
	if err != nil {
		t.Fatal(err)
	}
	defer account.Close()
	a.sender.Limit(account)
	a.expect(ordered(b.name, 1, 0), "")
	a.expect(ordered(b.name, 2, 0), "")
	a.expect(ordered(b.name, 3, 0), "3")

	a.sender.Limit(nil)
	a.expect(ordered(b.name, 4, 0), "3")
	a.expect(ordered(b.name, 4, 2), "3")
	a.expect(ordered(c.name, 5, 0), "")
	a.expect(ordered(b.name, 0, 0), "") // it asks for no order
	a.expect(ordered(b.name, 3, 0), "")

	a.sender.Limit(account)
	a.expect(ordered(b.name, 4, 0), "4")
	a.sender.Limit(nil)
	a.expect(ordered(b.name, 6, 4), "")
	b.wants("1", "2", "0", "3", "6")
}

func TestFullSendQueueThrottlesInOrder(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(16)), w.agent("b", client(16))
	w.log.Stall(true) // sends with an id wait for the tail
	large := make([]byte, 900_000)
	sequence := uint64(1)
	for ; ; sequence++ {
		msg := ordered(b.name, sequence, 0)
		msg.MessageId, msg.Payload = msg.GetRequestId(), large
		if err := a.sender.Send(msg); err != nil {
			if err.Code != wireerr.Unavailable || err.Details[throttledFrom] != msg.GetRequestId() {
				t.Fatalf("%+v", err)
			}
			break
		}
	}
	a.expect(ordered(b.name, sequence+1, 0), strconv.FormatUint(sequence, 10)) // although it would fit
}

func TestQueuedSendThatMeetsAFullLogBlocksItsAddress(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.PublishTimeout = hangGuard })
	flooder, b := w.agent("flooder", client(16)), w.agent("b", client(16))
	w.warm(flooder, b)
	a := w.agent("a", client(16))
	w.log.HoldConfirms(true)
	w.log.Stall(true)
	large := make([]byte, 900_000)
	first := ordered(b.name, 1, 0)
	first.MessageId, first.Payload = "first", large
	a.expect(first, "") // it waits for the tail
	a.expect(ordered(b.name, 2, 0), "")
	for flooder.sender.Send(&aetherv1.SendMessage{TargetTopic: "ga::w", Payload: large}) == nil {
	}
	w.log.Stall(false)
	for _, id := range []string{"1", "2"} {
		if e := a.answer().GetError(); e.GetRequestId() != id || e.GetDetails()[throttledFrom] != "1" {
			t.Fatalf("answer to %s: %v", id, e)
		}
	}
	a.expect(ordered(b.name, 3, 0), "1")
}

func TestBlockedAddressesAreBounded(t *testing.T) {
	t.Parallel()
	var b blocks
	now := time.Now()
	for address := range uint64(maxBlocked) {
		if _, ok := b.add(address, block{from: 5, retryAt: now}, now); !ok {
			t.Fatalf("address %d does not fit", address)
		}
	}
	if _, ok := b.add(maxBlocked, block{from: 9}, now); ok {
		t.Error("one address too many fits")
	}
	if from, ok := b.add(0, block{from: 9, retryAt: now}, now); !ok || from != 5 {
		t.Errorf("a blocked address: %d, %v", from, ok)
	}
	if _, ok := b.add(maxBlocked, block{from: 9}, now.Add(2*blockKept)); !ok || len(b.byAddress) != 1 {
		t.Errorf("%d blocks remain after all have expired", len(b.byAddress))
	}
}
