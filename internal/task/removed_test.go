package task

import (
	"context"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// taskStore is a name under which a struct can embed the interface, which has a method Tasks.
type taskStore = store.Tasks

// removedTasks is a store that loses each task between the read of its row and that of its payload.
type removedTasks struct{ taskStore }

func (r removedTasks) TaskPayload(ctx context.Context, _ string) ([]byte, error) {
	return r.taskStore.TaskPayload(ctx, "removed")
}

func (r removedTasks) CallContents(ctx context.Context, _ []string, maxBytes int) (map[string]store.CallContent, error) {
	return r.taskStore.CallContents(ctx, []string{"removed"}, maxBytes)
}

func TestRemovedTaskIsNotTakenForAnEmptyOne(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ctx, x := t.Context(), servingAgent(t, 1)
		id := ask(t, x.s, "text", "key")
		x.wantAssigned(t, id, "text")
		row := wantState(t, x.s, id, store.TaskAssigned, 1)
		synctest.Wait()
		options := x.s.o
		options.Store = removedTasks{options.Store}
		x.s = New(options)
		defer x.s.Close()

		if a, err := x.s.Turns.Assignment(ctx, &row); err == nil {
			t.Errorf("the worker would get %v", a)
		}
		if next, err := x.s.Creation.CreateSuccessor(ctx, id); err == nil || err.Code != machine.NoTask().Code {
			t.Errorf("the successor is %+v, error %v", next, err)
		}
		repeated := &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent,
			Call: &aetherv1.CallRequest{}, Payload: []byte("text"), IdempotencyKey: "key",
		}
		if _, err := x.s.Creation.CreateFor(ctx, boss, repeated); err == nil || err.Code != wireerr.Unavailable {
			t.Errorf("a repeated call got %v, want an error that allows a retry", err)
		}
		if page, err := x.s.Queries.Conversation(ctx, boss, &aetherv1.ConversationQuery{TaskId: id}); err != nil || len(page.GetEntries()) > 0 {
			t.Errorf("the conversation is %v, error %v", page, err)
		}
	})
}
