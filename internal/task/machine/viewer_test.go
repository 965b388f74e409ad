package machine_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestOnlyTheNamedUserIsATasksViewer(t *testing.T) {
	t.Parallel()
	task := newTask(withSpec(store.Spec{Viewer: "ann"}))
	for identity, want := range map[string]bool{"us::ann::tab": true, "us::bob::tab": false, "sv::ann::ann": false} {
		if actor := actorOf(identity); actor.IsViewer(task) != want || actor.IsViewer(newTask()) {
			t.Errorf("%s: viewer of her task is %t, and of any task %t", identity, actor.IsViewer(task), actor.IsViewer(newTask()))
		}
	}
}

func TestReplicaIsNoSiblingOfItself(t *testing.T) {
	t.Parallel()
	task := newTask(withSpec(store.Spec{ByReplica: true}), func(task *store.Task) { task.Creator = "ta::w::p::1" })
	for identity, want := range map[string]machine.Role{"ta::w::p::1": 0, "ta::w::p::2": machine.Sibling} {
		if got := appActor(t, identity).ViewingRole(task); got != want {
			t.Errorf("%s has the role %b", identity, got)
		}
	}
}

func TestPrivateReportIsForItsRecipientAndItsWorker(t *testing.T) {
	t.Parallel()
	readers := []machine.Actor{actorOf("us::ann::tab"), actorOf("us::ann::other"), actorOf("us::anna::tab"), theCaller, thePeer, theWorker}
	for recipient, want := range map[string][]string{
		"us::ann":          {"us::ann::tab", "us::ann::other", theWorker.Identity},
		"us::ann::tab":     {"us::ann::tab", "us::ann::other", theWorker.Identity},
		theCaller.Identity: {theCaller.Identity, theWorker.Identity},
	} {
		var got []string
		for _, reader := range readers {
			if reader.ReadsPrivate(newTask(atWork), machine.StoredRecipient(recipient)) {
				got = append(got, reader.Identity)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("a report for %s is read by %q", recipient, got)
		}
	}
	if got := machine.StoredRecipient("us::ann::tab"); got != "us::ann::" {
		t.Errorf("a window is stored as %q", got)
	}
}
