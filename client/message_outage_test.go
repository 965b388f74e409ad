package client

import (
	"bytes"
	"context"
	"log/slog"
	"strconv"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// failLog rejects a send as a gateway does whose log is unavailable.
func (p *peer) failLog(s *aetherv1.SendMessage, code Code, after time.Duration) {
	p.t.Helper()
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Error{Error: &aetherv1.ErrorResponse{
		Code: string(code), Retryable: true, RequestId: s.GetRequestId(), RetryAfterMs: after.Milliseconds(),
		Details: map[string]string{detailThrottledFrom: strconv.FormatUint(s.GetSequence(), 10), "reason": "log_unavailable"},
	}}})
}

func mustPost(t *testing.T, c *Client, payload string) {
	t.Helper()
	if _, err := c.Post(t.Context(), "a", []byte(payload)); err != nil {
		t.Fatal(err)
	}
}

func TestPostOutlastsAnOutageAndAReconnect(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		mustPost(t, c, "1")
		first := p.expectSend("1")
		for s, began := first, time.Now(); time.Since(began) < 100*time.Second; s = p.expectSend("1") {
			p.failLog(s, CodePublishFailed, 0)
		}
		g.cut()
		p = g.welcomePatiently()
		s := p.expectSend("1")
		if s.GetMessageId() != first.GetMessageId() {
			t.Error("the retry has another id")
		}
		p.receipt(s)
		g.close(c, p)
	})
}

func TestLimitsOfAnOutage(t *testing.T) {
	for name, test := range map[string]struct {
		waits          bool
		code           Code
		timeout, after time.Duration
	}{
		"by default":             {false, CodeUnavailable, 0, 0},
		"not stored":             {true, CodeUnavailable, 0, 2 * time.Minute},
		"unconfirmed":            {true, CodePublishFailed, 0, 2 * time.Minute},
		"short deadline":         {true, CodePublishFailed, 10 * time.Second, 10 * time.Second},
		"long deadline":          {true, CodeUnavailable, 3 * time.Minute, 3 * time.Minute},
		"until the id is unsafe": {true, CodePublishFailed, time.Hour, 9 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				o.WaitForLog = test.waits
				c, p := g.connect(o, g.welcomePatiently)
				ctx, began := t.Context(), time.Now()
				if test.timeout > 0 {
					var cancel func()
					ctx, cancel = context.WithTimeout(ctx, test.timeout)
					defer cancel()
				}
				pending := startSend(ctx, t, c, "a", "1")
				p.failLog(p.expectSend("1"), test.code, time.Hour)
				_, err := pending.Wait(t.Context())
				took := time.Since(began).Round(time.Second)
				if CodeOf(err) != test.code || NotStored(err) != (test.code == CodeUnavailable) || took != test.after {
					t.Errorf("after %s of the fake clock: %v", took, err)
				}
				g.close(c, p)
			})
		})
	}
}

func TestSendBehindAWaitingPostFailsInTime(t *testing.T) {
	for name, test := range map[string]struct {
		room  int
		pause time.Duration
		want  Code
	}{
		"held":         {2, 10 * time.Second, CodeUnavailable},
		"without room": {1, 10 * time.Second, CodeUnavailable},
		"written late": {2, 4 * time.Second, CodePublishFailed},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				o.MaxPending = test.room
				c, p := g.connect(o, g.welcomePatiently)
				mustPost(t, c, "1")
				p.failLog(p.expectSend("1"), CodePublishFailed, test.pause)
				pass(time.Millisecond)
				ctx, cancel := context.WithTimeout(t.Context(), 6*time.Second)
				defer cancel()
				if _, err := c.Send(ctx, "a", []byte("2")); CodeOf(err) != test.want || !SafeToRetry(err) || ctx.Err() != nil {
					t.Errorf("%v; the context: %v", err, ctx.Err())
				}
				p.receipt(p.expectSend("1"))
				if test.want == CodePublishFailed {
					p.expectSend("2")
				}
				g.close(c, p)
			})
		})
	}
}

func TestCloseDuringAnOutageReportsThePost(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		var log bytes.Buffer
		o := g.options()
		o.OnNotice, o.Logger = nil, slog.New(slog.NewTextHandler(&log, nil))
		c, p := g.connect(o, g.welcomePatiently)
		mustPost(t, c, "1")
		p.failLog(p.expectSend("1"), CodePublishFailed, time.Minute)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := c.Close(ctx); err == nil || !strings.Contains(log.String(), "may have been stored") {
			t.Errorf("%v, with the log:\n%s", err, &log)
		}
	})
}

func TestAClientWithAHandlerWaitsForTheLog(t *testing.T) {
	handler := func(context.Context, *Message) error { return nil }
	for name, test := range map[string]struct {
		configure func(*Options)
		serves    bool
		waits     time.Duration
	}{
		"of messages": {configure: func(o *Options) { o.Handler = handler }, waits: outageLimit},
		"of tasks":    {configure: func(o *Options) { o.TaskHandler = func(context.Context, *TaskRun) error { return nil } }, waits: outageLimit},
		"of calls":    {configure: func(*Options) {}, serves: true, waits: outageLimit},
		"turned off":  {configure: func(o *Options) { o.Handler, o.NoWaitForLog = handler, true }},
		"of a user":   {configure: func(o *Options) { o.Handler, o.Identity = handler, User("ann", "tab") }},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				test.configure(&o)
				c, p := g.connect(o, g.welcomePatiently)
				if test.serves {
					go func() { _ = c.Serve(t.Context(), func(context.Context, *Call) error { return nil }) }() // it ends with the client
					p.next()
				}
				pending, began := startSend(t.Context(), t, c, "a", "1"), time.Now()
				p.failLog(p.expectSend("1"), CodeUnavailable, time.Hour)
				_, err := pending.Wait(t.Context())
				if took := time.Since(began).Round(time.Second); CodeOf(err) != CodeUnavailable || took != test.waits {
					t.Errorf("after %s of the fake clock: %v", took, err)
				}
				g.close(c, p)
			})
		})
	}
}
