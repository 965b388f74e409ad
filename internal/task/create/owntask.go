package create

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
)

// markOwnTask lets a launched process's own task outlive that process, if the request asks for it.
func (s *Service) markOwnTask(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) {
	if !r.GetOutlivesProcess() || t.Mode != store.TaskSelf || c.Worker == nil || c.Worker.Token.Task == "" {
		return
	}
	t.Spec.Outlives = &store.Process{Launch: c.Worker.Token.Task, Attempt: c.Worker.Token.Attempt}
	t.Spec.SeparateLaunch = true
}
