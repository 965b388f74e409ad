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
	thread := call.Thread()
	f := CallsOf(thread.ConversationKey)
	f.Implementation, f.Target = thread.Implementation, thread.Target
	previous, err := s.o.Store.Tasks(ctx, f, store.TaskPage{CreatedAt: call.CreatedAt, ID: call.ID}, 1)
	if err != nil || len(previous) == 0 {
		return false, err
	}
	return previous[0].State == store.TaskCancelled || previous[0].State == store.TaskFailed, nil
}
