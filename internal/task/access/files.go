package access

import (
	"cmp"
	"context"
	"io"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A write with files has two more stages. Its references are resolved first: the gateway checks that the
// sender may read each file, and replaces the reference in the request with the stored description. The
// files are attached to the call once the write is permitted, and before it is stored.

// MaxAttachments bounds the files of a request or a reply, beside its content.
const MaxAttachments = 32

// File gives the caller a ticket, or discards its upload.
func (s *Service) File(ctx context.Context, c *Caller, r *aetherv1.FileRequest) (*aetherv1.FileResponse, *wireerr.Error) {
	response, ref := &aetherv1.FileResponse{}, r.GetFile()
	var err error
	switch op := r.GetOp(); {
	case s.o.Files == nil:
		err = errNoFiles()
	case op == aetherv1.FileRequest_OP_TYPE_UPLOAD:
		response, err = s.announceFile(ctx, c, r)
	case op == aetherv1.FileRequest_OP_TYPE_DOWNLOAD:
		response, err = s.linkFile(ctx, s.Actor(c), ref)
	case op == aetherv1.FileRequest_OP_TYPE_DISCARD:
		defer permit.Yield(ctx)() // the file store may be slow
		err = s.o.Files.Discard(ctx, ref.GetId(), uploader(s.Actor(c)))
	default:
		err = wireerr.New(wireerr.InvalidArgument, "op %d of a file is unknown", op)
	}
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	response.RequestId = r.GetRequestId()
	return response, nil
}

func errNoFiles() *wireerr.Error {
	return wireerr.New(wireerr.NotImplemented, "this gateway does not support files")
}

// uploader returns the owner of a caller's uploads. The workers of a pool do not share theirs, because
// they serve different users.
func uploader(a machine.Actor) string {
	if a.Principal.Kind == acl.Task {
		return a.Identity
	}
	return a.Owners()[0]
}

func (s *Service) announceFile(ctx context.Context, c *Caller, r *aetherv1.FileRequest) (*aetherv1.FileResponse, error) {
	if c.Principal.Kind == acl.MetricsBridge {
		return nil, wireerr.New(wireerr.PermissionDenied, "metrics bridges cannot upload files")
	}
	named, ref := r.GetWorkspace(), r.GetFile()
	if ref.GetTaskId() != "" {
		t, err := s.Visible(ctx, c, ref.GetTaskId())
		if err != nil {
			return nil, err
		}
		named = cmp.Or(named, t.Workspace)
		if !s.runs(s.Actor(c), t) || !t.IsCall() {
			ref.TaskId = "" // the upload names a call only if that call's handler makes it
		}
	}
	workspace, err := s.Workspace(c, named, address.Address{})
	if err != nil {
		return nil, err
	}
	ticket, failure := s.o.Files.Announce(ctx, workspace, uploader(s.Actor(c)), ref)
	if shortage := quota.ShortageOf(wireerr.From(failure)); shortage != nil && ref.GetTaskId() != "" {
		return nil, s.waitFor(shortage, c, ref.GetTaskId())
	}
	return ticket, failure
}

// runs reports whether the caller owns the current turn of a task.
func (s *Service) runs(a machine.Actor, t *store.Task) bool {
	return s.o.Machine.MayWrite(a, t, uint64(t.Turn)) == nil
}

func (s *Service) linkFile(ctx context.Context, a machine.Actor, ref *aetherv1.FileRef) (*aetherv1.FileResponse, error) {
	if f, err := s.readableFile(ctx, a, ref); f == nil {
		return nil, cmp.Or(err, error(file.NotFound(ref.GetId())))
	}
	response, err := s.o.Files.Link(ctx, ref.GetId(), uploader(a))
	if err == nil {
		response.File.TaskId = ref.GetTaskId()
	}
	return response, err
}

// readableFile returns a file that the caller has uploaded or may read through ref's call, and otherwise nil.
func (s *Service) readableFile(ctx context.Context, a machine.Actor, ref *aetherv1.FileRef) (*store.File, error) {
	f, err := s.o.Files.Find(ctx, store.FileQuery{ID: ref.GetId(), Uploader: uploader(a)})
	if f == nil && err == nil && a.FormerOwner() != "" {
		f, err = s.o.Files.Find(ctx, store.FileQuery{ID: ref.GetId(), Uploader: a.FormerOwner()})
	}
	switch {
	case err != nil, f != nil && acl.CoversWorkspace(a.Principal, f.Workspace):
		return f, err
	case ref.GetTaskId() == "" || len(ref.GetTaskId()) > taskwire.MaxID:
		return nil, nil
	}
	t, found, err := s.o.Store.Task(ctx, ref.GetTaskId())
	if err != nil || !found {
		return nil, err
	}
	has := s.o.Machine.Roles(a, &t)
	if has == 0 {
		return nil, nil
	}
	f, err = s.o.Files.Find(ctx, store.FileQuery{ID: ref.GetId(), TaskID: t.ID, Steps: s.runs(a, &t)})
	if f != nil || err != nil || !conversation.MayReadHistory(has, &t) {
		return f, err
	}
	return s.earlierFile(ctx, a, &t, ref.GetId())
}

// earlierFile returns a file of a call before t in its conversation, unless rules hide every such call that has the file.
func (s *Service) earlierFile(ctx context.Context, a machine.Actor, t *store.Task, id string) (*store.File, error) {
	f, err := s.o.Files.Find(ctx, store.FileQuery{ID: id, TaskID: t.ID, Earlier: true})
	if f == nil {
		return nil, err
	}
	// Most conversations have no hidden call, and need no query for each call.
	denied, err := s.hasHiddenCall(ctx, a, t)
	if denied {
		var shown bool
		shown, err = s.anyBefore(ctx, conversation.CallsOf(t.Thread().ConversationKey), t, func(call *store.Task) (bool, error) {
			if s.o.Conversations.Hidden(a, call) {
				return false, nil
			}
			linked, err := s.o.Files.Find(ctx, store.FileQuery{ID: id, TaskID: call.ID})
			return linked != nil, err
		})
		denied = !shown
	}
	if denied || err != nil {
		return nil, err
	}
	return f, nil
}

// hasHiddenCall reports whether a rule hides a call before t in its conversation. A rule hides only the actor's own calls.
func (s *Service) hasHiddenCall(ctx context.Context, a machine.Actor, t *store.Task) (bool, error) {
	own := conversation.CallsOf(t.Thread().ConversationKey)
	for _, own.Owner = range a.Owners() {
		hidden, err := s.anyBefore(ctx, own, t, func(call *store.Task) (bool, error) { return s.o.Conversations.Hidden(a, call), nil })
		if hidden || err != nil {
			return hidden, err
		}
	}
	return false, nil
}

// anyBefore reports whether one of a filter's tasks is older than t and matches.
func (s *Service) anyBefore(ctx context.Context, f store.TaskFilter, t *store.Task, matches func(*store.Task) (bool, error)) (bool, error) {
	for after := (store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}); ; {
		tasks, err := s.o.Store.Tasks(ctx, f, after, writer.SweepPage)
		if err != nil {
			return false, err
		}
		for i := range tasks {
			if ok, err := matches(&tasks[i]); ok || err != nil {
				return ok, err
			}
		}
		if len(tasks) < writer.SweepPage {
			return false, nil
		}
		after = writer.PageAfter(tasks)
	}
}

// ResolveFiles checks that the actor may add the files of an event to a call of a workspace, and replaces each reference
// with the stored description. If a file holds the event's content, the event's data becomes a placeholder.
func (s *Service) ResolveFiles(ctx context.Context, a machine.Actor, workspace string, e *aetherv1.StoredEvent) *wireerr.Error {
	refs, isInput := e.GetFiles(), e.GetKind() == aetherv1.StoredEvent_KIND_INPUT
	switch {
	case len(refs) == 0:
		return nil
	case s.o.Files == nil:
		return errNoFiles()
	case !isInput && (len(refs) > 1 || e.GetKind() != aetherv1.StoredEvent_KIND_DATA):
		return wireerr.New(wireerr.InvalidArgument, "a DATA event or a step has at most one file, and a TEXT event has none")
	case len(file.Attachments(refs)) > MaxAttachments:
		return wireerr.New(wireerr.InvalidArgument, "%d files are attached; the limit is %d", len(file.Attachments(refs)), MaxAttachments)
	case slices.ContainsFunc(refs[1:], (*aetherv1.FileRef).GetContent):
		return wireerr.New(wireerr.InvalidArgument, "only the first file can be the content")
	}
	for i, ref := range refs {
		switch f, err := s.readableFile(ctx, a, ref); {
		case err != nil:
			return s.o.Errors.Rejection(err)
		case f == nil:
			return file.NotAttachable(ref.GetId())
		case f.Workspace != workspace:
			return wireerr.New(wireerr.InvalidArgument, "the file %s belongs to workspace %q, and the call does not; upload it again", f.ID, f.Workspace)
		default:
			refs[i] = file.Ref(f, ref.GetTaskId())
			refs[i].Content = ref.GetContent()
		}
	}
	if !isInput || refs[0].GetContent() {
		e.MediaType, e.Data = file.PlaceholderType, file.Placeholder(refs[0])
	}
	return nil
}

// HasFiles reports whether any of the events refers to a file.
func HasFiles(events []*aetherv1.StoredEvent) bool {
	return slices.ContainsFunc(events, func(e *aetherv1.StoredEvent) bool { return len(e.GetFiles()) > 0 })
}

// AttachFiles resolves the files of events that the caller may add to a task, and attaches them.
func (s *Service) AttachFiles(ctx context.Context, a machine.Actor, t *store.Task, role store.FileRole, events ...*aetherv1.StoredEvent) error {
	if !HasFiles(events) {
		return nil
	}
	if !t.IsCall() {
		return wireerr.New(wireerr.InvalidArgument, "only a call can have files")
	}
	var refs []*aetherv1.FileRef
	for _, e := range events {
		if err := s.ResolveFiles(ctx, a, t.Workspace, e); err != nil {
			return err
		}
		refs = append(refs, e.GetFiles()...)
	}
	return s.o.Files.Attach(ctx, t.ID, role, file.Encode(refs))
}

// UploadedValue reads a value that has travelled as a file.
func (s *Service) UploadedValue(ctx context.Context, c *Caller, ref *aetherv1.FileRef) ([]byte, error) {
	if s.o.Files == nil {
		return nil, errNoFiles()
	}
	f, err := s.readableFile(ctx, s.Actor(c), ref)
	switch {
	case err != nil:
		return nil, err
	case f == nil:
		return nil, file.NotAttachable(ref.GetId())
	case f.Size > journal.MaxStateValue:
		return nil, wireerr.New(wireerr.PayloadTooLarge, "the value has %d bytes; the limit is %d", f.Size, journal.MaxStateValue)
	}
	content, err := s.o.Files.Open(ctx, f.ID)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	value := make([]byte, f.Size)
	_, err = io.ReadFull(content, value)
	return value, err
}
