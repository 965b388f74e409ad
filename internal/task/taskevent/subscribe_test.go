package taskevent

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type request = aetherv1.SubscribeTaskEvents

// sink lists the events of a subscription, and its end.
type sink struct {
	list
	full, denied atomic.Bool
}

func (k *sink) Ready() bool              { return !k.full.Load() }
func (k *sink) allowed(*store.Task) bool { return !k.denied.Load() }

func (k *sink) Send(b *aetherv1.TaskEventBatch) {
	for _, e := range b.GetEvents() {
		k.add(describe(e))
	}
	if b.GetEnd() != aetherv1.TaskEventBatch_END_UNSPECIFIED {
		k.add(strings.TrimSpace(b.GetEnd().String() + " " + b.GetErrorCode()))
	}
}

func (c *cluster) trySubscribe(s *Service, r *request, k *sink) *wireerr.Error {
	c.t.Helper()
	last, err := s.Last(c.t.Context(), "a")
	if err != nil {
		c.t.Fatal(err)
	}
	r.TaskId = "a"
	return s.Subscribe("reader", "", r, last, k, k.allowed)
}

// subscribe subscribes to "a" in the session "reader".
func (c *cluster) subscribe(s *Service, r *request) *sink {
	c.t.Helper()
	k := &sink{}
	r.SubscriptionId = fmt.Sprintf("%p", k)
	wantCode(c.t, c.trySubscribe(s, r, k), "")
	return k
}

func TestSubscribersOnBothGatewaysGetEachEventAtOnce(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		sinks := []*sink{c.subscribe(c.here, &request{}), c.subscribe(c.there, &request{})}
		want := func(lines ...string) {
			t.Helper()
			for _, k := range sinks {
				k.want(t, lines...)
			}
		}
		want("QUEUED", "RUNNING")
		c.write(0, "x", "y")
		want("x", "y")
		c.input("hurry")
		want("hurry")
		c.move("a", store.TaskCompleted, "")
		want("COMPLETED", "END_TERMINAL")
	})
}

func TestSubscriberOnTheWritingGatewayCostsNoRead(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k := c.subscribe(c.here, &request{AfterSeq: 2})
		c.write(0, "x")
		c.db.reads.Store(0)
		c.write(1, "y")
		c.move("a", store.TaskFailed, "broken")
		k.want(t, "x", "y", "broken", "END_TERMINAL")
		if n := c.db.reads.Load(); n > 0 {
			t.Errorf("%d reads", n)
		}
	})
}

func TestCreatorSubscribesWithoutARead(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k, r := &sink{}, &request{TaskId: "b", SubscriptionId: "s"}
		c.here.Expect("creator", "b")
		c.create(store.Task{ID: "b", Owner: "us::u::", Payload: []byte("request")})
		c.move("b", store.TaskRunning, "")
		if task, _ := c.here.SubscribeExpected("another", r, k, k.allowed); task != nil {
			t.Error("another session got the call")
		}
		task, last := c.here.SubscribeExpected("creator", r, k, k.allowed)
		k.want(t, "QUEUED", "RUNNING")
		if task == nil || task.State != store.TaskRunning || last != 2 || c.db.reads.Load() > 0 {
			t.Errorf("got %+v at seq %d, after %d reads", task, last, c.db.reads.Load())
		}

		// An event of another gateway makes the collected events incomplete.
		c.here.Expect("creator", "c")
		c.create(store.Task{ID: "c", Owner: "us::u::"})
		c.there.Announce("c")
		if task, _ := c.here.SubscribeExpected("creator", &request{TaskId: "c", SubscriptionId: "t"}, k, k.allowed); task != nil {
			t.Error("the subscription would miss an event")
		}
	})
}

func TestSubscriptionsEndAsRequested(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.write(0, "x", "y", "z")
		c.subscribe(c.here, &request{AfterSeq: 3, Until: aetherv1.SubscribeTaskEvents_UNTIL_STORED}).want(t, "y", "z", "END_STORED")
		c.subscribe(c.here, &request{AfterSeq: 2, MaxBytes: 100}).want(t, "x", "y", "END_LIMIT")
		quiet, asked := c.subscribe(c.here, &request{SkipOutput: true}), c.subscribe(c.here, &request{AfterSeq: 5, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING})
		c.move("a", store.TaskWaitingInput, "which?")
		asked.want(t, "which?", "END_WAITING")
		c.move("a", store.TaskCancelled, "")
		quiet.want(t, "QUEUED", "RUNNING", "which?", "CANCELLED", "END_TERMINAL")
		c.subscribe(c.here, &request{AfterSeq: 7}).want(t, "END_TERMINAL")
	})
}

func TestInvalidSubscriptionsAreRejected(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		try := func(r *request, code wireerr.Code) {
			t.Helper()
			wantCode(t, c.trySubscribe(c.here, r, &sink{}), code)
		}
		try(&request{SubscriptionId: "s", AfterSeq: 3}, wireerr.OutOfRange)
		try(&request{}, wireerr.InvalidArgument)
		try(&request{SubscriptionId: "s", Until: 99}, wireerr.InvalidArgument)
		for i := range maxSubscriptions {
			try(&request{SubscriptionId: fmt.Sprint(i), AfterSeq: 2}, "")
		}
		try(&request{SubscriptionId: "0"}, wireerr.InvalidArgument)
		try(&request{SubscriptionId: "s"}, wireerr.RateLimited)
		c.here.Unsubscribe("reader", "0")
		try(&request{SubscriptionId: "0"}, "")
	})
}

func TestReaderWithNewsDisplacesTheOldestOfAFullSession(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		for range maxSubscriptions - 2 {
			c.subscribe(c.here, &request{AfterSeq: 2}) // these expect no END_LIMIT
		}
		oldest := c.subscribe(c.here, &request{AfterSeq: 2, MaxBytes: 1000})
		time.Sleep(time.Millisecond)
		younger := c.subscribe(c.here, &request{AfterSeq: 2, MaxBytes: 1000})
		wantCode(t, c.trySubscribe(c.here, &request{SubscriptionId: "too early"}, &sink{}), wireerr.RateLimited)
		time.Sleep(minTurn)
		wantCode(t, c.trySubscribe(c.here, &request{SubscriptionId: "no news", AfterSeq: 2}, &sink{}), wireerr.RateLimited)

		c.subscribe(c.here, &request{}).want(t, "QUEUED", "RUNNING")
		oldest.want(t, "END_LIMIT")
		younger.want(t)
		c.subscribe(c.here, &request{AfterSeq: 1}).want(t, "RUNNING")
		younger.want(t, "END_LIMIT")
		wantCode(t, c.trySubscribe(c.here, &request{SubscriptionId: "none left"}, &sink{}), wireerr.RateLimited)
	})
}

func TestEndedSessionGetsNothing(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k, f := c.subscribe(c.here, &request{AfterSeq: 2}), c.follow(c.here, &followOp{}, "a")
		k.want(t) // waits for the first read, which Forget would not interrupt
		c.here.Forget("reader")
		c.move("a", store.TaskCompleted, "")
		k.want(t)
		f.want(t)
	})
}

func TestSlowReaderDelaysNoOtherAndMissesNothing(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		slow, quick := c.subscribe(c.here, &request{AfterSeq: 2}), c.subscribe(c.here, &request{AfterSeq: 2})
		slow.full.Store(true)
		c.write(0, slices.Repeat([]string{strings.Repeat("x", pageBytes/2)}, 5)...)
		c.move("a", store.TaskCompleted, "")
		want := append(slices.Repeat([]string{"65536 bytes"}, 5), "COMPLETED", "END_TERMINAL")
		quick.want(t, want...)
		time.Sleep(time.Second)
		slow.want(t)
		slow.full.Store(false)
		time.Sleep(sinkBackoff)
		slow.want(t, want...)
	})
}

func TestSubscriptionOutlastsAFailedRead(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.db.down.Store(true)
		k := c.subscribe(c.here, &request{})
		k.want(t)
		c.db.down.Store(false)
		time.Sleep(storeBackoff)
		k.want(t, "QUEUED", "RUNNING")
	})
}

func TestPollReplacesALostNotice(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k, f := c.subscribe(c.there, &request{}), c.follow(c.there, &followOp{}, "a")
		k.want(t, "QUEUED", "RUNNING")
		c.loseNotices.Store(true)
		c.write(0, "x")
		c.move("a", store.TaskCancelled, "")
		k.want(t)
		time.Sleep(pollEvery)
		f.want(t, "a RUNNING>CANCELLED")
		time.Sleep(pollEvery)
		k.want(t, "x", "CANCELLED", "END_TERMINAL")
		f.want(t)
	})
}

func TestPollEndsAReaderThatHasLostItsPermission(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k := c.subscribe(c.here, &request{AfterSeq: 2})
		k.denied.Store(true)
		time.Sleep(pollEvery)
		k.want(t, "END_ERROR ERR_NOT_FOUND")
		c.write(0, "secret")
		k.want(t)
	})
}

func TestPollEndsAReaderOfEventsThatTheDatabaseHasLost(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		k := c.subscribe(c.there, &request{})
		k.want(t, "QUEUED", "RUNNING")
		c.there.hub.offer(nil, []store.TaskEvent{{TaskID: "a", Seq: 3, Kind: store.EventText, Data: []byte("lost")}})
		k.want(t, "lost")
		c.move("a", store.TaskCancelled, "") // its event takes the lost seq
		time.Sleep(2 * pollEvery)
		k.want(t, "END_ERROR ERR_OUT_OF_RANGE")
	})
}
