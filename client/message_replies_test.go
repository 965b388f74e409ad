package client

import (
	"bytes"
	"context"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func (p *peer) copyReply(to *aetherv1.SendMessage, messageID string) {
	p.t.Helper()
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Reply{Reply: &aetherv1.IncomingMessage{
		SourceTopic: to.GetTargetTopic(), Topic: to.GetMetadata()[ReplyTo], MessageId: messageID,
		Metadata: map[string]string{CorrelationID: to.GetMetadata()[CorrelationID]},
	}}})
}

// startRequest returns the request's frame, and a channel with its reply or nil.
func startRequest(ctx context.Context, c *Client, p *peer) (*aetherv1.SendMessage, <-chan *Message) {
	answer := make(chan *Message, 1)
	go func() {
		m, _ := c.Request(ctx, "ag::demo::x::1", nil)
		answer <- m
	}()
	s := p.nextSend()
	p.receipt(s)
	return s, answer
}

func TestOriginalOfACopiedReplyIsAcknowledgedSilently(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o, notices := g.options(), make(chan Notice, 10)
		o.DedupeWindow, o.OnNotice = -1, func(n Notice) { notices <- n }
		c, p := g.connect(o, g.welcomePatiently)
		expect(t, notices)
		s, answer := startRequest(t.Context(), c, p)
		p.copyReply(s, "first")
		if m := expect(t, answer); !s.GetAwaitReply() || m.ID != "first" {
			t.Fatalf("%v was answered by %v", s, m)
		}
		p.quiet()
		p.reply(s, 1, "first", "")
		if a := p.nextAck(); a.GetUpTo() != 1 {
			t.Errorf("ack: %v", a)
		}
		noneOf(t, notices)
		p.reply(s, 2, "second", "")
		if n, ok := expect(t, notices).(LateReply); !ok || n.Message.ID != "second" {
			t.Errorf("notice: %v", n)
		}
		g.close(c, p)
	})
}

func TestFurtherRepliesAreLoggedOnce(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		var log bytes.Buffer
		o := g.options()
		o.Logger = slog.New(slog.NewTextHandler(&log, nil))
		c, p := g.connect(o, g.welcomePatiently)
		s, answer := startRequest(t.Context(), c, p)
		for i, id := range []string{"first", "second", "third"} {
			p.reply(s, uint64(i+1), id, "")
		}
		expect(t, answer)
		p.nextAck()
		g.close(c, p)
		if text := log.String(); strings.Count(text, "dropped a reply") != 1 || !strings.Contains(text, "message_id=second") {
			t.Errorf("log: %s", text)
		}
	})
}

func TestPendingRequestsAreRegisteredAgain(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		s, answer := startRequest(t.Context(), c, p)
		pass(time.Minute)
		g.cut()
		p = g.welcomePatiently()
		if f := p.next().GetAwaitReplies(); !slices.Equal(f.GetResume(), []string{s.GetMetadata()[CorrelationID]}) || f.GetAgeMs() < 60_000 {
			t.Fatalf("first frame: %v", f)
		}
		p.copyReply(s, "reply")
		if expect(t, answer) == nil {
			t.Error("the request failed")
		}
		g.close(c, p)
	})
}

func TestUnansweredRequestsAreCancelled(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		var ids []string
		for range cancelBatch {
			ctx, cancel := context.WithCancel(t.Context())
			s, answer := startRequest(ctx, c, p)
			ids = append(ids, s.GetMetadata()[CorrelationID])
			cancel()
			expect(t, answer)
		}
		startSend(t.Context(), t, c, "a", "next")
		cancelled := p.next().GetAwaitReplies().GetCancel()
		if !slices.Equal(slices.Sorted(slices.Values(cancelled)), slices.Sorted(slices.Values(ids))) {
			t.Errorf("cancelled %q", cancelled)
		}
		p.receipt(p.expectSend("next"))
		g.close(c, p)
	})
}
