package create

import (
	"context"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// typeTrigger and a trigger's name are the task type of its calls.
const typeTrigger = "trigger:"

// Triggered is the call that a trigger makes of an event.
type Triggered struct {
	Trigger  store.Trigger
	Caller   acl.Principal
	To       address.Address
	WhenBusy aetherv1.WhenBusy

	// Workspace is that of the event.
	Workspace                 string
	IdempotencyKey, ContextID string
	Payload                   []byte
	Hops                      uint32
	// Traceparent is ignored unless it is valid.
	Traceparent string
	// Roles are those of the user whose task the event reports.
	Roles []string
}

// AwaitControls blocks until the agents' pauses and budgets are loaded, because a trigger's call must not pass them.
// It fails only if ctx ends.
func (s *Service) AwaitControls(ctx context.Context) error {
	select {
	case <-s.o.Controls.Known():
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// CreateTriggered stores a trigger's call, and returns its id. If the idempotency key is known, it returns the
// first call, whatever request that has.
func (s *Service) CreateTriggered(ctx context.Context, t *Triggered) (string, *wireerr.Error) {
	if int(t.Hops) > s.o.MaxTreeDepth {
		return "", wireerr.New(wireerr.CallLimit, "the event is %d hops from the start of its chain of calls and events, which may be a loop; tasks.max_tree_depth is %d", t.Hops, s.o.MaxTreeDepth)
	}
	if rejected := s.checkUser(t); rejected != nil {
		return "", rejected
	}
	var permits permit.Request
	if !permits.Acquire(ctx, s.triggering) {
		return "", wireerr.New(wireerr.Unavailable, "the trigger has stopped")
	}
	defer permits.Release()
	ctx, cancel := context.WithTimeout(ctx, 2*writer.StoreTimeout)
	defer cancel()
	caller := &access.Caller{Identity: t.Caller.Address.String(), Principal: t.Caller, Implementation: t.Caller.Address.Implementation(), Trigger: &t.Trigger, Hops: t.Hops}
	created, rejected := s.CreateFor(permits.Context(ctx), caller, t.request())
	return created.GetTaskId(), rejected
}

// checkUser rejects the completion event of a user's task unless that user may call the target, because it has the
// user's text. The fault lies in the event, so it must not make the trigger wait.
func (s *Service) checkUser(t *Triggered) *wireerr.Error {
	if source, _ := address.Parse(t.Trigger.Source); source.Prefix() != address.PrefixUser {
		return nil
	}
	const refusal = "the event reports the end of a user's task, and that user may not call the trigger's target: %s"
	user, denied := s.o.Machine.Creator(t.Trigger.Source, t.Workspace)
	if denied != nil {
		return wireerr.New(wireerr.InvalidArgument, refusal, denied.Message)
	}
	user.Roles = acl.RolesIn(t.Workspace, t.Roles)
	if d := s.o.Decide(user, t.To); !d.Allowed {
		return wireerr.New(wireerr.InvalidArgument, refusal, d.Message(user, t.To))
	}
	return nil
}

// warnOfReusedID logs an event that has the id of an earlier one, but another subject.
func (s *Service) warnOfReusedID(call *store.Task, event *store.Trigger) {
	first := call.Spec.Trigger
	if first != nil && first.Subject != event.Subject && s.mayWarn(call.Workspace, event.Source) {
		s.o.Logger.Warn("an event starts no call, because its sender has used its id for another subject; give each event its own id",
			"trigger", event.Name, "id", event.EventID, "source", event.Source, "subject", event.Subject, "first_subject", first.Subject, "first_call", call.ID)
	}
}

func (t *Triggered) request() *aetherv1.CreateTaskRequest {
	r := &aetherv1.CreateTaskRequest{
		TaskType: typeTrigger + t.Trigger.Name, Workspace: t.To.Workspace(), IdempotencyKey: t.IdempotencyKey, ContextId: t.ContextID,
		Payload: t.Payload, Call: &aetherv1.CallRequest{WhenBusy: t.WhenBusy},
	}
	if t.To.Prefix() == address.PrefixTaskBroadcast {
		r.AssignmentMode, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, t.To.Implementation()
	} else {
		r.AssignmentMode, r.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, t.To.String()
	}
	if !utf8.Valid(t.Payload) {
		r.Call.MediaType = "application/octet-stream"
	}
	if validTraceparent(t.Traceparent) {
		r.Call.Traceparent = t.Traceparent
	}
	return r
}
