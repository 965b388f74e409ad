package access_test

import (
	"context"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

var (
	// errFull is a rejection that room would cure, and errTooLarge one that it would not.
	errFull     = wireerr.New(wireerr.QuotaExceeded, "full").Because(&quota.Shortage{Workspace: "w", Over: func() bool { return false }})
	errTooLarge = wireerr.New(wireerr.QuotaExceeded, "larger than the quota")
)

func (s *scene) wantWaitForRoom(want bool) {
	s.t.Helper()
	if got := s.worker.Node.Tasks.RoomWaits.Affects(s.worker.Session); got != want {
		s.t.Errorf("a call of the worker waits for room: %v", got)
	}
}

func TestOnlyTheWorkerOfARunningCallWaitsForRoom(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		call, plain := s.runningCall(), tasktest.CreateTask(t, s.worker, &aetherv1.CreateTaskRequest{TaskType: "report"})
		s.rewrite(plain, func(row *store.Task) { row.State, row.Turn = store.TaskRunning, 1 })
		for name, c := range map[string]struct {
			task     string
			turn     uint64
			rejected *wireerr.Error
			want     wireerr.Code
		}{
			"a success":                {call, 1, nil, ""},
			"a write beyond any room":  {call, 1, errTooLarge, wireerr.QuotaExceeded},
			"a request without a turn": {call, 0, errFull, wireerr.QuotaExceeded},
			"a task that is no call":   {plain, 1, errFull, wireerr.QuotaExceeded},
			"another turn":             {call, 2, errFull, wireerr.TurnEnded},
			"a deleted call":           {"unknown", 1, errFull, wireerr.NotFound},
		} {
			s.wantUnlessAStoreFails(name, c.want, func(ctx context.Context) error {
				return s.WaitIfFull(ctx, &s.worker.Caller, &aetherv1.TaskOperation{TaskId: c.task, Turn: c.turn}, c.rejected)
			})
		}
		s.wantWaitForRoom(false)
		s.want("the current turn", s.WaitIfFull(t.Context(), &s.worker.Caller, &aetherv1.TaskOperation{TaskId: call, Turn: 1}, errFull), wireerr.Unavailable)
		s.wantWaitForRoom(true)
	})
}

func TestOnlyTheUploadOfAHandlerWaitsForRoom(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		call := s.runningCall()
		announce := func(c *access.Caller, call string, rejected error) error {
			full := &fault{method: "AddFile", failing: 1, err: rejected}
			_, err := s.File(full.in(t.Context()), c, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_UPLOAD, File: &aetherv1.FileRef{TaskId: call}})
			return err
		}
		s.want("the caller's upload", announce(s.ann, call, errFull), wireerr.QuotaExceeded)
		s.want("an upload for no call", announce(&s.worker.Caller, "", errFull), wireerr.QuotaExceeded)
		s.want("an upload beyond any room", announce(&s.worker.Caller, call, errTooLarge), wireerr.QuotaExceeded)
		s.wantWaitForRoom(false)
		s.want("the handler's upload", announce(&s.worker.Caller, call, errFull), wireerr.Unavailable)
		s.wantWaitForRoom(true)
	})
}
