package access_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (s *scene) announce(c *access.Caller, ref *aetherv1.FileRef) (*aetherv1.FileResponse, *wireerr.Error) {
	return s.File(s.t.Context(), c, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_UPLOAD, Workspace: "w", File: ref})
}

// upload stores the description of a file in workspace w, and returns its id.
func (s *scene) upload(c *access.Caller) string { return s.uploadOfSize(c, 1) }

func (s *scene) uploadOfSize(c *access.Caller, size uint64) string {
	ticket, err := s.announce(c, &aetherv1.FileRef{Size: size})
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

func downloadOf(id, call string) *aetherv1.FileRequest {
	return &aetherv1.FileRequest{RequestId: "7", Op: aetherv1.FileRequest_OP_TYPE_DOWNLOAD, File: &aetherv1.FileRef{Id: id, TaskId: call}}
}

// wantDownload checks the answer to a request for a file through a call, which may be empty.
func (s *scene) wantDownload(what string, c *access.Caller, id, call string, want wireerr.Code) {
	s.t.Helper()
	s.wantUnlessAStoreFails(what, want, func(ctx context.Context) error {
		r, err := s.File(ctx, c, downloadOf(id, call))
		if err == nil && (r.GetTicket() == "" || r.GetRequestId() != "7" || r.GetFile().GetId() != id || r.GetFile().GetTaskId() != call) {
			s.t.Errorf("%s: the response is %v", what, r)
		}
		return err
	})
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
			s.wantDownload("its uploader", owner, id, "", "")
			s.wantDownload("a download by "+other.Identity, other, id, "", wireerr.NotFound)
			s.want("an attachment by "+other.Identity, s.AttachFiles(t.Context(), s.Actor(other), &call, store.FileOfCall, input()), wireerr.PermissionDenied)
			_, err := s.UploadedValue(t.Context(), other, &aetherv1.FileRef{Id: id})
			s.want("a value of "+other.Identity, err, wireerr.PermissionDenied)
			s.want("a call in another workspace", s.ResolveFiles(t.Context(), s.Actor(owner), "v", input()), wireerr.InvalidArgument)
		}
	})
}

func TestFileOfACallNeedsARoleInIt(t *testing.T) {
	withScene(t, func(_ *testing.T, s *scene) {
		call := s.runningCall()
		output, step := s.fileIn(call, store.FileOfCall), s.fileIn(call, store.FileOfStep)
		s.wantDownload("the caller", s.ann, output, call, "")
		s.wantDownload("another user", s.bob, output, call, wireerr.NotFound)
		s.wantDownload("an unknown call", s.ann, output, "unknown", wireerr.NotFound)
		s.wantDownload("a file of no call", s.ann, s.upload(s.bob), call, wireerr.NotFound)
		s.wantDownload("a step, for the worker", &s.worker.Caller, step, call, "")
		s.wantDownload("a step, for the caller", s.ann, step, call, wireerr.NotFound)

		longest, tooLong := strings.Repeat("a", taskwire.MaxID), strings.Repeat("a", taskwire.MaxID+1)
		s.copyCall(call, longest, tooLong)
		s.wantDownload("the longest id", s.ann, s.fileIn(longest, store.FileOfCall), longest, "")
		s.wantDownload("an id that is too long", s.ann, s.fileIn(tooLong, store.FileOfCall), tooLong, wireerr.NotFound)
	})
}

func TestFileOfAnEarlierCallNeedsAccessToTheHistory(t *testing.T) {
	withScene(t, func(_ *testing.T, s *scene) {
		ofHR, ofEcho := s.fileIn(s.call(hr), store.FileOfCall), s.fileIn(s.call(echo), store.FileOfCall)
		latest := s.call(echo)
		s.wantDownload("the caller", s.ann, ofHR, latest, "")

		s.rules[[2]string{s.bob.Identity, echo}] = acl.Allow
		s.wantDownload("a manager of the latest call", s.bob, ofHR, latest, wireerr.NotFound)

		s.rules[[2]string{s.ann.Identity, hr}] = acl.Deny
		s.wantDownload("a call that a rule hides", s.ann, ofHR, latest, wireerr.NotFound)
		s.wantDownload("a call beside a hidden one", s.ann, ofEcho, latest, "")
		s.wantDownload("a file of a later call", s.ann, s.fileIn(s.call(echo), store.FileOfCall), latest, wireerr.NotFound)
	})
}

func TestRuleHidesTheFilesOfAServicesCallsUnderEachOfItsOwners(t *testing.T) {
	service := overHTTP(serviceIn("w"))
	for name, creator := range map[string]*access.Caller{"its present owner": service, "its former owner": serviceIn("w")} {
		t.Run(name, func(t *testing.T) {
			withScene(t, func(_ *testing.T, s *scene) {
				ofHR, latest := s.fileIn(s.callBy(creator, hr, ""), store.FileOfCall), s.callBy(creator, echo, "")
				s.wantDownload("without a rule", service, ofHR, latest, "")
				s.rules[[2]string{service.Identity, hr}] = acl.Deny
				s.wantDownload("with the rule", service, ofHR, latest, wireerr.NotFound)
			})
		})
	}
}

func TestRuleHidesAFileFarBackInALongConversation(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		first := s.call(echo)
		ofHR := s.fileIn(s.call(hr), store.FileOfCall)
		var ids []string
		for i := range writer.SweepPage {
			ids = append(ids, fmt.Sprint("call ", i))
		}
		s.copyCall(first, ids...)
		latest := s.call(echo)
		if reads := s.callsOf(func(ctx context.Context) { _, _ = s.File(ctx, s.ann, downloadOf(ofHR, latest)) }); reads > 10 {
			t.Errorf("without a hidden call, the download takes %d reads", reads)
		}
		s.rules[[2]string{s.ann.Identity, hr}] = acl.Deny
		_, err := s.File(t.Context(), s.ann, downloadOf(ofHR, latest))
		s.want("the hidden file", err, wireerr.NotFound)

		brokenPage := &fault{method: "Tasks", failing: 1, err: errDown, withResults: true}
		_, err = s.File(brokenPage.in(t.Context()), s.ann, downloadOf(ofHR, latest))
		s.want("a page that fails at its end", err, wireerr.Unavailable)
	})
}

func TestServiceKeepsTheUploadsOfItsFormerOwner(t *testing.T) {
	withScene(t, func(_ *testing.T, s *scene) {
		earlier := serviceIn("w")
		service, ofEarlier := overHTTP(earlier), s.upload(earlier)
		s.wantDownload("an earlier upload", service, ofEarlier, "", "")
		s.wantDownload("a new upload", service, s.upload(service), "", "")
		s.wantDownload("a user's upload", service, s.upload(s.ann), "", wireerr.NotFound)

		// The replicas of a service share their uploads.
		replica := overHTTP(earlier)
		replica.Identity = "sv::web::2"
		s.wantDownload("a new upload, for another replica", replica, s.upload(service), "", "")
	})
}

func TestUploadForACallIsInItsWorkspace(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		service := serviceIn("v", "w")
		ref := &aetherv1.FileRef{TaskId: s.callBy(service, echo, "")}
		ticket, rejected := s.File(t.Context(), service, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_UPLOAD, File: ref})
		s.want("the upload", rejected, "")
		stored, err := s.cluster.Store.Files(t.Context(), store.FileQuery{ID: ticket.GetFile().GetId()})
		if err != nil || len(stored) != 1 || stored[0].Workspace != "w" {
			t.Errorf("the file is %v: %v", stored, err)
		}
		_, rejected = s.File(t.Context(), service, &aetherv1.FileRequest{File: ref})
		s.want("a request without an op", rejected, wireerr.InvalidArgument)
	})
}

func TestOnlyItsUploaderDiscardsAFile(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		id := s.uploadContent(s.ann, "draft")
		discard := &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_DISCARD, File: &aetherv1.FileRef{Id: id}}
		_, err := s.File(t.Context(), s.bob, discard)
		s.want("another user's request", err, "")
		s.wantDownload("after that request", s.ann, id, "", "")

		var released, releasedDuringDelete bool
		s.blobs.onDelete = func() { releasedDuringDelete = released }
		ctx := permit.WithYield(t.Context(), func() func() {
			released = true
			return func() { released = false }
		})
		_, err = s.File(ctx, s.ann, discard)
		s.want("the uploader's request", err, "")
		s.wantDownload("after the uploader's request", s.ann, id, "", wireerr.NotFound)
		if !releasedDuringDelete || released {
			t.Errorf("the permit is released during the deletion: %v, and afterwards: %v", releasedDuringDelete, released)
		}
	})
}
