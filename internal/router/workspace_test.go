package router

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
)

// withWorkspaces returns a router with the workspace w in a store.
func withWorkspaces(t *testing.T) (*world, *sqlite.Store) {
	t.Helper()
	kept := openStore(t)
	w := setup(t, func(o *Options) { o.Members, o.Workspaces, o.Feed = kept, kept, kept })
	if _, _, err := w.r.workspaces.Create(context.Background(), "w", "test"); err != nil {
		t.Fatal(err)
	}
	return w, kept
}

// Jobs and broadcasts of a deleted workspace do not reach the next workspace of its name.
func TestOldGenerationIsNotDelivered(t *testing.T) {
	t.Parallel()
	w, _ := withWorkspaces(t)
	sender := w.agent("sender", client(0))
	worker := w.worker("1", client(1))
	for i := range 3 {
		sender.send("tb::w::i", fmt.Sprint("old ", i), "")
	}
	first := worker.message() // its window is full; the others wait in the log
	if string(first.GetPayload()) != "old 0" {
		t.Fatalf("got %q", first.GetPayload())
	}
	w.r.workspaces.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: time.UnixMilli(1)})
	listener := w.agent("listener", client(0))
	sender.send("ga::w", "new broadcast", "")
	sender.send("tb::w::i", "new work", "")
	worker.ack(first.GetDeliveryId())
	if m := worker.message(); string(m.GetPayload()) != "new work" {
		t.Errorf("the worker got %q", m.GetPayload())
	}
	if m := listener.message(); string(m.GetPayload()) != "new broadcast" {
		t.Errorf("the listener got %q", m.GetPayload())
	}
}

// The engine reads the events of every workspace.
func TestEventsOfAnOldGenerationAreNotDelivered(t *testing.T) {
	t.Parallel()
	w, _ := withWorkspaces(t)
	sender := w.agent("sender", client(0))
	event := func(text string) {
		t.Helper()
		err := sender.sender.Send(&aetherv1.SendMessage{
			TargetTopic: "event::w", Payload: []byte(text), RequestId: text, MessageType: aetherv1.MessageType_MESSAGE_TYPE_EVENT,
		})
		if m := sender.answer(); err != nil || m.GetReceipt() == nil {
			t.Fatalf("%v, %v", err, m)
		}
	}
	event("old")
	w.r.workspaces.Apply(store.Workspace{Name: "w", Generation: 1, CreatedAt: time.UnixMilli(1)})
	event("new")
	if m := w.engine(acl.All()).message(); string(m.GetPayload()) != "new" {
		t.Errorf("the engine got %q", m.GetPayload())
	}
}

func openStore(t *testing.T) *sqlite.Store {
	t.Helper()
	return openStoreWith(t, sqlite.Options{})
}

func openStoreWith(t *testing.T, o sqlite.Options) *sqlite.Store {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "gateway.db"))
	t.Cleanup(func() { _ = file.Close() })
	s, err := sqlite.Open(context.Background(), file, o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}
