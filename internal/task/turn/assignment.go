package turn

import (
	"cmp"
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Assignment returns a task as its worker gets it. It contains no token.
func (s *Service) Assignment(ctx context.Context, t *store.Task) (a *aetherv1.TaskAssignment, err error) {
	a = &aetherv1.TaskAssignment{
		TaskId: t.ID, TaskType: t.Type, AssignedTo: t.AssignedTo, AssignedAt: taskwire.Seconds(t.ChangedAt), Profile: t.Profile,
		TargetImplementation: t.Implementation, Workspace: t.Workspace, Payload: t.Payload, TaskClass: aetherv1.TaskClass(t.Class),
		Attempt: t.Attempt, Status: taskwire.Status(t.State), Metadata: t.Spec.Metadata, Roles: machine.RolesForWorker(t),
	}
	if to, err := address.Parse(t.Target); err == nil {
		a.Specifier = to.Specifier()
	}
	if t.Launch == "" { // a launch needs no turn, because its token identifies the attempt
		a.Turn = uint64(t.Turn)
	}
	if w, err := s.hibernation(ctx, t); err != nil {
		return nil, err
	} else if w != nil {
		a.CheckpointKey, a.ResumeSessionId = w.CheckpointBy, w.Session
	}
	if t.Payload == nil && t.Mode != store.TaskStart { // only a new task still has its payload in memory
		a.Payload, err = s.o.Store.TaskPayload(ctx, t.ID)
		// An orchestrator can do without it: the launched worker gets it when it connects.
		if errors.Is(err, store.ErrNotFound) || err != nil && !machine.WithOrchestrator(t) {
			return nil, err
		}
	}
	a.Payload, _ = machine.SplitPayload(t, a.GetPayload())
	a.Call, err = s.callAssignment(ctx, t)
	return a, err
}

// callAssignment is the part of an assignment that only a call has; nil for other tasks.
func (s *Service) callAssignment(ctx context.Context, t *store.Task) (*aetherv1.CallAssignment, error) {
	if !t.IsCall() {
		return nil, nil
	}
	spec := &t.Spec
	a := &aetherv1.CallAssignment{Caller: t.Creator, ContextId: t.ContextID, MediaType: spec.MediaType, ConversationScope: machine.ConversationScope(t)}
	a.User, a.EndUser, a.DeadlineAtMs, a.ParentId = spec.User, spec.EndUser, taskwire.UnixMilli(t.DeadlineAt), taskwire.LinkedParent(t)
	a.Traceparent = cmp.Or(s.o.Traces.Traceparent(t), spec.Traceparent)
	a.Resumable, a.Replay = t.Replay.Resumable, t.Replay.Required && t.Turn > 1
	a.KeyOwner = store.KeyOwner(cmp.Or(t.RootCaller, t.Owner, t.Creator))
	a.RootCaller = machine.RootCallerOf(t)
	a.Trigger, a.Hops = machine.WireTrigger(spec.Trigger), spec.Hops
	a.Files = file.Decode(spec.Files, t.ID)
	if a.GetResumable() {
		a.NowMs, a.MaxAttempts = s.o.Now().UnixMilli(), t.MaxAttempts
		a.MaxSteps, a.WakesForMessages = uint32(s.o.MaxSteps), true
	}
	if t.Replay.Journal {
		a.KeySeed, a.Version = cmp.Or(spec.KeySeed, t.ID), t.Replay.Version
	}
	if spec.AfterEnd {
		status, err := s.o.Cascades.ParentStatus(ctx, t)
		if err != nil {
			return nil, err
		}
		a.ParentStatus = status
	}
	if t.Turn == 1 || a.GetResumable() {
		return a, nil
	}
	reply, err := s.o.Events.Reply(ctx, t.ID)
	if reply != nil {
		a.Input = taskevent.Wire(reply)
	}
	return a, err
}

// ServeCalls sets how many calls a worker takes at once. It does not block.
func (s *Service) ServeCalls(c *access.Caller, r *aetherv1.ServeCalls) *wireerr.Error {
	if kind := c.Principal.Kind; c.Worker == nil || kind != acl.Agent && kind != acl.UniqueTask && kind != acl.Task {
		return wireerr.New(wireerr.InvalidPrincipal, "only agents and tasks can serve calls")
	}
	s.o.OnServe(c, r.GetWhenBusy())
	return c.Worker.ServeCalls(r)
}
