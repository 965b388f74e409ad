package router

import (
	"strconv"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func correlated(id string) map[string]string { return map[string]string{correlationKey: id} }

// awaits registers correlation ids.
func (s *session) awaits(ids ...string) *Replies {
	s.w.t.Helper()
	replies, err := s.sub.Replies(s.w.t.Context())
	for _, id := range ids {
		if err == nil {
			err = replies.Await(correlated(id))
		}
	}
	if err != nil {
		s.w.t.Fatal(err)
	}
	return replies
}

// replies stores a reply in an entry of its own.
func (s *session) replies(to, id, text string) {
	s.w.t.Helper()
	if err := s.sender.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), Metadata: correlated(id)}); err != nil {
		s.w.t.Fatal(err)
	}
	s.w.settled()
}

func (s *session) copied() *aetherv1.IncomingMessage {
	s.w.t.Helper()
	return s.next(func(m *aetherv1.DownstreamMessage) bool { return m.GetReply() != nil }).GetReply()
}

func TestOnlyTheFirstAwaitedReplyIsCopied(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b, c := w.agent("a", client(1)), w.agent("b", client(16)), w.agent("c", client(16))
	b.send(a.name, "backlog", "")
	a.wants("backlog")
	if err := a.awaits("x", "cancelled", "last").Cancel([]string{"cancelled"}); err != nil {
		t.Fatal(err)
	}
	b.replies(c.name, "x", "for another address")
	own := &aetherv1.SendMessage{TargetTopic: a.name, Payload: []byte("request"), Metadata: map[string]string{correlationKey: "x", replyToKey: a.name}}
	if err := a.sender.Send(own); err != nil {
		t.Fatal(err)
	}
	w.settled()
	b.replies(a.name, "cancelled", "unwanted")
	b.replies(a.name, "x", "first")
	b.replies(a.name, "x", "second")
	b.replies(a.name, "last", "last")
	for _, want := range []string{"first", "last"} {
		if m := a.copied(); string(m.GetPayload()) != want || m.GetDeliveryId() != 0 || m.GetSourceTopic() != b.name {
			t.Fatalf("copied %v, want %q", m, want)
		}
	}
	for i, want := range []string{"request", "unwanted", "first", "second", "last"} {
		a.ack(uint64(i + 1))
		a.wants(want)
	}
}

func TestResumeFindsRepliesInTheBacklog(t *testing.T) {
	t.Parallel()
	for name, cache := range map[string]int{"in memory": 0, "in the log": 1} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t, func(o *Options) { o.CacheBytes = cache })
			w.hasPosition("a")
			b := w.agent("b", client(16))
			for _, text := range []string{"first", "second", "third"} {
				b.replies("ag::w::i::a", "x", text)
			}
			a := w.agent("a", client(1))
			if err := a.awaits().Resume([]string{"x", "later"}, 0); err != nil {
				t.Fatal(err)
			}
			b.replies(a.name, "x", "fourth")
			b.replies(a.name, "later", "later")
			for _, want := range []string{"first", "later"} {
				if got := string(a.copied().GetPayload()); got != want {
					t.Fatalf("copied %q, want %q", got, want)
				}
			}
		})
	}
}

func TestLargeRepliesWaitForRoomInTheMailbox(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 4 << 20 })
	a, b := w.agent("a", client(1)), w.agent("b", client(16))
	const count = 12 // more than the mailbox takes
	large := strings.Repeat("x", 900_000)
	for i := range count {
		a.awaits(strconv.Itoa(i))
		b.replies(a.name, strconv.Itoa(i), large)
	}
	if unread := a.box.Unread(); unread > maxUnreadReplies+len(large)+1000 {
		t.Errorf("%d bytes wait in the mailbox", unread)
	}
	seen := map[string]bool{}
	for range count {
		seen[a.copied().GetMetadata()[correlationKey]] = true
	}
	if len(seen) != count {
		t.Errorf("copied %v", seen)
	}
}

func TestRegistrationsAreBounded(t *testing.T) {
	t.Parallel()
	a := setup(t).agent("a", client(1))
	replies := a.awaits()
	invalid := func(what string, err *wireerr.Error) {
		t.Helper()
		if err == nil || err.Code != wireerr.InvalidArgument {
			t.Errorf("%s: %v", what, err)
		}
	}
	invalid("no id", replies.Await(nil))
	invalid("long id", replies.Resume([]string{strings.Repeat("x", maxCorrelationID+1)}, 0))
	invalid("negative age", replies.Resume([]string{"x"}, -1))
	invalid("many cancellations", replies.Cancel(make([]string, maxAwaited+1)))
	if err := replies.Resume([]string{"0"}, 1<<62); err != nil {
		t.Fatal(err)
	}
	invalid("second resume", replies.Resume([]string{"x"}, 0))
	for i := range maxAwaited {
		a.awaits(strconv.Itoa(i))
	}
	if err := replies.Await(correlated("one more")); err == nil || err.Code != wireerr.RateLimited {
		t.Errorf("one request too many: %v", err)
	}
}
