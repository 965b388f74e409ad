package create

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// markOwnTask lets a launched process's own task outlive that process, if the request asks for it.
func (s *Service) markOwnTask(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) {
	if !r.GetOutlivesProcess() || t.Mode != store.TaskSelf || c.Worker == nil || c.Worker.Token.Task == "" {
		return
	}
	spec := machine.SpecOf(t)
	spec.Outlives = &machine.Process{Launch: c.Worker.Token.Task, Attempt: c.Worker.Token.Attempt}
	spec.SeparateLaunch = true
	t.Spec = spec.Encode()
}
