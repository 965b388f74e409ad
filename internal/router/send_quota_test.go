package router

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (s *session) rejected(to, text string, code wireerr.Code) *wireerr.Error {
	s.w.t.Helper()
	err := s.sender.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), RequestId: "r"})
	if err == nil || err.Code != code {
		s.w.t.Fatalf("send to %s: got %v, want %s", to, err, code)
	}
	return err
}

// A full workspace stores nothing until retention frees space. Other workspaces are not affected.
func TestByteQuota(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.ByteQuota = 10_000 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	other, err := address.Agent("other", "i", "a")
	if err != nil {
		t.Fatal(err)
	}
	neighbour := w.join(&acl.Principal{Kind: acl.Agent, Address: other, Workspace: "other"}, other.String(), client(0), Reads{Exclusive: []string{other.String()}})
	text := strings.Repeat("x", 1000)
	stored := 0
	for ; ; stored++ {
		if stored > 10 {
			t.Fatal("more is stored than may be")
		}
		if w.r.MessageBytes("w")+queuedSendOverhead+1000 > 10_000 {
			break
		}
		a.send(b.name, text, "r")
		a.answer()
		w.settled()
	}
	e := a.rejected(b.name, text, wireerr.QuotaExceeded)
	if e.Retryable || e.Details["limit"] != "10000" || e.Details["unit"] != "bytes" {
		t.Errorf("the error is %+v", e)
	}
	neighbour.send(neighbour.name, text, "r")
	neighbour.answer()
	w.settled()
	if n := len(w.inLog(b.name)); n != stored {
		t.Errorf("%d messages are stored, %d were accepted", n, stored)
	}
	if got := w.r.quotas.usage.Of("other"); got < 1000 || got > 1300 {
		t.Errorf("the other workspace has %d bytes", got)
	}
	entries := w.log.Entries(0)
	w.log.Trim(0, entries[len(entries)-2].Offset)
	w.r.quotas.usage.Trim(t.Context())
	a.send(b.name, "again", "r")
}

// Sends in flight and the other kinds of data count, and the retry of a stored send needs no room.
func TestByteQuotaHoldsInABurst(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.ByteQuota, o.BesideMessages = 100_000, func(string) int64 { return 45_000 } })
	a, text := w.agent("a", client(0)), strings.Repeat("x", 10_000)
	first := &aetherv1.SendMessage{TargetTopic: absent, Payload: []byte(text), MessageId: "first", RequestId: "first"}
	if err := a.sender.Send(first); err != nil {
		t.Fatal(err)
	}
	a.answer()
	w.settled()
	w.log.Stall(true)
	for range 4 {
		a.send(absent, text, "")
	}
	a.rejected(absent, text, wireerr.QuotaExceeded)
	w.log.Stall(false)
	w.settled()
	if got := w.r.MessageBytes("w"); got < 50_000 || got > 52_000 {
		t.Errorf("five messages count as %d bytes", got)
	}
	if err := a.sender.Send(first); err != nil {
		t.Errorf("the retry of a stored send: %v", err)
	}
}

// The error names the limit and the retry delay. A message that can never pass gets no delay.
func TestThrottledSendHasNoEffect(t *testing.T) {
	t.Parallel()
	w := setup(t)
	now := time.Now()
	l := limits.New(limits.Options{Identity: limits.Rate{Messages: 1, Bytes: 1 << 30}, Now: func() time.Time { return now }})
	t.Cleanup(l.Close)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	account, err := l.Open(t.Context(), limits.Party{Identity: a.name, Workspace: "w"})
	if err != nil {
		t.Fatal(err)
	}
	defer account.Close()
	a.sender.Limit(account)
	a.send(b.name, "1", "1")
	a.send(b.name, "2", "2")
	e := a.rejected(b.name, "3", wireerr.RateLimited)
	if !e.Retryable || e.RetryAfter <= 0 || e.RetryAfter > 1100*time.Millisecond || e.Details["scope"] != "identity" || e.Details["limit"] != "1" || e.Details["topic"] != b.name {
		t.Errorf("the error is %+v", e)
	}
	a.rejected("ag::other::i::x", "3", wireerr.PermissionDenied)
	a.rejected(b.name, strings.Repeat("x", defaultMaxPayload+1), wireerr.PayloadTooLarge)
	b.wants("1", "2")
	w.settled()
	if n := len(w.inLog(b.name)); n != 2 {
		t.Errorf("%d messages are stored", n)
	}
}

// BenchmarkThrottled measures a throttled send with its error frame.
func BenchmarkThrottled(b *testing.B) {
	l := limits.New(limits.Options{Identity: limits.Rate{Messages: 1}})
	defer l.Close()
	account, err := l.Open(b.Context(), limits.Party{Identity: "ag::w::i::a"})
	if err != nil {
		b.Fatal(err)
	}
	s := &Sender{account: account}
	e := &envelope.Envelope{Payload: make([]byte, 256), Workspace: "w"}
	b.ReportAllocs()
	for b.Loop() {
		if err := s.checkRates(e); err != nil {
			ErrorFrame("r", receiptRef{topic: "ag::w::i::b"}.annotate(err))
		}
	}
}
