package create

import (
	"context"
	"errors"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// creation is one request on its way through the stages of createFor, which this file lists in their order.
type creation struct {
	// Set by prepare.
	caller  *access.Caller
	request *aetherv1.CreateTaskRequest
	task    *store.Task // the draft
	to      address.Address
	parent  *store.Task // or nil
	// sharesKey reports that other processes of the caller's user, pool or service find the task by its key.
	sharesKey bool

	// Set by checkLimits. Each function releases the place that the task has reserved under a limit.
	reservations []func()

	// Set by persist.
	firstID  string     // the draft's id before the first attempt to store it
	stored   store.Task // the new task, or the earlier one with its idempotency key
	created  bool
	assigned bool

	// Set by checkRetry.
	noticeFollows bool
}

// release ends the reservations, once the task is stored or rejected.
func (n *creation) release() {
	for _, done := range slices.Backward(n.reservations) {
		done()
	}
}

// prepare validates the request, and drafts the task with its parent, files and history.
func (s *Service) prepare(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, history []conversation.Exchange) (*creation, *wireerr.Error) {
	c, err := s.o.Access.Continuing(ctx, c, r.GetWorkspace(), r.GetIdempotencyKey(), r.GetContextId())
	if err != nil {
		return nil, err
	}
	t, to, err := s.draft(c, r)
	if err != nil {
		return nil, err
	}
	if err := s.checkViewer(c, r, t.Workspace); err != nil {
		return nil, err
	}
	if err := s.checkWatchers(c, r, t.Workspace); err != nil {
		return nil, err
	}
	if err := s.checkNotify(c, r); err != nil {
		return nil, err
	}
	s.markOwnTask(c, r, t)
	if err := s.delay(r, t); err != nil {
		return nil, err
	}
	n := &creation{caller: c, request: r, task: t, to: to}
	if err := s.shareKey(ctx, n); err != nil {
		return nil, err
	}
	n.parent, err = s.setParent(ctx, c, r, t)
	if err != nil {
		return nil, err
	}
	if err := s.draftFiles(ctx, c, r.GetCall(), t); err != nil {
		return nil, err
	}
	conversation.Supply(t, history, s.o.MaxPayload())
	return n, nil
}

// checkLimits applies the limits of the task's tree, budget, trigger and workspace.
func (s *Service) checkLimits(ctx context.Context, n *creation) *wireerr.Error {
	if n.task.IsChild() {
		done, err := s.admitChild(ctx, n.task)
		if err != nil {
			return err
		}
		n.reservations = append(n.reservations, done)
	}
	if err := s.o.Cascades.PermitNewCall(ctx, n.task); err != nil {
		return err
	}
	if n.caller.Trigger != nil {
		done, err := s.admitTriggered(ctx, n.task)
		if err != nil {
			return err
		}
		n.reservations = append(n.reservations, done)
	}
	if rejected := s.checkDelayLimits(ctx, n.caller, n.task); rejected != nil {
		return s.unlessStored(ctx, n.task, rejected)
	}
	return s.admitOpen(ctx, n.task)
}

// attachGrant gives the task its own grant, if the request acts on behalf of another principal.
func (s *Service) attachGrant(ctx context.Context, n *creation) (err *wireerr.Error) {
	authorization := n.request.GetAuthorization()
	if authorization == nil {
		return nil
	}
	if s.o.Grants == nil {
		return wireerr.New(wireerr.GrantInvalid, "authorization: there is no such grant")
	}
	n.task.Grant, err = s.o.Grants.ForTask(ctx, n.caller, authorization, n.task, n.to)
	return err
}

// persist stores the task in its first state, or finds the earlier task with its idempotency key.
func (s *Service) persist(ctx context.Context, n *creation) *wireerr.Error {
	t := n.task
	err := s.setFirstState(n.caller, t)
	if err != nil {
		return s.o.Errors.StoreError(err)
	}
	if t.IsCall() {
		s.o.Events.Expect(n.caller.Session, t.ID)
	}
	n.firstID = t.ID
	n.stored, n.created, n.assigned, err = s.startOrQueue(ctx, n.caller, n.request, t)
	if err == nil && !n.created && t.Launch != "" && !sameRequest(&n.stored, t) || errors.Is(err, store.ErrActive) {
		// The identity already has a launch, so the task waits in its queue.
		t.Launch = ""
		n.stored, n.created, err = s.Create(ctx, *t)
	}
	if t.Grant.GrantID != "" && (err != nil || !n.created) {
		s.o.Errors.LogFailure("revoking the grant of a task that was not created failed", s.o.Grants.EndTask(ctx, t.ID))
	}
	if err != nil {
		return s.o.Errors.StoreError(err)
	}
	return nil
}

// checkRetry compares the request with the earlier task that has its idempotency key.
func (s *Service) checkRetry(ctx context.Context, n *creation) *wireerr.Error {
	switch first, t := &n.stored, n.task; {
	case !first.OnlyKeyRemains() && (first.Grant.SubjectType != t.Grant.SubjectType || first.Grant.SubjectID != t.Grant.SubjectID):
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used on behalf of another principal")
	case n.caller.Trigger != nil:
		s.warnOfReusedID(first, n.caller.Trigger)
	case t.IsCall():
		return s.sameCall(ctx, first, t)
	case first.ID != n.firstID:
		if err := s.sameTask(ctx, n); err != nil {
			return err
		}
		return s.joinCreators(ctx, n)
	}
	return nil
}

// announce reports the stored task to the audit, the search index, the part that starts it, and its parent.
func (s *Service) announce(ctx context.Context, n *creation, response *aetherv1.CreateTaskResponse) {
	t := &n.stored
	if t.Mode == store.TaskTargeted && !t.Delayed() { // its target may have room by now, and gets it directly
		writer.PlaceOf(ctx).AwaitEarlier(ctx)
	}
	if n.created || t.ID == n.firstID { // the response to a delegation may be lost
		s.recordStart(ctx, n.caller, t, n.to, n.request.GetPayload())
		s.o.Index.Observe(t)
	}
	switch {
	case !n.created || n.assigned || t.Blocked():
	case machine.IsCleanup(t):
		s.o.Waits.WatchParent(ctx, t)
	case n.request.GetTargetIdentity() != "":
		s.issueToken(ctx, n.caller, t, response)
	default:
		s.o.Dispatcher.DispatchNew(ctx, t)
	}
	s.o.Writer.NoteChild(n.parent, t)
}
