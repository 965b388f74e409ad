package compat

import (
	"strings"

	"github.com/aether-gateway/gateway/client"
)

// expectTaskOptionsRefused checks a gateway of either release before the finalisation.
func (r *rollout) expectTaskOptionsRefused(g *gateway) {
	user := try(g.user(r.t, "vera")).or(r.t)
	defer user.Close(user.ctx)
	for name, spec := range map[string]client.TaskSpec{"viewer": {Viewer: "vera"}, "notify": {Notify: true}} {
		_, err := user.CreateTask(user.ctx, spec)
		if err == nil || !strings.Contains(strings.ToLower(err.Error()), name) {
			r.t.Errorf("%s before the finalisation: got %v, want an error that names it", name, err)
		}
	}
	equal(r.t, "tasks with a refused option", r.column("select id from tasks where creator like 'us::vera::%'"), []string{})
}

// expectTaskOptionsWork has a viewer cancel a task on one gateway, and its creator get the end on the other.
func (r *rollout) expectTaskOptionsWork() {
	viewer, creator := try(r.gateways[0].user(r.t, "vera")).or(r.t), r.gateways[1].agent(r.t, "importer")
	id := try(creator.CreateTask(creator.ctx, client.TaskSpec{Pool: "absent", Viewer: "vera", Notify: true})).or(r.t)
	try(viewer.CancelTask(viewer.ctx, id, "")).or(r.t)
	equal(r.t, "the subject of the end", creator.next(r.t).Subject, "task.cancelled")
}
