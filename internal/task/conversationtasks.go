package task

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// conversationTasks is the service as package conversation uses it.
type conversationTasks struct{ s *Service }

func (x conversationTasks) Info(t *store.Task) *aetherv1.TaskInfo { return x.s.Queries.Info(t) }

func (x conversationTasks) OpenQuestion(ctx context.Context, id string) (store.TaskEvent, error) {
	return x.s.Writer.OpenQuestion(ctx, id)
}

func (x conversationTasks) Arrange(view *store.ThreadView) ([]*machine.Change, error) {
	return x.s.Writer.Arrange(view)
}

func (x conversationTasks) Commit(ctx context.Context, w *store.TaskWrite) error {
	return x.s.Writer.Commit(ctx, w)
}

func (x conversationTasks) RunEffects(c *machine.Change, w *store.TaskWrite) {
	x.s.Writer.AfterWrite(c, w)
}

func (x conversationTasks) CheckWait(id string) { x.s.Waits.CheckWaitLater(id) }

func (x conversationTasks) EraseTrees(ctx context.Context, ids []string) error {
	return x.s.Cascades.EraseTrees(ctx, ids, cascade.SpareCleanups)
}
