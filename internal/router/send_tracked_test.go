package router

import (
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	first = aetherv1.TrackingMode_TRACKING_MODE_FIRST
	all   = aetherv1.TrackingMode_TRACKING_MODE_ALL
)

// long is a timeout that no test waits for.
const long = 10 * time.Minute

func (s *session) track(to, request string, mode aetherv1.TrackingMode, timeout time.Duration) *wireerr.Error {
	return s.sender.Send(&aetherv1.SendMessage{
		TargetTopic: to, Payload: []byte(request), RequestId: request,
		Tracking: &aetherv1.Tracking{Mode: mode, TimeoutMs: timeout.Milliseconds()},
	})
}

func (s *session) tracked(to, request string, mode aetherv1.TrackingMode, timeout time.Duration) {
	s.w.t.Helper()
	if err := s.track(to, request, mode, timeout); err != nil {
		s.w.t.Fatal(err)
	}
}

// outcome expects a receipt, given as text.
func (s *session) outcome(want string) {
	s.w.t.Helper()
	a := s.answer()
	r := a.GetReceipt()
	got := fmt.Sprintf("%s %s %d/%d %s", r.GetRequestId(), r.GetStatus().String()[len("STATUS_"):], r.GetAcked(), r.GetEligible(), r.GetReason())
	if r == nil || got != want {
		s.w.t.Fatalf("got %v (%s), want %s", a, got, want)
	}
}

// id waits for a message and returns its delivery id.
func (s *session) id(text string) uint64 {
	s.w.t.Helper()
	m := s.message()
	if string(m.GetPayload()) != text {
		s.w.t.Fatalf("%s got %q, want %q", s.name, m.GetPayload(), text)
	}
	if m.GetDeliveryId() == 0 {
		s.w.t.Fatalf("%q cannot be acknowledged", text)
	}
	return m.GetDeliveryId()
}

func (s *session) nackFor(id uint64, requeue bool, reason string) {
	s.w.t.Helper()
	n, err := s.box.Nack(id, requeue, reason)
	if err != nil {
		s.w.t.Fatal(err)
	}
	if requeue && n.Inbox != nil {
		s.w.r.Nacked(n, retry.Nack{})
	}
}

// The receiver of a direct message decides: live, later, by a nack, or by its silence.
func TestFirstExclusive(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	w.warm(a, b)
	a.tracked(b.name, "1", first, long)
	b.ack(b.id("1"))
	a.outcome("1 ACKED 1/1 ")
	a.tracked(b.name, "2", first, long)
	b.nackFor(b.id("2"), false, "not mine")
	a.outcome("2 NACKED 0/1 not mine")
	a.tracked(b.name, "3", first, long)
	b.nackFor(b.id("3"), true, "later")
	a.outcome("3 NACKED 0/1 later")
	b.ack(b.id("3")) // it is redelivered after the outcome
	a.tracked(b.name, "4", first, time.Millisecond)
	a.outcome("4 TIMED_OUT 0/1 ")
	a.tracked("ag::w::i::offline", "5", first, long)
	a.tracked("ag::w::i::offline", "6", first, time.Millisecond)
	a.outcome("6 TIMED_OUT 0/1 ")
	offline := w.agent("offline", client(100))
	offline.ack(offline.id("5"))
	a.outcome("5 ACKED 1/1 ")
	if n := w.r.outcomes.Len(); n != 0 {
		t.Errorf("%d polls are left", n)
	}
}

// The receivers are the listeners at the message's position.
func TestBroadcasts(t *testing.T) {
	t.Parallel()
	w := setup(t)
	from := w.agent("from", client(100))
	var to []*session
	for i := range 3 {
		to = append(to, w.agent(fmt.Sprint("to", i), client(100)))
	}
	each := func(text string, do func(i int, s *session, id uint64)) {
		t.Helper()
		for i, s := range to {
			do(i, s, s.id(text))
		}
	}
	from.tracked("ga::w", "all acked", all, long)
	each("all acked", func(_ int, s *session, id uint64) { s.ack(id) })
	from.outcome("all acked ACKED 3/3 ")

	from.tracked("ga::w", "one nack", all, long)
	each("one nack", func(i int, s *session, id uint64) {
		if i == 1 {
			s.nackFor(id, true, "no room")
		} else {
			s.ack(id)
		}
	})
	from.outcome("one nack NACKED 1/3 no room")

	from.tracked("ga::w", "first", first, long)
	each("first", func(i int, s *session, id uint64) {
		if i == 2 {
			s.ack(id)
		}
	})
	from.outcome("first ACKED 1/3 ")

	from.tracked("ga::w", "first nack", first, long)
	each("first nack", func(i int, s *session, id uint64) {
		if i == 0 {
			s.nackFor(id, false, "")
		}
	})
	from.outcome("first nack NACKED 0/3 nacked")

	from.tracked("ga::w", "late", all, long)
	w.settled()
	late := w.agent("late", client(100))
	each("late", func(_ int, s *session, id uint64) { s.ack(id) })
	from.outcome("late ACKED 3/3 ")
	late.wantsNothing()
	late.leave()

	from.tracked("ga::w", "left", all, long)
	each("left", func(i int, s *session, id uint64) {
		if i != 0 {
			s.ack(id)
		}
	})
	to[1].leave() // it has acknowledged, and counts
	to[0].leave()
	from.outcome("left NACKED 2/3 subscriber_left")

	from.tracked("ga::w", "all left", first, long)
	w.settled()
	to[2].leave()
	from.outcome("all left NACKED 0/1 subscriber_left")

	from.tracked("ga::w", "none, all", all, long)
	from.outcome("none, all NACKED 0/0 no_eligible_subscribers")
	from.tracked("ga::w", "none, first", first, long)
	from.outcome("none, first NACKED 0/0 no_eligible_subscribers")
	if n := w.r.outcomes.Len(); n != 0 {
		t.Errorf("%d polls are left", n)
	}
}

// In AUTO mode a written frame counts as an ack. A listener that lags out counts as a nack.
func TestAutoReceiversVote(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Shared.RingBytes = 200 })
	from := w.agent("from", client(100))
	auto := w.agent("auto", delivery.Options{})
	from.tracked("ga::w", "written", all, long)
	if m := auto.message(); m.GetDeliveryId() != 0 {
		t.Errorf("got %v, although the receiver cannot acknowledge", m)
	}
	from.outcome("written ACKED 1/1 ")
	from.tracked(auto.name, "own", first, long)
	auto.wants("own")
	from.outcome("own ACKED 1/1 ")
	from.tracked("ga::w", "lost", all, long)
	for i := range 4 {
		from.send("ga::w", fmt.Sprint(i), "")
	}
	from.outcome("lost NACKED 0/1 lagged")
}

// The worker that finishes a job decides. A nack counts only at the last attempt.
func TestFirstWorkers(t *testing.T) {
	t.Parallel()
	w := setup(t)
	from := w.agent("from", client(100))
	from.tracked("tb::w::i", "unheard", first, long)
	from.outcome("unheard NACKED 0/0 no_eligible_subscribers")
	one := w.worker("1", client(100))
	from.tracked("tb::w::i", "done", first, long)
	one.ack(one.id("done"))
	from.outcome("done ACKED 1/1 ")
	from.tracked("tb::w::i", "dropped", first, long)
	one.nackFor(one.id("dropped"), false, "bad")
	from.outcome("dropped NACKED 0/1 bad")
	from.tracked("tb::w::i", "handed on", first, long)
	one.nackFor(one.id("handed on"), true, "busy")
	one.ack(one.id("handed on"))
	from.outcome("handed on ACKED 1/1 ")
	from.tracked("tb::w::i", "exhausted", first, long)
	for range maxAttempts {
		one.nackFor(one.id("exhausted"), true, "busy")
	}
	from.outcome("exhausted NACKED 0/1 unfinished")
}

// A rejected send costs no permit. A send without a free permit is throttled, and each outcome
// returns one.
func TestTrackingRejections(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Tracked.MaxInFlight = 2 })
	a := w.agent("a", client(100))
	for name, c := range map[string]struct {
		to, request string
		tracking    *aetherv1.Tracking
	}{
		"an unknown mode":    {"ga::w", "r", &aetherv1.Tracking{Mode: 9}},
		"no request id":      {"ga::w", "", &aetherv1.Tracking{Mode: all}},
		"ALL for one":        {"ag::w::i::b", "r", &aetherv1.Tracking{Mode: all}},
		"ALL for workers":    {"tb::w::i", "r", &aetherv1.Tracking{Mode: all}},
		"ALL for metrics":    {"metric::w", "r", &aetherv1.Tracking{Mode: all}},
		"a negative timeout": {"ga::w", "r", &aetherv1.Tracking{Mode: all, TimeoutMs: -1}},
		"a timeout of years": {"ga::w", "r", &aetherv1.Tracking{Mode: first, TimeoutMs: 1 << 62}},
	} {
		msg := &aetherv1.SendMessage{TargetTopic: c.to, RequestId: c.request, Tracking: c.tracking}
		if c.to == "metric::w" {
			msg.MessageType = aetherv1.MessageType_MESSAGE_TYPE_METRIC
			msg.Payload = metricPayload(t)
		}
		if err := a.sender.Send(msg); err == nil || err.Code != wireerr.InvalidArgument {
			t.Errorf("%s: %v", name, err)
		}
	}
	a.tracked("ag::w::i::offline", "1", first, 0)
	a.tracked("ag::w::i::offline", "2", first, 200*time.Millisecond)
	err := a.track("ag::w::i::offline", "3", first, 0)
	if err == nil || err.Code != wireerr.RateLimited || !err.Retryable {
		t.Fatalf("past the permits: %v", err)
	}
	a.send("ag::w::i::offline", "untracked", "4") // needs no permit
	a.answer()
	a.outcome("2 TIMED_OUT 0/1 ")
	a.tracked("ag::w::i::offline", "5", first, 0)
	if n := w.r.outcomes.Len(); n != 2 {
		t.Errorf("%d polls are open", n)
	}
	a.sender.Drop() // its session has ended
	if n := w.r.outcomes.Len(); n != 0 {
		t.Errorf("%d polls are left", n)
	}
}

// A retry gets its original's outcome, before and after that is decided, and in a later session.
func TestTrackedRetries(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	w.warm(a, b)
	again := func(request string) *aetherv1.SendMessage {
		return &aetherv1.SendMessage{
			TargetTopic: b.name, Payload: []byte("x"), MessageId: "m", RequestId: request, Tracking: &aetherv1.Tracking{Mode: first},
		}
	}
	send := func(s *session, request string) {
		t.Helper()
		if err := s.sender.Send(again(request)); err != nil {
			t.Fatal(err)
		}
	}
	send(a, "1")
	send(a, "2")
	id := b.id("x")
	w.settled()
	a.leave()
	a.sender.Drop()
	a = w.agent("a", client(100))
	send(a, "3")
	b.ack(id)
	a.outcome("3 ACKED 1/1 ")
	send(a, "4")
	if r := a.answer().GetReceipt(); r.GetStatus() != aetherv1.SendReceipt_STATUS_ACKED || !r.GetDuplicate() {
		t.Errorf("afterwards: %v", r)
	}
	b.wantsNothing()
	if n := a.sender.tracking.Available(); n != outcome.DefaultMaxInFlight {
		t.Errorf("%d permits are left", n)
	}
}

// A send that is not stored gets only its error.
func TestTrackedNotStored(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	w.warm(a, b)
	w.log.HoldConfirms(true)
	a.tracked(b.name, "1", first, long)
	b.ack(b.id("1"))
	if n := w.r.outcomes.Len(); n != 1 {
		t.Fatalf("%d polls are open before the confirm", n)
	}
	w.log.HoldConfirms(false)
	a.outcome("1 ACKED 1/1 ")
	w.log.HoldConfirms(true)
	a.tracked(b.name, "2", first, long)
	a.sender.Drop()
	w.log.HoldConfirms(false)
	if n := w.r.outcomes.Len(); n != 0 {
		t.Errorf("%d polls are left", n)
	}
}

func metricPayload(t *testing.T) []byte {
	t.Helper()
	b, err := proto.Marshal(&aetherv1.Metric{Entries: []*aetherv1.MetricEntry{{Name: "n", Qty: 1}}})
	if err != nil {
		t.Fatal(err)
	}
	return b
}
