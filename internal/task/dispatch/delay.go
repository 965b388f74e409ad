package dispatch

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// endDelay queues a delayed task whose time has come, or fails it if its creator or its grant no longer permits it.
// After any other error, the next sweep tries again.
func (d *Dispatcher) endDelay(ctx context.Context, t *store.Task) {
	_, err := d.tasks.Update(ctx, t.ID, t, func(*store.Task) machine.Input { return machine.Deadline{Rev: t.Rev} })
	if cause, ok := errors.AsType[*wireerr.Error](err); ok && isDenial(cause.Code) {
		_, err = d.tasks.Change(ctx, t.ID, machine.StartDenied{Rev: t.Rev, Cause: cause})
	}
	d.o.LogFailure("starting a delayed task failed", err)
}

func isDenial(code wireerr.Code) bool {
	return code == wireerr.PermissionDenied || code == wireerr.GrantInvalid || code == wireerr.InvalidPrincipal
}
