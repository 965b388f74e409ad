package create

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// markOwnTask lets a launched process's own task outlive that process, if the request asks for it. The SDKs ask
// by themselves, so a schema that is not final only leaves the task unmarked.
func (s *Service) markOwnTask(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
	if !r.GetOutlivesProcess() || t.Mode != store.TaskSelf || c.Worker == nil || c.Worker.Token.Task == "" {
		return nil
	}
	err := s.o.Access.RequireSchema(ctx, store.DelaysSchema, "outlives_process")
	if err != nil {
		if err.Code == wireerr.NotImplemented {
			return nil
		}
		return err
	}
	spec := machine.SpecOf(t)
	spec.Outlives = &machine.Process{Launch: c.Worker.Token.Task, Attempt: c.Worker.Token.Attempt}
	spec.SeparateLaunch = true
	t.Spec = spec.Encode()
	return nil
}
