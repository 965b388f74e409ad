package conversation

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// FollowsStopped reports whether the previous call of a call's thread was cancelled or has failed.
func (s *Service) FollowsStopped(ctx context.Context, call *store.Task) (bool, error) {
	if !call.InConversation() {
		return false, nil
	}
	previous, err := s.o.Store.Tasks(ctx, callsBeside(call), store.TaskPage{CreatedAt: call.CreatedAt, ID: call.ID}, 1)
	if err != nil || len(previous) == 0 {
		return false, err
	}
	return previous[0].State == store.TaskCancelled || previous[0].State == store.TaskFailed, nil
}

// maxOpenCalls bounds the result of [Service.OpenCalls], which omits older calls.
const maxOpenCalls = 1000

// OpenCalls returns the ids of the calls of a call's thread that have not ended.
func (s *Service) OpenCalls(ctx context.Context, call *store.Task) (ids []string, err error) {
	if !call.InConversation() {
		return nil, nil
	}
	f := callsBeside(call)
	f.Active = true
	open, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, maxOpenCalls)
	for i := range open {
		ids = append(ids, open[i].ID)
	}
	return ids, err
}

// callsBeside selects the calls of a call's thread.
func callsBeside(call *store.Task) store.TaskFilter {
	thread := call.Thread()
	f := CallsOf(thread.ConversationKey)
	f.Implementation, f.Target = thread.Implementation, thread.Target
	return f
}
