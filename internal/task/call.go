package task

import (
	"bytes"
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// draftCall makes a drafted task a call, if the request asks for that.
func (s *Service) draftCall(c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task, to address.Address) *wireerr.Error {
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
	if err := draftConversation(r.GetCall(), t); err != nil {
		return err
	}
	s.actor(c).Own(t, nil)
	return taskevent.CheckContent(&aetherv1.StoredEvent{MediaType: r.GetCall().GetMediaType(), Data: r.GetPayload()}, s.o.Router.MaxPayload())
}

// sameCall rejects a call whose idempotency key belongs to a different request.
func (s *Service) sameCall(ctx context.Context, first, t *store.Task) *wireerr.Error {
	if first.IsChild() && (t.Link == "" || first.ParentID != t.ParentID) {
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used for a child of another call")
	}
	payload, err := s.o.Store.TaskPayload(ctx, first.ID)
	if err != nil {
		return s.storeError(err)
	}
	if !first.IsCall() || first.Target != t.Target || first.Implementation != t.Implementation || first.ContextID != t.ContextID ||
		t.ContextID != "" && first.ConversationOwner != t.ConversationOwner && first.RootCaller != t.RootCaller ||
		machine.SpecOf(first).MediaType != machine.SpecOf(t).MediaType || !bytes.Equal(payload, t.Payload) ||
		file.Fingerprint(filesOf(first)) != file.Fingerprint(filesOf(t)) {
		return wireerr.New(wireerr.KeyReused, "the idempotency key was used with another target, payload or conversation")
	}
	return nil
}

// cachedCall returns the last revision that this gateway saw of a call that one of its
// workers holds, or nil. It omits a child, whose revision does not cover the state of its parent.
func (ws *workers) cachedCall(id string) *store.Task {
	if _, t := ws.holderOf(id); t != nil && t.IsCall() && !t.IsChild() {
		return t
	}
	return nil
}

// callAssignment is the part of an assignment that only a call has; nil for other tasks.
func (s *Service) callAssignment(ctx context.Context, t *store.Task) (*aetherv1.CallAssignment, error) {
	if !t.IsCall() {
		return nil, nil
	}
	spec := machine.SpecOf(t)
	a := &aetherv1.CallAssignment{Caller: t.Creator, ContextId: t.ContextID, MediaType: spec.MediaType, ConversationScope: machine.ConversationScope(t)}
	a.User, a.EndUser, a.Traceparent, a.DeadlineAtMs, a.ParentId = spec.User, spec.EndUser, spec.Traceparent, unixMilli(t.DeadlineAt), linkedParent(t)
	a.Resumable, a.Replay = t.Replay.Resumable, t.Replay.Required && t.Turn > 1
	a.Files = file.Decode(spec.Files, t.ID)
	if t.Turn == 1 || a.GetResumable() {
		return a, nil
	}
	reply, err := s.events.Reply(ctx, t.ID)
	if reply != nil {
		a.Input = taskevent.Wire(reply)
	}
	return a, err
}

// ServeCalls sets how many calls a worker takes at once. It does not block.
func (s *Service) ServeCalls(c *Caller, r *aetherv1.ServeCalls) *wireerr.Error {
	w := c.Worker
	switch kind := c.Principal.Kind; {
	case w == nil || kind != acl.Agent && kind != acl.UniqueTask && kind != acl.Task:
		return wireerr.New(wireerr.InvalidPrincipal, "only agents and tasks can serve calls")
	case r.GetConcurrency() > MaxTasks:
		return wireerr.New(wireerr.InvalidArgument, "concurrency must be 0 to %d", MaxTasks)
	case r.GetLingering() > MaxTasks:
		return wireerr.New(wireerr.InvalidArgument, "lingering must be 0 to %d", MaxTasks)
	case r.GetMaxAttempts() > machine.MaxAttempts:
		return wireerr.New(wireerr.InvalidArgument, "max_attempts must be 0 to %d", machine.MaxAttempts)
	}
	if err := s.setWhenBusy(w, r); err != nil {
		return err
	}
	w.callAttempts.Store(int32(r.GetMaxAttempts()))
	w.resumable.Store(r.GetResumable())
	s.workers.mu.Lock()
	defer s.workers.mu.Unlock()
	w.lanes[laneCalls].lingering = int(r.GetLingering())
	w.lanes[laneCalls].limit = int(r.GetConcurrency())
	if w.lanes[laneCalls].limit > 0 {
		w.backlog, w.poolBacklog = true, true
		w.serveQueues(w.Principal.Workspace, laneCalls)
	}
	return nil
}

// endTurn notifies the worker that has a call's slot that its turn ended at revision rev. The
// caller holds ws.mu.
func (ws *workers) endTurn(id string, rev int64) {
	if w := ws.holders[id]; w != nil && !w.left && w.slots[id].rev <= rev && w.slots[id].lane == laneCalls && !w.slots[id].endingTurn {
		w.turnEnded(id, w.slots[id].row.Turn)
	}
}

// setEndingTurn marks a worker's slot while the worker itself ends the call's turn.
func (ws *workers) setEndingTurn(w *Worker, id string, endingTurn bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if x := w.slots[id]; x != nil {
		x.endingTurn = endingTurn
	}
}

func (w *Worker) turnEnded(id string, turn int64) {
	if w.Notify != nil {
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TurnEnded{
			TurnEnded: &aetherv1.TurnEnded{TaskId: id, Turn: uint64(turn)},
		}})
	}
}

// checkTurn notifies a worker if its turn of a call has ended. It replaces a lost
// notice of another gateway.
func (s *Service) checkTurn(ctx context.Context, w *Worker, id string, turn int64) {
	t, ok, err := s.o.Store.Task(ctx, id)
	s.logFailure("reading a call failed", err)
	if err == nil && (!ok || t.Turn != turn || !machine.AssignedTo(&t, w.Identity)) {
		w.turnEnded(id, turn)
	}
}
