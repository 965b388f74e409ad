package client

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestUnansweredSendsAreRepeatedInOrder(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		var sent []*Pending
		var ids []string
		for i := range 10 {
			sent = append(sent, sendAsync(t, c, "ag::demo::x::1", fmt.Sprint(i)))
			s := p.nextSend()
			ids = append(ids, s.GetMessageId())
			if i == 0 || i == 4 {
				p.receipt(s)
			}
		}
		synctest.Wait()
		g.cut()
		sent = append(sent, sendAsync(t, c, "ag::demo::x::1", "10")) // between two sessions
		p = g.welcome()
		if got := p.init.GetResumeSessionId(); got != "session-" {
			t.Errorf("resumes %q", got)
		}
		for i := range 11 {
			if i == 0 || i == 4 {
				continue
			}
			s := p.nextSend()
			if string(s.GetPayload()) != fmt.Sprint(i) || i < 10 && s.GetMessageId() != ids[i] {
				t.Errorf("repeat of %d: %v", i, s)
			}
			p.receipt(s)
		}
		for i, s := range sent {
			if got := outcomeOf(t, s); got.err != nil || got.receipt.Outcome != OutcomeStored {
				t.Errorf("send %d: %+v", i, got)
			}
		}
		if !c.Session().Resumed {
			t.Error("not resumed")
		}
		p.quiet()
		g.close(c, p)
	})
}

// Across a reconnect, no message is handled twice or lost.
func TestDeliveriesOverABreak(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		got := make(chan *Message, 10)
		release := make(chan error)
		o.Handler = func(_ context.Context, m *Message) error { got <- m; return <-release }
		c, p := g.connect(o, g.welcome)
		for i := range 4 { // 0 will be done, 1 in the handler, 2 and 3 queued
			p.deliver(uint64(i+1), fmt.Sprint("m", i), fmt.Sprint(i))
		}
		expect(t, got)
		release <- nil
		expect(t, got)
		p.nextAck()
		synctest.Wait()
		g.cut()
		p = g.welcome()
		p.quiet()
		for i := range 5 {
			p.deliver(uint64(i+1), fmt.Sprint("m", i), fmt.Sprint(i))
		}
		if a := p.nextAck(); a.GetUpTo() != 1 {
			t.Errorf("the acknowledgement that was lost is said again: %v", a)
		}
		noneOf(t, got)
		release <- nil
		if a := p.nextAck(); a.GetUpTo() != 2 {
			t.Errorf("what was in hand is acknowledged in the new session: %v", a)
		}
		for i := 2; i < 5; i++ {
			if m := expect(t, got); string(m.Payload) != fmt.Sprint(i) {
				t.Errorf("%s instead of %d", m.Payload, i)
			}
			release <- nil
		}
		if a := p.nextAck(); a.GetUpTo() != 5 {
			t.Errorf("ack: %v", a)
		}
		g.close(c, p)
	})
}

// Delivery ids belong to a session, so an old id may now mean another message.
func TestDeliveryIDsRestartWithEachSession(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		take := func() *Message {
			t.Helper()
			m, err := c.Receive(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return m
		}
		p.deliver(1, "a", "")
		take().Ack()
		p.nextAck()
		p.deliver(2, "b", "")
		b := take()
		g.cut()
		p = g.welcome()
		p.deliver(1, "b", "")
		p.deliver(2, "c", "")
		take()
		b.Ack()
		if a := p.nextAck(); a.GetUpTo() != 1 || len(a.GetIds()) > 0 {
			t.Errorf("ack: %v", a)
		}
		p.quiet()
		g.close(c, p)
	})
}

// The backoff keeps growing if a gateway accepts sessions and drops them at once.
func TestShortSessionsDoNotResetTheBackoff(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		sessions := 0
		for began := time.Now(); time.Since(began) < 10*time.Minute; sessions++ {
			p.finish(status.Error(codes.Unavailable, "no"))
			p = g.welcome()
		}
		if sessions > 250 { // 120 on average; about 6000 if each session reset the backoff
			t.Errorf("%d sessions in ten minutes", sessions)
		}
		g.close(c, p)
	})
}

// The clients of an overloaded gateway must not return together.
func TestUnansweredHandshakesAreRetriedWithJitter(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, _ := g.connect(g.options(), g.welcome)
		g.cut()
		g.accept()
		var pauses []time.Duration
		for range 60 {
			began := time.Now()
			g.accept()
			pauses = append(pauses, time.Since(began)-DefaultConnectTimeout)
		}
		least, most := slices.Min(pauses[10:]), slices.Max(pauses[10:])
		if pauses[0] > 2*DefaultMinBackoff || least < 0 || most > DefaultMaxBackoff || most-least < DefaultMaxBackoff/2 {
			t.Errorf("the pauses after the time limit: %v", pauses)
		}
		g.close(c, g.welcome())
	})
}

// Handled, failed or dropped while there was no session.
func TestVerdictsBetweenSessions(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		var ms []*Message
		for i := range 3 {
			p.deliver(uint64(i+1), fmt.Sprint("m", i), fmt.Sprint(i))
			m, err := c.Receive(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			ms = append(ms, m)
		}
		g.cut()
		synctest.Wait()
		ms[0].Ack()
		ms[1].Nack("failed")
		ms[2].Drop("hopeless")
		p = g.welcome()
		for i := range 3 {
			p.deliver(uint64(i+1), fmt.Sprint("m", i), fmt.Sprint(i))
		}
		requeued := map[uint64]bool{}
		for upTo := uint64(0); upTo < 3; {
			a := p.nextAck()
			upTo = max(upTo, a.GetUpTo())
			for _, n := range a.GetNack() {
				requeued[n.GetDeliveryId()] = n.GetRequeue()
			}
		}
		if !maps.Equal(requeued, map[uint64]bool{2: true, 3: false}) {
			t.Errorf("the nacks, and whether each asks for a retry: %v", requeued)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if m, err := c.Receive(ctx); err == nil {
			t.Errorf("the program got %s again", m.ID)
		}
		g.close(c, p)
	})
}

func TestDeadGatewayIsFound(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		notices := make(chan Notice, 10)
		o.OnNotice = func(n Notice) { notices <- n }
		c, p := g.connect(o, g.welcome)
		expect(t, notices)
		for range 4 { // heartbeats keep it alive
			pass(15 * time.Second)
			p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}})
		}
		heard := time.Now()
		synctest.Wait()
		p = g.welcome() // a new connection, although the old one never ended
		if silent := time.Since(heard); silent < 45*time.Second || silent > 46*time.Second {
			t.Errorf("reconnected after %s of silence", silent)
		}
		if n, ok := expect(t, notices).(Disconnected); !ok || n.Final || CodeOf(n.Err) != CodeConnection {
			t.Errorf("notice: %v", n)
		}
		if _, ok := expect(t, notices).(Connected); !ok {
			t.Error("no Connected notice")
		}
		g.close(c, p)
	})
}

func TestKeepsTryingWhileTheGatewayIsAway(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, _ := g.connect(g.options(), g.welcome)
		g.refuse(true)
		g.cut()
		synctest.Wait()
		pending := sendAsync(t, c, "ag::demo::x::1", "patient")
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err := c.Send(ctx, "ag::demo::x::1", []byte("impatient")); CodeOf(err) != CodeNotSent || !NotStored(err) {
			t.Errorf("error: %v", err)
		}
		pass(time.Hour)
		if c.Err() != nil {
			t.Errorf("gave up: %v", c.Err())
		}
		g.refuse(false)
		p := g.welcome()
		p.receipt(p.nextSend())
		if got := outcomeOf(t, pending); got.err != nil {
			t.Errorf("%+v", got)
		}
		g.close(c, p)
	})
}

// A retry is safe only while the gateway remembers the id. A send that
// breaks every session must not be retried forever.
func TestUnsafeRetries(t *testing.T) {
	unknown := func(t *testing.T, s *Pending, safe bool) {
		t.Helper()
		if got := outcomeOf(t, s); CodeOf(got.err) != CodeUnknownOutcome || NotStored(got.err) || SafeToRetry(got.err) != safe {
			t.Errorf("%+v", got)
		}
	}
	t.Run("too late", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, p := g.connect(g.options(), g.welcome)
			s := sendAsync(t, c, "ag::demo::x::1", "")
			p.nextSend()
			g.refuse(true)
			g.cut()
			pass(repeatFor + time.Second)
			g.refuse(false)
			p = g.welcome()
			unknown(t, s, false)
			p.quiet()
			g.close(c, p)
		})
	})
	t.Run("too often", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, p := g.connect(g.options(), g.welcome)
			s := sendAsync(t, c, "ag::demo::x::1", "")
			for range maxWrites {
				p.nextSend()
				p.finish(status.Error(codes.Internal, "it hurts"))
				p = g.welcome()
			}
			unknown(t, s, true)
			g.close(c, p)
		})
	})
}

func TestForceDisconnectIsFinal(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		p.signal(&aetherv1.Signal{Type: aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT, Reason: "kicked", Code: "SUPERSEDED"})
		expect(t, c.Done())
		e, _ := errors.AsType[*Error](c.Err())
		if e == nil || e.Code != CodeDisconnected || e.Details["code"] != "SUPERSEDED" {
			t.Errorf("Err: %v", c.Err())
		}
	})
}

func TestGatewayThatIsGoing(t *testing.T) {
	t.Run("ends the stream", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, p := g.connect(g.options(), g.welcome)
			under := sendAsync(t, c, "ag::demo::x::1", "under way")
			s := p.nextSend()
			began := time.Now()
			p.signal(&aetherv1.Signal{Type: aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT, ReconnectAfterMs: 3000})
			synctest.Wait()
			later := sendAsync(t, c, "ag::demo::x::1", "later")
			p.quiet() // a new send would be refused here
			p.receipt(s)
			if got := outcomeOf(t, under); got.err != nil {
				t.Errorf("%+v", got)
			}
			p.finish(status.Error(codes.Unavailable, "going"))
			p = g.welcome()
			if took := time.Since(began); took < 3*time.Second || took > 4*time.Second {
				t.Errorf("came back after %s", took)
			}
			p.receipt(p.nextSend())
			if got := outcomeOf(t, later); got.err != nil {
				t.Errorf("%+v", got)
			}
			g.close(c, p)
		})
	})
	t.Run("lingers", func(t *testing.T) {
		bubble(t, func(t *testing.T, g *gateway) {
			c, p := g.connect(g.options(), g.welcome)
			began := time.Now()
			p.signal(&aetherv1.Signal{Type: aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT, ReconnectAfterMs: 3000})
			next := g.welcome()
			if took := time.Since(began); took < 3*time.Second || took > 4*time.Second {
				t.Errorf("came back after %s", took)
			}
			select {
			case <-p.eof:
				t.Error("half-closed: for a task that means that it is completed")
			default:
			}
			g.close(c, next)
		})
	})
}
