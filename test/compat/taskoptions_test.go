package compat

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// An earlier gateway would ignore the options viewer and notify, so the SDK must reject them.
func TestTaskOptionsAreRefusedOnAnEarlierRelease(t *testing.T) {
	slow(t)
	eachProgramWithout(t, viewers, func(t *testing.T, r *release) {
		startDev(t, try(r.gateway()).or(t), t.TempDir()).expectTaskOptionsRefused(t)
	})
}

// expectTaskOptionsRefused checks a gateway that cannot honour the options viewer and notify.
func (g *gateway) expectTaskOptionsRefused(t *testing.T) {
	t.Helper()
	user := try(g.user(t, "vera")).or(t)
	defer user.Close(user.ctx)
	for name, spec := range map[string]client.TaskSpec{"viewer": {Viewer: "vera"}, "notify": {Notify: true}} {
		spec.Type = "refused"
		_, err := user.CreateTask(user.ctx, spec)
		if err == nil || !strings.Contains(strings.ToLower(err.Error()), name) {
			t.Errorf("a task with the option %s: got %v, want an error that names it", name, err)
		}
	}
	equal(t, "tasks with a refused option", len(g.list(t, "tasks list --type refused")), 0)
}

// expectTaskOptionsWork has a viewer cancel a task on one gateway, and its creator get the end on another.
func expectTaskOptionsWork(t *testing.T, ofViewer, ofCreator *gateway) {
	t.Helper()
	viewer, creator := try(ofViewer.user(t, "vera")).or(t), ofCreator.agent(t, "importer")
	id := try(creator.CreateTask(creator.ctx, client.TaskSpec{Pool: "absent", Viewer: "vera", Notify: true})).or(t)
	try(viewer.CancelTask(viewer.ctx, id, "")).or(t)
	equal(t, "the subject of the end", creator.awaitEnd(t, id), "task.cancelled")
	check(t, viewer.Close(viewer.ctx))
	check(t, creator.Close(creator.ctx))
}

// awaitEnd returns the subject of the message about a task's end. It skips other messages, because an
// earlier end can arrive twice.
func (p *peer) awaitEnd(t *testing.T, id string) string {
	t.Helper()
	for {
		m := p.next(t)
		if strings.Contains(string(m.Payload), id) {
			return m.Subject
		}
	}
}
