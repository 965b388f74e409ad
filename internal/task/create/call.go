package create

import (
	"bytes"
	"cmp"
	"context"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// draftCall makes a drafted task a call, if the request asks for that.
func (s *Service) draftCall(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task, to address.Address) *wireerr.Error {
	if r.GetCall() == nil {
		return nil
	}
	if r.GetTargetIdentity() != "" {
		return wireerr.New(wireerr.InvalidArgument, "call and target_identity are mutually exclusive")
	}
	if p := to.Prefix(); p != address.PrefixAgent && p != address.PrefixUniqueTask && p != address.PrefixTaskBroadcast {
		return wireerr.New(wireerr.InvalidArgument, "a call goes to an agent, a unique task or a pool")
	}
	if err := checkLifetime(r.GetCall()); err != nil {
		return err
	}
	if err := conversation.Draft(r.GetCall(), t); err != nil {
		return err
	}
	s.o.Access.Actor(c).Own(t, nil)
	return taskevent.CheckContent(&aetherv1.StoredEvent{MediaType: r.GetCall().GetMediaType(), Data: r.GetPayload()}, s.o.MaxPayload())
}

// DraftCall checks the request for a call without a parent, and resolves its files. It stores nothing.
func (s *Service) DraftCall(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest) (*store.Task, *wireerr.Error) {
	t, _, err := s.draft(c, r)
	if err == nil {
		err = s.draftFiles(ctx, c, r.GetCall(), t)
	}
	if err != nil {
		s.o.Errors.RecordRejection(c.Identity, "draft call", cmp.Or(r.GetTargetAgentId(), r.GetTargetImplementation()), err)
	}
	return t, err
}

// sameCall rejects a call whose idempotency key belongs to a different request.
func (s *Service) sameCall(ctx context.Context, first, t *store.Task) *wireerr.Error {
	if first.IsChild() && (t.Link == "" || first.ParentID != t.ParentID) {
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used for a child of another call")
	}
	if earlier, now := handlersCaller(first), handlersCaller(t); earlier != now && earlier != "" && now != "" {
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used by a handler for another user or caller; put the id of the handler's call into the key")
	}
	payload, err := s.o.Store.TaskPayload(ctx, first.ID)
	if err != nil {
		return s.o.Errors.StoreError(err)
	}
	if !first.IsCall() || first.Target != t.Target || first.Implementation != t.Implementation || first.ContextID != t.ContextID ||
		t.ContextID != "" && first.ConversationOwner != t.ConversationOwner && first.RootCaller != t.RootCaller ||
		first.Spec.MediaType != t.Spec.MediaType || !bytes.Equal(payload, t.Payload) ||
		file.Fingerprint(first.Spec.Files) != file.Fingerprint(t.Spec.Files) {
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used with another target, payload or conversation")
	}
	return nil
}

// handlersCaller returns the person or other caller for whom a handler has made a call, or "" if no handler is known
// to have made it. A call that got no link, for example after Stop, still has its person.
func handlersCaller(t *store.Task) string {
	if person := t.Spec.MadeFor; person != "" || t.Link == "" {
		return person
	}
	return t.RootCaller
}

// precedenceOf returns how far a new call or task goes before those of other callers. A user's priority must not
// overtake other users, so the result is 0 for the calls that are made for one.
func precedenceOf(t *store.Task) int32 {
	const normal = int32(aetherv1.TaskPriority_TASK_PRIORITY_NORMAL)
	if t.Priority == normal || strings.HasPrefix(t.QueuedFor(), "us::") || strings.Contains(t.QueuedFor(), store.EndUserMark) {
		return 0
	}
	return t.Priority - normal
}

// draftFiles resolves the files of a request into its drafted call.
func (s *Service) draftFiles(ctx context.Context, c *access.Caller, r *aetherv1.CallRequest, t *store.Task) *wireerr.Error {
	if len(r.GetFiles()) == 0 {
		return nil
	}
	request := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: r.GetMediaType(), Data: t.Payload, Files: r.GetFiles()}
	if err := s.o.Access.ResolveFiles(ctx, s.o.Access.Actor(c), t.Workspace, request); err != nil {
		return err
	}
	t.Spec.MediaType, t.Spec.Files, t.Payload = request.GetMediaType(), file.Encode(request.GetFiles()), request.GetData()
	return nil
}
