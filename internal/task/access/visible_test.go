package access_test

import (
	"context"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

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

func TestReadDistinguishesAMissingTaskFromAFailure(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		call := s.call(echo)
		longest, tooLong := strings.Repeat("a", taskwire.MaxID), strings.Repeat("a", taskwire.MaxID+1)
		s.copyCall(call, longest, tooLong)
		for name, read := range map[string]func(context.Context, string) (*store.Task, *wireerr.Error){
			"AnyCall": s.AnyCall,
			"Visible": func(ctx context.Context, id string) (*store.Task, *wireerr.Error) { return s.Visible(ctx, s.ann, id) },
		} {
			for id, want := range map[string]wireerr.Code{call: "", longest: "", tooLong: wireerr.NotFound} {
				s.wantUnlessAStoreFails(name+" of "+id, want, func(ctx context.Context) error {
					got, err := read(ctx, id)
					if err == nil && got.ID != id {
						t.Errorf("%s of %s returns %s", name, id, got.ID)
					}
					return err
				})
			}
		}
		_, err := s.Visible(t.Context(), s.ann, "")
		s.want("an empty id", err, wireerr.InvalidArgument)
	})
}
