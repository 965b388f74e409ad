package client

import (
	"context"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// test/conformance shows the rules for the results of tasks, calls and steps.

// postingOptions are those of an agent whose handler posts each payload that begins with "post".
func (g *gateway) postingOptions(handled chan<- string) Options {
	o := g.options()
	o.Handler = func(ctx context.Context, m *Message) (err error) {
		if strings.HasPrefix(string(m.Payload), "post") {
			_, err = m.Client().Post(ctx, "a", m.Payload)
		}
		handled <- m.ID
		return err
	}
	return o
}

func (p *peer) expectAckUpTo(id uint64) {
	p.t.Helper()
	if ack := p.nextAck(); ack.GetUpTo() != id {
		p.t.Fatalf("got %v, want the ack up to %d", ack, id)
	}
}

func TestAnAckWaitsForItsPostsButTheNextHandlerDoesNot(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.postingOptions(make(chan string, 2)), g.welcomePatiently)
		p.deliver(1, "m1", "post")
		post := p.expectSend("post")
		p.deliver(2, "m2", "plain")
		if ack := p.nextAck(); ack.GetUpTo() != 0 || len(ack.GetIds()) != 1 || ack.GetIds()[0] != 2 {
			t.Errorf("got %v, want only the ack of the second message", ack)
		}
		p.quiet()
		p.receipt(post)
		p.expectAckUpTo(2)
		g.close(c, p)
	})
}

func TestAFailedPostTurnsTheAckIntoANack(t *testing.T) {
	for name, configure := range map[string]func(*Options){
		"by default":     func(*Options) {},
		"with fail-fast": func(o *Options) { o.FailFast = true },
		"with an explicit ack": func(o *Options) {
			handle := o.Handler
			o.ExplicitAcks, o.Handler = true, func(ctx context.Context, m *Message) error {
				defer m.Ack()
				return handle(ctx, m)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.postingOptions(make(chan string, 1))
				configure(&o)
				c, p := g.connect(o, g.welcomePatiently)
				p.deliver(1, "m1", "post")
				post := p.expectSend("post")
				p.quiet()
				p.refusal(post.GetRequestId(), string(CodePermissionDenied), false)
				nacks := p.nextAck().GetNack()
				if len(nacks) != 1 || !nacks[0].GetRequeue() || !strings.Contains(nacks[0].GetReason(), string(CodePermissionDenied)) {
					t.Errorf("the nacks are %v", nacks)
				}
				g.close(c, p)
			})
		})
	}
}

func TestInOrderTheNextMessageWaitsForThePosts(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		handled := make(chan string, 3)
		o := g.postingOptions(handled)
		o.InOrder = true
		c, p := g.connect(o, g.welcomePatiently)
		p.deliver(1, "m1", "post")
		p.deliver(2, "m2", "plain")
		p.refusal(p.expectSend("post").GetRequestId(), string(CodeQuotaExceeded), false)
		p.receipt(p.expectSend("post"))
		if got := []string{expect(t, handled), expect(t, handled), expect(t, handled)}; strings.Join(got, " ") != "m1 m1 m2" {
			t.Errorf("the handler got %v", got)
		}
		g.close(c, p)
	})
}

func TestCloseSendsAnAckThatWaitsForPosts(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.postingOptions(make(chan string, 1)), g.welcomePatiently)
		p.deliver(1, "m1", "post")
		post := p.expectSend("post")
		closed := inBackground(func() { g.close(c, p) })
		p.quiet()
		p.receipt(post)
		p.expectAckUpTo(1)
		expect(t, closed)
	})
}

func TestALoosePostDelaysOnlyOpenWorkAndFailsNone(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		receive := func(id uint64, messageID string) *Message {
			p.deliver(id, messageID, "")
			m, err := c.Receive(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			return m
		}
		first, second := receive(1, "m1"), receive(2, "m2")
		mustPost(t, c, "loose")
		post := p.expectSend("loose")
		first.Ack()
		second.Ack()
		receive(3, "m3").Ack()
		if ack := p.nextAck(); ack.GetUpTo() != 0 || len(ack.GetIds()) != 1 || ack.GetIds()[0] != 3 {
			t.Errorf("got %v, want only the ack of the third message", ack)
		}
		p.quiet()
		p.refusal(post.GetRequestId(), string(CodePermissionDenied), false)
		p.expectAckUpTo(3)
		g.close(c, p)
	})
}

func TestCompleteTaskWaitsForEarlierPostsOnly(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		mustPost(t, c, "earlier")
		earlier := p.expectSend("earlier")
		completed := make(chan error, 1)
		go func() {
			_, err := c.CompleteTask(t.Context(), "t")
			completed <- err
		}()
		p.quiet()
		mustPost(t, c, "later")
		later := p.expectSend("later")
		p.receipt(earlier)
		p.answerTaskOp(completeOp, "")
		if err := expect(t, completed); err != nil {
			t.Error(err)
		}
		p.receipt(later)
		g.close(c, p)
	})
}

func TestABufferedPostThatExpiresFailsItsHandler(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		patient, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		for range DefaultMaxPending { // they fill the queue for longer than the handler's post waits
			if _, err := c.Post(patient, "a", nil); err != nil {
				t.Fatal(err)
			}
		}
		var sends []*aetherv1.SendMessage
		for range DefaultMaxPending { // after the first failure, the client would write no further one
			sends = append(sends, p.nextSend())
		}
		for _, send := range sends {
			p.failLog(send, CodeUnavailable, time.Hour)
		}
		began := time.Now()
		err := c.withPosts(t.Context(), func(ctx context.Context) error {
			_, err := c.Post(ctx, "a", nil)
			return err
		})
		if took := time.Since(began); CodeOf(err) != CodeUnavailable || took > outageLimit+2*time.Second {
			t.Errorf("after %s: %v", took, err)
		}
		_ = c.Close(patient) // it reports that the posts are lost
	})
}
