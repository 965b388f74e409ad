package router

import (
	"cmp"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// republisher sends as the agent ag::w::i::a.
type republisher struct {
	*Republisher
	w       *world
	results chan Result
}

func (w *world) republisher() *republisher {
	x := &republisher{w: w, results: make(chan Result, 1)}
	x.Republisher = w.r.NewRepublisher(RepublisherOptions{Source: "ag::w::i::a", OnResult: func(_ uint64, r Result) { x.results <- r }})
	return x
}

func (x *republisher) send(to string, e envelope.Envelope) Result {
	x.w.t.Helper()
	from, _ := address.Parse("ag::w::i::a")
	a, err := address.Parse(to)
	if err != nil {
		x.w.t.Fatal(err)
	}
	e.Workspace = "w"
	x.Republish(0, &acl.Principal{Kind: acl.Agent, Address: from, Workspace: "w"}, a, &e)
	select {
	case r := <-x.results:
		return r
	case <-time.After(hangGuard):
		x.w.t.Fatal("no result")
		return Result{}
	}
}

func TestRepublishMakesTheSendChecks(t *testing.T) {
	t.Parallel()
	w, _ := withWorkspaces(t)
	x, b := w.republisher(), w.agent("b", client(0))
	want := func(r Result, code wireerr.Code) {
		t.Helper()
		if r.Err == nil || r.Err.Code != code {
			t.Errorf("got %+v, want %s", r, code)
		}
	}
	want(x.send("ag::other::i::b", envelope.Envelope{}), wireerr.PermissionDenied)

	// The checks on a client's frame do not apply.
	e := envelope.Envelope{MessageID: "id", Payload: []byte("x"), Metadata: map[string]string{"aether-route": "r"}}
	for _, duplicate := range []bool{false, true} {
		if r := x.send(b.name, e); r != (Result{Duplicate: duplicate}) {
			t.Errorf("got %+v", r)
		}
	}
	if m := b.message(); m.GetSourceTopic() != "ag::w::i::a" || m.GetMetadata()["aether-route"] != "r" {
		t.Errorf("got %v", m)
	}
	want(x.send("tb::w::i", e), wireerr.NotFound) // the pool has no workers

	at := time.UnixMilli(1)
	w.r.workspaces.Apply(store.Workspace{Name: "w", CreatedAt: at, DeletedAt: at})
	want(x.send(b.name, envelope.Envelope{}), wireerr.NotFound)
}

// The store recovers between two messages. The second must not overtake the retry of the first.
func TestRepublishStopsBehindAFailedMessage(t *testing.T) {
	t.Parallel()
	w := setup(t)
	x, other := w.republisher(), w.agent("other", client(0))
	send := func(to, text string) *wireerr.Error {
		return x.send(to, envelope.Envelope{MessageID: text, Payload: []byte(text)}).Err
	}
	w.store.SetFault(storetest.Only("Pool", storetest.Unavailable))
	first := send("tb::w::i", "0")
	w.store.SetFault(nil)
	worker := w.worker("1", client(0))
	if second := send("tb::w::i", "1"); first == nil || second == nil || !first.Retryable || !second.Retryable {
		t.Fatalf("got %v and %v, want retryable errors", first, second)
	}
	if err := send(other.name, "2"); err != nil {
		t.Fatalf("another address is blocked: %v", err)
	}
	other.wants("2")
	x.Resume()
	if err := cmp.Or(send("tb::w::i", "0"), send("tb::w::i", "1")); err != nil {
		t.Fatal(err)
	}
	worker.wants("0", "1")
}
