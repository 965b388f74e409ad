package access_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestTaskNeedsAWorkspaceOfItsCallerAndTarget(t *testing.T) {
	withScene(t, func(_ *testing.T, s *scene) {
		for _, c := range []struct {
			workspace, target string
			want              wireerr.Code
		}{
			{"w", echo, ""},
			{"v", "", wireerr.PermissionDenied},
			{"", "ag::v::echo::1", wireerr.PermissionDenied},
			{"w", "ag::v::echo::1", wireerr.InvalidArgument},
			{"gone", "", wireerr.NotFound},
		} {
			to, _ := address.Parse(c.target)
			_, err := s.Workspace(serviceIn("w", "gone"), c.workspace, to)
			s.want(c.workspace+" "+c.target, err, c.want)
		}
	})
}

func TestTaskIsVisibleOnlyWithARole(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		ctx, id := t.Context(), tasktest.CreateTask(t, s.worker, &aetherv1.CreateTaskRequest{TaskType: "report", Viewer: "ann"})
		row := tasktest.Stored(t, s.cluster, id)
		for c, want := range map[*access.Caller]struct{ role, viewer bool }{&s.worker.Caller: {role: true}, s.ann: {viewer: true}, s.bob: {}} {
			_, visible := s.Visible(ctx, c, id)
			if (visible == nil) != want.role || s.ReadableBy(c)(&row) != want.role || s.OnlyViews(c, &row) != want.viewer {
				t.Errorf("%s is not %+v: %v", c.Identity, want, visible)
			}
			_, followable := s.Followable(ctx, c, id)
			_, readable := s.Readable(ctx, c, id)
			if follows := want.role || want.viewer; (followable == nil) != follows || (readable == nil) != follows {
				t.Errorf("%s follows with %v, and reads with %v", c.Identity, followable, readable)
			}
		}
		_, err := s.AnyCall(ctx, id)
		s.want("a task that is no call", err, wireerr.NotFound)
		for _, unknown := range []string{"unknown", "\x00"} {
			_, err = s.Visible(ctx, s.ann, unknown)
			s.want("an unknown task", err, wireerr.NotFound)
			_, err = s.AnyCall(ctx, unknown)
			s.want("an unknown call", err, wireerr.NotFound)
		}
	})
}

func TestWorkerWithoutARoleReadsACallOnlyBetweenTurns(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		const offline = "ag::w::other::1"
		worker, call := &s.worker.Node.NewSession(offline).Caller, s.call(offline)
		expect := func(what string, c *access.Caller, id string, want wireerr.Code) {
			t.Helper()
			_, err := s.Readable(t.Context(), c, id)
			s.want(what, err, want)
		}
		expect("before the first turn", worker, call, wireerr.NotFound)
		s.rewrite(call, func(row *store.Task) { row.Turn = 1 })
		expect("between turns", worker, call, "")
		expect("another agent", &s.worker.Caller, call, wireerr.NotFound)
		s.rewrite(call, func(row *store.Task) { row.AssignedTo = echo })
		expect("in another worker's turn", worker, call, wireerr.NotFound)

		plain := tasktest.CreateTask(t, s.worker, &aetherv1.CreateTaskRequest{
			TaskType: "report", AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "other",
		})
		s.rewrite(plain, func(row *store.Task) { row.Turn = 1 })
		expect("a task that is no call", worker, plain, wireerr.NotFound)
	})
}
