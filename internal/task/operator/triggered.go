package operator

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// byKey groups the indexes of calls into sequences: one for each key of a trigger, and one for each other call.
func byKey(calls []store.Task) (sequences [][]int) {
	known := map[store.Thread]int{}
	for i := range calls {
		t := &calls[i]
		if n, found := known[t.Thread()]; found {
			sequences[n] = append(sequences[n], i)
			continue
		}
		if machine.HasEventKey(t) {
			known[t.Thread()] = len(sequences)
		}
		sequences = append(sequences, []int{i})
	}
	return sequences
}

// hasLater reports whether a later call of a thread is in a state. The events that another call has read do not count.
func (s *Service) hasLater(ctx context.Context, t *store.Task, state store.TaskState) (bool, error) {
	f := callsOfThread(t)
	f.States, f.OldestFirst = []store.TaskState{state}, true
	later, err := s.o.Store.Tasks(ctx, f, store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}, 1)
	return len(later) > 0, err
}

// callsOfThread returns the filter of the calls that share a conversation and a target with t.
func callsOfThread(t *store.Task) store.TaskFilter {
	return store.TaskFilter{
		Workspaces: []string{t.Workspace}, ConversationOwner: t.ConversationOwner, ContextID: t.ContextID, Calls: true, NotReplaced: true,
		Implementation: t.Implementation, Target: t.Target, Modes: []store.TaskMode{t.Mode},
	}
}

// unhandledBy returns the warning about a call that was just cancelled, or "".
func (s *Service) unhandledBy(ctx context.Context, id string) string {
	t, _ := s.Stored(ctx, id) // the log has the warning too
	return s.o.Waits.UnhandledEvents(ctx, t)
}
