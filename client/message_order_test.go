package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

var errDatabase = errors.New("the database is busy")

// orderedAgent is a client with InOrder, whose tries end as the test says.
type orderedAgent struct {
	*Client
	g       *gateway
	p       *peer
	started chan *Message
	steps   chan func(*Message) error
	failed  chan HandlerFailed
}

func newOrderedAgent(g *gateway) *orderedAgent {
	a := &orderedAgent{g: g, started: make(chan *Message, 1), steps: make(chan func(*Message) error), failed: make(chan HandlerFailed, 100)}
	o := g.options()
	o.InOrder, o.Logger, o.MaxBackoff, o.MinBackoff = true, slog.New(slog.DiscardHandler), time.Millisecond, time.Millisecond
	o.Handler = func(_ context.Context, m *Message) error {
		a.started <- m
		return (<-a.steps)(m)
	}
	o.OnNotice = func(n Notice) {
		if failure, ok := n.(HandlerFailed); ok {
			a.failed <- failure
		}
	}
	a.Client, a.p = g.connect(o, g.welcomePatiently)
	return a
}

// wantTry confirms the session until a try starts, and returns the time until then. Any other frame is an error.
func (a *orderedAgent) wantTry(id string, attempt int) time.Duration {
	t, began := a.g.t, time.Now()
	t.Helper()
	for {
		select {
		case m := <-a.started:
			if m.ID != id || m.Attempt != attempt {
				t.Errorf("attempt %d at %q started, want attempt %d at %q", m.Attempt, m.ID, attempt, id)
			}
			return time.Since(began)
		case f := <-a.p.in:
			a.confirm(f)
		case <-time.After(2 * time.Hour):
			t.Fatalf("attempt %d at %q did not start", attempt, id)
		}
	}
}

func (a *orderedAgent) confirm(f *aetherv1.UpstreamMessage) {
	a.g.t.Helper()
	if f.GetConnectionStatusRequest() == nil {
		a.g.t.Errorf("unexpected frame: %v", f)
		return
	}
	response := &aetherv1.ConnectionStatusResponse{RequestId: f.GetConnectionStatusRequest().GetRequestId(), Ok: true, Connected: true}
	a.p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ConnectionStatusResponse{ConnectionStatusResponse: response}})
}

func (a *orderedAgent) finish(err error) { a.steps <- func(*Message) error { return err } }

func (a *orderedAgent) succeed(deliveryID uint64) {
	a.g.t.Helper()
	a.finish(nil)
	if ack := a.p.nextAck(); ack.GetUpTo() != deliveryID {
		a.g.t.Errorf("got {%v}, want an ack up to %d", ack, deliveryID)
	}
}

func (a *orderedAgent) reconnect() {
	synctest.Wait()
	a.g.cut()
	a.p = a.g.welcomePatiently()
}

func TestInOrderBacksOffInPlaceAndThenDeadLetters(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		a.p.deliver(1, "created", "")
		a.p.deliver(2, "paid", "")
		a.wantTry("created", 1)
		longest := 200 * time.Millisecond
		for attempt := 2; attempt <= 20; attempt++ {
			a.finish(errDatabase)
			synctest.Wait()
			if !a.Handling() {
				t.Error("a backoff does not count as running work")
			}
			if took := a.wantTry("created", attempt); took > longest || took < longest*4/5 {
				t.Errorf("attempt %d began after %s, want up to a fifth less than %s", attempt, took, longest)
			}
			longest = min(2*longest, 30*time.Second)
		}
		a.finish(RetryAfter(errDatabase, time.Minute))
		want := nackOf(1, errDatabase.Error(), 0)
		want.Nack[0].DeadLetter = true
		a.p.wantAck(0, want)
		a.wantTry("paid", 1)
		a.succeed(2)
		for attempt := 1; attempt <= 20; attempt++ {
			if failure := expect(t, a.failed); failure.Message.Attempt != attempt || !errors.Is(failure.Err, errDatabase) {
				t.Errorf("failure %d is reported as %d: %v", attempt, failure.Message.Attempt, failure.Err)
			}
		}
		if a.Handling() {
			t.Error("an idle client counts as running")
		}
		g.close(a.Client, a.p)
	})
}

func TestInOrderRetriesEachKindOfFailure(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		a.p.deliver(1, "m", "text")
		a.wantTry("m", 1)
		var earlier *Message
		for i, test := range []struct {
			step  func(*Message) error
			delay time.Duration // 0 is the backoff
		}{
			{func(*Message) error { return RetryAfter(errDatabase, 7*time.Minute) }, 7 * time.Minute},
			{func(*Message) error { return RetryAfter(errDatabase, 100*time.Hour) }, time.Hour},
			{func(*Message) error { panic("a defect") }, 0},
			{func(*Message) error { runtime.Goexit(); return nil }, 0},
			{func(m *Message) error { m.NackAfter("later", time.Minute); m.Ack(); return nil }, time.Minute},
			{func(m *Message) error { earlier, m.Payload[0] = m, 'n'; return errDatabase }, 0},
		} {
			a.steps <- test.step
			if took := a.wantTry("m", i+2); test.delay > 0 && took != test.delay {
				t.Errorf("attempt %d began after %s, want %s", i+2, took, test.delay)
			}
			expect(t, a.failed)
		}
		earlier.Drop("its try has ended")
		a.steps <- func(m *Message) error {
			if string(m.Payload) != "text" || !m.Redelivered {
				t.Errorf("the last try got %q, redelivered: %v", m.Payload, m.Redelivered)
			}
			m.Ack()
			return errDatabase
		}
		a.p.wantAck(ackDelay, &aetherv1.DeliveryAck{UpTo: 1})
		pass(time.Minute)
		noneOf(t, a.started)
		g.close(a.Client, a.p)
	})
}

func TestInOrderDoesNotCountOutagesOrPostponedTries(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		a.p.deliver(1, "m", "")
		a.wantTry("m", 1)
		for range 25 {
			a.finish(fmt.Errorf("outbox: %w", Postpone(errDatabase)))
			if took := a.wantTry("m", 1); took > 5*time.Second || took < 160*time.Millisecond {
				t.Errorf("a postponed message waited for %s", took)
			}
		}
		for _, test := range []struct {
			code    Code
			attempt int
		}{{CodeUnavailable, 1}, {CodePublishFailed, 1}, {CodePermissionDenied, 2}} {
			a.steps <- func(m *Message) error {
				err := m.Client().Keys(KeySpace{}).Put(t.Context(), "key", nil, 0)
				return errors.New(err.Error()) // the handler need not keep the error's type
			}
			a.p.refusal(a.p.next().GetKvOp().GetRequestId(), string(test.code), true)
			a.wantTry("m", test.attempt)
		}
		// The redelivery arrives while the try is still running.
		a.reconnect()
		a.p.deliver(1, "m", "")
		synctest.Wait()
		a.steps <- func(m *Message) error {
			if !m.SessionEnded() {
				t.Error("the try does not see that its session has ended")
			}
			return errDatabase
		}
		a.wantTry("m", 2)
		a.steps <- func(m *Message) error {
			if m.SessionEnded() || m.Session() != a.Session() {
				t.Errorf("the try has the session %v, want the open one", m.Session())
			}
			return nil
		}
		a.p.wantAck(ackDelay, &aetherv1.DeliveryAck{UpTo: 1})
		g.close(a.Client, a.p)
	})
}

func TestInOrderWaitsForTheRedeliveryAfterASessionHasEnded(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		a.p.deliver(1, "first", "")
		a.p.deliver(2, "second", "")
		a.wantTry("first", 1)
		a.finish(RetryAfter(errDatabase, time.Minute))
		failedAt := time.Now()
		a.reconnect()
		a.p.deliver(1, "first", "")
		a.p.deliver(2, "second", "")
		a.wantTry("first", 2)
		if took := time.Since(failedAt); took != time.Minute {
			t.Errorf("a reconnect changed the delay to %s", took)
		}

		// Another process finishes both messages.
		a.finish(errDatabase)
		a.reconnect()
		pass(time.Minute)
		noneOf(t, a.started)
		a.p.deliver(1, "third", "")
		a.wantTry("third", 1)
		a.succeed(1)
		g.close(a.Client, a.p)
	})
}

func TestInOrderStartsNoTryInAnUnconfirmedSession(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		pass(time.Second)
		a.p.deliver(1, "m", "")
		request := a.p.next()
		pass(2 * time.Second) // the response waits in a buffer during a freeze
		a.confirm(request)
		request = a.p.next()
		noneOf(t, a.started)
		pass(2 * time.Second) // a gateway that is always slow stops nothing
		a.confirm(request)
		expect(t, a.started)
		a.finish(RetryAfter(errDatabase, time.Second))

		a.p.next() // it gets no response, and Close does not wait for one
		noneOf(t, a.started)
		g.close(a.Client, a.p)
		noneOf(t, a.started)
	})
}

func TestInOrderCloseLeavesTheMessageUnacknowledged(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		a := newOrderedAgent(g)
		a.p.deliver(1, "first", "")
		a.p.deliver(2, "second", "")
		a.wantTry("first", 1)
		a.finish(RetryAfter(errDatabase, time.Hour))
		synctest.Wait()
		began := time.Now()
		g.close(a.Client, a.p)
		if took := time.Since(began); took > 0 {
			t.Errorf("Close took %s", took)
		}
		a.p.wantAck(0, &aetherv1.DeliveryAck{Closing: true, Retrying: true})
		a.p.quiet()
		noneOf(t, a.started)
	})
}

func TestInOrderIsRejectedWhereItCannotHold(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(*Options){
		"pool workers":     func(o *Options) { o.Identity = Task("demo", "pool") },
		"ExplicitAcks":     func(o *Options) { o.ExplicitAcks = true },
		"needs a Handler":  func(o *Options) { o.Handler = nil },
		"Concurrency is 2": func(o *Options) { o.Concurrency = 2 },
	} {
		o := Options{Addr: "127.0.0.1:1", Identity: Agent("demo", "cart", "1"), InOrder: true}
		o.Handler = func(context.Context, *Message) error { return nil }
		change(&o)
		if err := o.fill(); CodeOf(err) != CodeInvalidArgument || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error about %s", err, want)
		}
	}
}

func TestDropAndDeadLetterCanBeToldApart(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		err              error
		drop, deadLetter bool
	}{
		{nil, false, false},
		{Postpone(errDatabase), false, false},
		{fmt.Errorf("wrapped: %w", Drop(errDatabase)), true, false},
		{Drop(DeadLetter(errDatabase)), false, true},
	} {
		if IsDrop(test.err) != test.drop || IsDeadLetter(test.err) != test.deadLetter {
			t.Errorf("%#v: IsDrop is %v, and IsDeadLetter is %v", test.err, IsDrop(test.err), IsDeadLetter(test.err))
		}
	}
}
