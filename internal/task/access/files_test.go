package access_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (s *scene) announce(c *access.Caller, ref *aetherv1.FileRef) (*aetherv1.FileResponse, *wireerr.Error) {
	return s.File(s.t.Context(), c, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_UPLOAD, Workspace: "w", File: ref})
}

// upload stores the description of a file in workspace w, and returns its id.
func (s *scene) upload(c *access.Caller) string {
	ticket, err := s.announce(c, &aetherv1.FileRef{Size: 1})
	s.want("the upload", err, "")
	stored := store.File{ID: ticket.GetFile().GetId(), State: store.FileStored, DueAt: time.Now().Add(time.Hour)}
	s.want("the upload's end", s.cluster.Store.AdvanceFile(s.t.Context(), stored, store.FileAnnounced, time.Now()), "")
	return stored.ID
}

// fileIn returns a third party's file that a call contains.
func (s *scene) fileIn(call string, role store.FileRole) string {
	id := s.upload(tasktest.Person("carl"))
	s.want("the link", s.cluster.Store.LinkFile(s.t.Context(), id, call, role, time.Now()), "")
	return id
}

func (s *scene) download(c *access.Caller, id, call string) *wireerr.Error {
	_, err := s.File(s.t.Context(), c, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_DOWNLOAD, File: &aetherv1.FileRef{Id: id, TaskId: call}})
	return err
}

func TestUploadIsDeniedOutsideTheCallersReach(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		_, err := s.announce(&access.Caller{Principal: acl.Principal{Kind: acl.MetricsBridge, Workspaces: acl.All()}}, &aetherv1.FileRef{})
		s.want("a metrics bridge", err, wireerr.PermissionDenied)
		_, err = s.announce(serviceIn("v"), &aetherv1.FileRef{})
		s.want("another workspace", err, wireerr.PermissionDenied)
		ref := &aetherv1.FileRef{TaskId: s.call(echo)}
		_, err = s.announce(s.bob, ref)
		s.want("another user's call", err, wireerr.NotFound)
		_, err = s.announce(s.ann, ref)
		if err != nil || ref.GetTaskId() != "" {
			t.Errorf("the caller's upload counts as one of the handler: %v", err)
		}
		ref.TaskId = tasktest.CreateTask(t, s.worker, &aetherv1.CreateTaskRequest{TaskType: "report"})
		s.rewrite(ref.GetTaskId(), func(row *store.Task) { row.State = store.TaskRunning })
		_, err = s.announce(&s.worker.Caller, ref)
		if err != nil || ref.GetTaskId() != "" {
			t.Errorf("an upload for a plain task counts as one of a call's handler: %v", err)
		}
	})
}

func TestUnattachedFileBelongsToItsUploaderInItsWorkspace(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		node := s.worker.Node
		first, second := &node.NewSession("ta::w::job::1").Caller, &node.NewSession("ta::w::job::2").Caller
		first.Apps, second.Apps = true, true
		call := tasktest.Stored(t, s.cluster, s.call(echo))
		for owner, other := range map[*access.Caller]*access.Caller{s.ann: s.bob, first: second, serviceIn("w"): serviceIn("v")} {
			id := s.upload(owner)
			input := func() *aetherv1.StoredEvent {
				return &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Files: []*aetherv1.FileRef{{Id: id}}}
			}
			s.want("its uploader", s.download(owner, id, ""), "")
			s.want("a download by "+other.Identity, s.download(other, id, ""), wireerr.NotFound)
			s.want("an attachment by "+other.Identity, s.AttachFiles(t.Context(), s.Actor(other), &call, store.FileOfCall, input()), wireerr.PermissionDenied)
			_, err := s.UploadedValue(t.Context(), other, &aetherv1.FileRef{Id: id})
			s.want("a value of "+other.Identity, err, wireerr.PermissionDenied)
			s.want("a call in another workspace", s.ResolveFiles(t.Context(), s.Actor(owner), "v", input()), wireerr.InvalidArgument)
		}
	})
}

func TestFileOfACallNeedsARoleInIt(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		call := s.call(echo)
		s.want("the claim", tasktest.Operate(t, s.worker, aetherv1.TaskOperation_OP_TYPE_CLAIM, call), "")
		output, step := s.fileIn(call, store.FileOfCall), s.fileIn(call, store.FileOfStep)
		s.want("the caller", s.download(s.ann, output, call), "")
		s.want("another user", s.download(s.bob, output, call), wireerr.NotFound)
		s.want("an unknown call", s.download(s.ann, output, "unknown"), wireerr.NotFound)
		s.want("a file of no call", s.download(s.ann, s.upload(s.bob), call), wireerr.NotFound)
		s.want("a step, for the worker", s.download(&s.worker.Caller, step, call), "")
		s.want("a step, for the caller", s.download(s.ann, step, call), wireerr.NotFound)
	})
}

func TestFileOfAnEarlierCallNeedsAccessToTheHistory(t *testing.T) {
	withScene(t, func(_ *testing.T, s *scene) {
		const hr = "ag::w::hr::1"
		ofHR, ofEcho := s.fileIn(s.call(hr), store.FileOfCall), s.fileIn(s.call(echo), store.FileOfCall)
		latest := s.call(echo)
		s.want("the caller", s.download(s.ann, ofHR, latest), "")

		s.rules[[2]string{s.bob.Identity, echo}] = acl.Allow
		s.want("a manager of the latest call", s.download(s.bob, ofHR, latest), wireerr.NotFound)

		s.rules[[2]string{s.ann.Identity, hr}] = acl.Deny
		s.want("a call that a rule hides", s.download(s.ann, ofHR, latest), wireerr.NotFound)
		s.want("a call beside a hidden one", s.download(s.ann, ofEcho, latest), "")

		s.cluster.StoreDown.Store(true)
		s.want("a history that cannot be read", s.download(s.ann, ofHR, latest), wireerr.Unavailable)
	})
}
