package task

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// dispatchedTasks is the service as its dispatcher uses it.
type dispatchedTasks struct{ s *Service }

var _ dispatch.Tasks = dispatchedTasks{}

func (x dispatchedTasks) Read(ctx context.Context, id string) (store.Task, error) {
	return x.s.Writer.Read(ctx, id)
}

func (x dispatchedTasks) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	return x.s.Creation.Create(ctx, t)
}

func (x dispatchedTasks) Change(ctx context.Context, id string, in machine.Input) (store.Task, error) {
	return x.s.Writer.Change(ctx, id, in)
}

func (x dispatchedTasks) ChangeUnstored(t *store.Task, in machine.Input) error {
	return x.s.Writer.ChangeUnstored(t, in)
}

func (x dispatchedTasks) Update(ctx context.Context, id string, cached *store.Task, input func(*store.Task) machine.Input) (store.Task, error) {
	return x.s.Writer.Update(ctx, id, writer.Update{Cached: cached, Input: func(t *store.Task) (machine.Input, error) {
		return x.s.Cascades.WithinBudget(ctx, t, input(t))
	}})
}

func (x dispatchedTasks) Assignment(ctx context.Context, t *store.Task) (*aetherv1.TaskAssignment, error) {
	return x.s.Turns.Assignment(ctx, t)
}

func (x dispatchedTasks) BufferedBeat(id string) time.Time { return x.s.Turns.BufferedBeat(id) }

func (x dispatchedTasks) Version(ctx context.Context, t *store.Task) (int32, error) {
	return x.s.journals.Version(ctx, t)
}

func (x dispatchedTasks) EraseTree(ctx context.Context, id string) error {
	return x.s.Cascades.EraseTrees(ctx, []string{id}, cascade.EraseCleanups)
}
