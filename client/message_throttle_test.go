package client

import (
	"context"
	"errors"
	"strconv"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// throttle rejects s as a send at or behind the throttled send from.
func (p *peer) throttle(s, from *aetherv1.SendMessage, after time.Duration) {
	p.t.Helper()
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Error{Error: &aetherv1.ErrorResponse{
		Code: string(CodeRateLimited), Retryable: true, RequestId: s.GetRequestId(), RetryAfterMs: after.Milliseconds(),
		Details: map[string]string{detailThrottledFrom: strconv.FormatUint(from.GetSequence(), 10)},
	}}})
}

// expectSend checks the payload of the next send.
func (p *peer) expectSend(payload string) *aetherv1.SendMessage {
	p.t.Helper()
	s := p.nextSend()
	if string(s.GetPayload()) != payload {
		p.t.Fatalf("sent %q, want %q", s.GetPayload(), payload)
	}
	return s
}

func startSend(ctx context.Context, t *testing.T, c *Client, to, payload string, opts ...SendOption) *Pending {
	t.Helper()
	pending, err := c.SendAsync(ctx, to, []byte(payload), opts...)
	if err != nil {
		t.Fatal(err)
	}
	return pending
}

func TestThrottledSendsReturnInOrder(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		first := startSend(t.Context(), t, c, "a", "1")
		if _, err := c.Post(t.Context(), "a", []byte("2")); err != nil {
			t.Fatal(err)
		}
		one, two := p.expectSend("1"), p.expectSend("2")
		p.throttle(two, one, 0) // the errors may overtake each other
		p.quiet()               // the first send is still unanswered
		p.throttle(one, one, 3*time.Second)
		p.quiet()
		startSend(t.Context(), t, c, "a", "3")
		startSend(t.Context(), t, c, "b", "other address")
		p.receipt(p.expectSend("other address"))
		p.quiet()
		for i, want := range []string{"1", "2", "3"} {
			s := p.expectSend(want)
			if (s.GetResumesFrom() == one.GetSequence()) != (i == 0) {
				t.Errorf("send %s resumes from %d", want, s.GetResumesFrom())
			}
			p.receipt(s)
		}
		if r, err := first.Wait(t.Context()); err != nil || r.MessageID != one.GetMessageId() {
			t.Errorf("%+v, %v", r, err)
		}
		g.close(c, p)
	})
}

func TestThrottledSendEndsWithItsContextOrAfterThirtySeconds(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		long, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		began := time.Now()
		hasty, plain := startSend(short, t, c, "a", "1"), startSend(t.Context(), t, c, "a", "2")
		patient := startSend(long, t, c, "a", "3")
		one := p.expectSend("1")
		for _, s := range []*aetherv1.SendMessage{one, p.expectSend("2"), p.expectSend("3")} {
			p.throttle(s, one, 35*time.Second)
		}
		if _, err := hasty.Wait(t.Context()); CodeOf(err) != CodeRateLimited || !NotStored(err) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("with a deadline: %v", err)
		}
		if _, err := plain.Wait(t.Context()); CodeOf(err) != CodeRateLimited || !SafeToRetry(err) || time.Since(began) != throttleLimit {
			t.Errorf("without a deadline, after %s of the fake clock: %v", time.Since(began), err)
		}
		s := p.expectSend("3")
		if s.GetResumesFrom() != one.GetSequence() {
			t.Errorf("the abandoned send still blocks the address: %v", s)
		}
		p.receipt(s)
		if _, err := patient.Wait(t.Context()); err != nil {
			t.Error(err)
		}
		g.close(c, p)
	})
}

func TestThrottlingCostsNoRetriesAndSurvivesAReconnect(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		pending := startSend(t.Context(), t, c, "a", "1")
		for range maxWrites + 1 {
			s := p.expectSend("1")
			p.throttle(s, s, 0)
		}
		p.expectSend("1")
		startSend(t.Context(), t, c, "a", "2")
		g.cut()
		p = g.welcomePatiently()
		p.receipt(p.expectSend("1"))
		p.receipt(p.expectSend("2"))
		if _, err := pending.Wait(t.Context()); err != nil {
			t.Error(err)
		}
		g.close(c, p)
	})
}

func TestSynchronousSenderRegainsItsSpeed(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		startSend(t.Context(), t, c, "a", "x")
		s := p.expectSend("x")
		p.throttle(s, s, 0)
		p.receipt(p.expectSend("x"))
		resumed := time.Now()
		for range 200 {
			startSend(t.Context(), t, c, "a", "x")
			p.receipt(p.expectSend("x"))
		}
		if ticks := time.Since(resumed) / throttleTick; ticks > 8 {
			t.Errorf("200 sends took %d ticks of the fake clock", ticks)
		}
		g.close(c, p)
	})
}

func TestFailFastAsksForNoOrder(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		for _, global := range []bool{false, true} {
			o, opts := g.options(), []SendOption{WithFailFast()}
			o.FailFast = global
			if global {
				opts = nil
			}
			c, p := g.connect(o, g.welcomePatiently)
			pending := startSend(t.Context(), t, c, "a", "1", opts...)
			s := p.expectSend("1")
			p.refusal(s.GetRequestId(), string(CodeRateLimited), true)
			if _, err := pending.Wait(t.Context()); CodeOf(err) != CodeRateLimited || s.GetSequence() != 0 {
				t.Errorf("sequence %d: %v", s.GetSequence(), err)
			}
			if _, err := c.Post(t.Context(), "a", []byte("2"), opts...); err != nil || p.expectSend("2").GetRequestId() != "" {
				t.Errorf("a fail-fast Post asks for a receipt, or failed: %v", err)
			}
			g.close(c, p)
		}
	})
}

// A Post has a receipt only to outlast throttling, and the program never sees it.
func TestPostToAPoolWithoutConsumersIsANotice(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o, notices := g.options(), make(chan Notice, 10)
		o.OnNotice = func(n Notice) { notices <- n }
		c, p := g.connect(o, g.welcomePatiently)
		expect(t, notices) // Connected
		id, err := c.Post(t.Context(), "tb::demo::x", []byte("1"))
		if err != nil {
			t.Fatal(err)
		}
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: &aetherv1.SendReceipt{
			RequestId: p.expectSend("1").GetRequestId(), Status: aetherv1.SendReceipt_STATUS_STORED, NoConsumers: true,
		}}})
		if n, ok := expect(t, notices).(Refused); !ok || n.Err.Code != CodeNotFound || n.Err.MessageID != id || n.Err.To != "tb::demo::x" {
			t.Errorf("notice: %v", n)
		}
		g.close(c, p)
	})
}
