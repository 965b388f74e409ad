package storetest

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func descendantsOfReplacedCalls(t *testing.T, b *fixture) {
	for i, x := range []struct {
		id, parent, conversation string
		link                     store.TaskLink
	}{
		{"kept", "", "trip", ""},
		{"earlier", "kept", "orders", store.LinkChild},
		{"edited", "", "trip", ""},
		{"child", "edited", "orders", store.LinkChild},
		{"middle", "edited", "", store.LinkChild},
		{"plain", "middle", "stock", store.LinkPlain},
		{"beside", "edited", "trip", store.LinkPlain},
		{"detached", "edited", "orders", store.LinkDetached},
		{"below the detached", "detached", "log", store.LinkChild},
	} {
		call := tripCall(i, x.id)
		call.ParentID, call.ContextID, call.Link = x.parent, x.conversation, x.link
		if call.InConversation() {
			b.addCall(call)
		} else {
			b.createTask(call)
		}
	}
	var got []string
	_, err := b.s.CreateCall(t.Context(), store.NewCall{Task: tripCall(20, "edit"), Replaces: "edited"}, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
		for i := range v.Below {
			got = append(got, v.Below[i].ID+">"+v.Below[i].Next)
		}
		return onlyNew(v)
	})
	if want := []string{"plain>", "child>detached"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("the descendants are %q (%v), want %q", got, err, want)
	}
}

// Only a retry after the call's end is outdated. A further attempt of an open call is an ordinary overlap.
func stateOfARetriedCall(t *testing.T, b *fixture) {
	for conversation, want := range map[string]string{"ended": "later", "open": "retried"} {
		add := func(n int, name string) *store.Task {
			return b.addCall(admittedCall(n, conversation+" "+name, conversation))
		}
		write := func(n int, name string) string {
			call, entry := add(n, name), store.StateEntry{Key: "last", Value: []byte(name)}
			b.succeeds(b.s.WriteState(t.Context(), call, store.StateWrite{StateEntry: entry}, func(*store.Task) error { return nil }))
			return call.ID
		}
		retried := write(1, "retried")
		if conversation == "ended" {
			b.endCall(retried, store.TaskFailed, 2)
		}
		b.endCall(write(3, "later"), store.TaskCompleted, 4)
		b.change(retried, func(x *store.Task) { x.State, x.Attempt, x.EndedAt = store.TaskQueued, 2, time.Time{} })
		b.endCall(retried, store.TaskCompleted, 5)
		b.succeeds(b.s.PackOutput(t.Context(), []string{retried}))
		entries, _, err := b.s.ReadState(t.Context(), add(6, "reader"), store.StateRange{}, 10, 1000)
		if err != nil || len(entries) != 1 || string(entries[0].Value) != want {
			t.Errorf("%s: the state is %q (%v), want %q", conversation, entries, err, want)
		}
	}
}
