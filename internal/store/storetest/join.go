package storetest

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

// admittedCall returns a running call that has its thread to itself.
func admittedCall(n int, id, conversation string) store.Task {
	call := tripCall(n, id)
	call.State, call.Gate, call.ContextID, call.IdempotencyKey = store.TaskRunning, store.GateAdmitted, conversation, id
	return call
}

// join writes calls as one group, and returns the ids of the stored ones.
func (b *fixture) join(calls ...store.Task) (stored []string) {
	b.t.Helper()
	var writes []*store.TaskWrite
	for i := range calls {
		writes = append(writes, &store.TaskWrite{Task: calls[i], Create: true, Join: &store.Join{Title: []byte(calls[i].ID)}})
	}
	if err := b.s.SaveTasks(b.t.Context(), writes); err != nil {
		b.t.Error(err)
	}
	for _, w := range writes {
		_, hasEvents, err := b.s.LastTaskEvent(b.t.Context(), w.Task.ID, "")
		if err != nil || hasEvents != w.Done || errors.Is(w.Err, store.ErrNotJoined) == w.Done {
			b.t.Errorf("%s: done %v, with events %v: %v, %v", w.Task.ID, w.Done, hasEvents, w.Err, err)
		}
		if w.Done {
			stored = append(stored, w.Task.ID)
		}
	}
	return stored
}

func joinNeedsAnIdleThread(t *testing.T, b *fixture) {
	want := func(got []string, want ...string) {
		t.Helper()
		if !slices.Equal(got, want) {
			t.Fatalf("the calls %q joined, want %q", got, want)
		}
	}
	want(b.join(admittedCall(1, "a", "trip"), admittedCall(2, "b", "trip"), admittedCall(3, "c", "other")), "a", "c")
	want(b.join(admittedCall(4, "busy", "trip")))
	b.change("a", func(x *store.Task) { x.State, x.Gate = store.TaskWaitingInput, store.GateReleased })
	want(b.join(admittedCall(5, "at a question", "trip")))
	b.wantConversations("other c", "trip a")

	b.endCall("a", store.TaskCompleted, 6)
	want(b.join(admittedCall(0, "slow clock", "trip")))
	retry, sameKey := admittedCall(7, "retry", "unused"), admittedCall(8, "e", "unused too")
	retry.IdempotencyKey, sameKey.IdempotencyKey = "a", "d"
	want(b.join(retry, admittedCall(8, "d", "trip"), sameKey), "d")
	b.wantConversations("trip a", "other c")

	elsewhere, parallel, late := admittedCall(9, "elsewhere", "trip"), admittedCall(10, "parallel", "trip"), admittedCall(11, "late", "trip")
	elsewhere.Implementation, parallel.Gate, late.Gate = "another", "", ""
	want(b.join(elsewhere), "elsewhere")
	want(b.join(parallel), "parallel")
	b.succeeds(b.s.SetCallDefault(t.Context(), store.Pool{Workspace: late.Workspace, Implementation: late.Implementation}, late.Target, store.CallDefault{Gate: store.GateQueue}))
	want(b.join(late))
}

// Writers of both kinds meet in new conversations, and in idle ones.
func raceOfJoins(t *testing.T, b *fixture) {
	for round := range rounds {
		conversation := fmt.Sprint("c", round)
		call := func(n int) store.Task { return admittedCall(n, fmt.Sprint(conversation, "-", n), conversation) }
		if round%2 == 1 {
			b.endCall(b.addCall(call(0)).ID, store.TaskCompleted, 1)
		}
		var admitted atomic.Int32
		join := func(n int) func() {
			return func() { admitted.Add(int32(len(b.join(call(n))))) }
		}
		together(join(2), join(3), join(4), func() {
			var idle bool
			_, err := b.s.CreateCall(t.Context(), store.NewCall{Task: call(1)}, func(v *store.ThreadView) ([]*store.TaskWrite, error) {
				idle = len(v.Open) == 0
				return onlyNew(v)
			})
			if err != nil {
				t.Error(err)
			} else if idle {
				admitted.Add(1)
			}
		})
		if admitted.Load() != 1 {
			t.Fatalf("%d calls found the conversation %s idle", admitted.Load(), conversation)
		}
	}
}
