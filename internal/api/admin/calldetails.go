package admin

import (
	"context"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

const (
	// rereadAfter is when an operator's repeated read of the same content gets another audit record.
	rereadAfter = 10 * time.Minute
	maxReads    = 4096
	// maxLaunchLookups bounds the targets whose launch one page of calls looks up.
	maxLaunchLookups = 32
)

// reads has the times of audited reads, by operator, action and target. It evicts the oldest.
type reads struct {
	mu sync.Mutex
	at fifo.Map[[3]string, time.Time]
}

// recordRead audits a read of users' content. The polls of a page share one record.
func (s *Service) recordRead(ctx context.Context, action, target, detail string) {
	key, now := [3]string{operatorOf(ctx).Name, action, target}, s.o.Now()
	s.reads.mu.Lock()
	defer s.reads.mu.Unlock()
	if last, ok := s.reads.at.Get(key); !ok || now.Sub(last) >= rereadAfter {
		s.reads.at.Put(key, now)
		s.recordActionDetail(ctx, audit.Operate, action, target, detail, nil)
	}
}

// callerName returns a root caller as operators write it.
func callerName(caller string) string {
	if strings.HasPrefix(caller, "us::") {
		return strings.TrimSuffix(caller, "::")
	}
	return caller
}

func unixMilli(t time.Time) int64 { return max(t.UnixMilli(), 0) }

// addDetails completes the messages of a page of calls.
func (s *Service) addDetails(ctx context.Context, calls []*adminv1.Call, rows []store.Task) error {
	ids := make([]string, len(rows))
	for i := range rows {
		ids[i] = rows[i].ID
	}
	digests, err := s.o.Store.CallDigests(ctx, ids)
	launches, roots := map[string]*adminv1.LastLaunch{}, map[string]*adminv1.Call{}
	below := store.TaskFilter{Calls: true, States: []store.TaskState{store.TaskQueued, store.TaskFailed}}
	for i := 0; i < len(calls) && err == nil; i++ {
		c, t, d := calls[i], &rows[i], digests[ids[i]]
		s.recordRead(ctx, "calls read titles", c.GetCaller(), "")
		c.InputTokens, c.OutputTokens = d.Input, d.Output
		if media := t.Spec.MediaType; media == transcript.RequestType || !strings.Contains(media, "json") {
			d.Head = transcript.Title(media, d.Head)
		}
		c.Title = strings.ToValidUTF8(string(d.Head), "")
		if t.RootID == t.ID {
			roots[t.ID], below.RootIDs = c, append(below.RootIDs, t.ID)
		}
		if t.StartedAt.IsZero() && !isViewer(ctx) {
			if _, known := launches[c.GetTarget()]; !known && len(launches) < maxLaunchLookups {
				launches[c.GetTarget()], err = s.lastLaunch(ctx, c.GetTarget())
			}
			c.Launch = launches[c.GetTarget()]
		}
	}
	if err != nil {
		return s.storeError("read the calls", err)
	}
	if len(roots) == 0 {
		return nil
	}
	found, err := s.pageOfCalls(ctx, below, "", maxPage)
	for i := 0; err == nil && i < len(found.Rows); i++ {
		switch t := &found.Rows[i]; {
		case t.Link == "":
		case t.State == store.TaskFailed:
			roots[t.RootID].FailedDescendant = callMessage(t, found.Tasks[i])
		case roots[t.RootID].GetEndedAtMs() == 0:
			roots[t.RootID].QueuedDescendant = callMessage(t, found.Tasks[i])
		}
	}
	return err
}

// lastLaunch returns nil if the store has no launch of an address.
func (s *Service) lastLaunch(ctx context.Context, target string) (*adminv1.LastLaunch, error) {
	found, err := s.o.Store.Tasks(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskStart}, Target: target}, store.TaskPage{}, 1)
	if len(found) == 0 {
		return nil, err
	}
	return &adminv1.LastLaunch{TaskId: found[0].ID, Status: statusName(taskwire.Status(found[0].State)), Reason: found[0].Reason}, nil
}

// requestOf returns the request of a call or the payload of a task. It returns nil for a launch.
func (s *Service) requestOf(ctx context.Context, id string) (*adminv1.StoredEvent, error) {
	t, found, err := s.o.Store.Task(ctx, id)
	if err != nil || !found || t.Mode == store.TaskStart {
		return nil, err
	}
	spec := &t.Spec
	payload, err := s.o.Store.TaskPayload(ctx, id)
	return &adminv1.StoredEvent{Kind: string(store.EventInput), Attempt: 1, MediaType: spec.MediaType, Data: payload, AtMs: t.CreatedAt.UnixMilli(), Files: callFiles(spec.Files)}, err
}

func callFiles(encoded string) (files []*adminv1.CallFile) {
	for _, f := range file.Decode(encoded, "") {
		files = append(files, &adminv1.CallFile{Id: f.GetId(), Name: f.GetName(), MediaType: f.GetMediaType(), Size: f.GetSize()})
	}
	return files
}

// GetTranscript implements the service.
func (s *Service) GetTranscript(ctx context.Context, r *adminv1.GetTranscriptRequest) (*adminv1.GetTranscriptResponse, error) {
	call, err := s.visible(ctx, r.GetCallId())
	if err != nil {
		return nil, err
	}
	if !call.IsCall() {
		return nil, status.Error(codes.InvalidArgument, "the task is not a call, so it has no transcript")
	}
	page, replaced, rejected := s.o.Tasks.Operator.ConversationOf(ctx, call, r.GetPageToken())
	if rejected != nil {
		return nil, taskStatus(rejected)
	}
	s.recordRead(ctx, "calls read transcript", call.ID, callerName(call.RootCaller))
	return masked(ctx, &adminv1.GetTranscriptResponse{Entries: page.GetEntries(), NextPageToken: page.GetNextPageToken(), Replaced: replaced}), nil
}

// LinkCallFile implements the service.
func (s *Service) LinkCallFile(ctx context.Context, r *adminv1.LinkCallFileRequest) (*adminv1.LinkCallFileResponse, error) {
	f, err := s.o.Files.Find(ctx, store.FileQuery{ID: r.GetFileId(), TaskID: r.GetCallId(), Steps: true})
	if err != nil {
		return nil, s.storeError("read the file", err)
	}
	if f == nil || r.GetCallId() == "" {
		return nil, status.Errorf(codes.NotFound, "the call %.64q has no file %.64q; it may have expired or been erased", r.GetCallId(), r.GetFileId())
	}
	link, err := s.o.Files.Link(ctx, f.ID, "operator "+operatorOf(ctx).Name)
	if err != nil {
		return nil, s.storeError("read the file", err)
	}
	s.recordActionDetail(ctx, audit.Operate, "calls read file", r.GetCallId(), f.ID, nil)
	return &adminv1.LinkCallFileResponse{Path: file.Path + link.GetTicket()}, nil
}
