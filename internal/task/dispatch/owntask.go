package dispatch

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// assignToCreator returns a requeued self-assigned task to its creator, unless the task has outlived that process.
func (d *Dispatcher) assignToCreator(ctx context.Context, id string) {
	t, err := d.tasks.Update(ctx, id, nil, func(t *store.Task) machine.Input {
		return machine.AssignCreator{Exited: d.processExited(ctx, t)}
	})
	d.o.LogFailure("returning a task to its creator failed", err)
	if err == nil && t.State == store.TaskAssigned {
		d.recall(ctx, &t)
	}
}

// processExited reports whether a task has a [machine.AwaitedProcess] whose launch has ended. It returns false if the
// store fails; the task's next deadline repeats the check.
func (d *Dispatcher) processExited(ctx context.Context, t *store.Task) bool {
	process := machine.AwaitedProcess(t)
	if process == nil {
		return false
	}
	launch, found, err := d.o.Store.Task(ctx, process.Launch)
	d.o.LogFailure("reading the launch of a task's creator failed", err)
	if err != nil {
		return false
	}
	// A launch that waits has released its identity if its process has left.
	return !found || launch.State.Over() || launch.Attempt != process.Attempt || launch.Launch == ""
}
