package create

import (
	"context"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// typeTrigger and a trigger's name are the task type of its calls.
	typeTrigger = "trigger:"
	// maxFailedCount is how far the failed calls of a trigger are counted.
	maxFailedCount = 10_000
)

// Triggered is the call that a trigger makes of an event.
type Triggered struct {
	Trigger  machine.Trigger
	Caller   acl.Principal
	To       address.Address
	WhenBusy aetherv1.WhenBusy

	IdempotencyKey, ContextID string
	Payload                   []byte
	Hops                      uint32
	// Traceparent is ignored unless it is valid.
	Traceparent string
}

// CheckTriggers returns why triggers may not run yet, or nil.
func (s *Service) CheckTriggers(ctx context.Context) *wireerr.Error {
	select {
	case <-s.o.Controls.Known(): // a call must not pass a pause or a budget that is not loaded yet
	case <-ctx.Done():
	}
	return s.o.Access.RequireEvents(ctx, "a trigger")
}

// CreateTriggered stores a trigger's call, and returns its id. If the idempotency key is known, it returns the
// first call, whatever request that has.
func (s *Service) CreateTriggered(ctx context.Context, t *Triggered) (string, *wireerr.Error) {
	if int(t.Hops) > s.o.MaxDepth {
		return "", wireerr.New(wireerr.CallLimit, "the event is %d hops from the start of its chain of calls and events, which may be a loop; tasks.max_tree_depth is %d", t.Hops, s.o.MaxDepth)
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

// FailedTriggerCalls counts the stored calls of a trigger to its target that have failed, up to 10,000.
func (s *Service) FailedTriggerCalls(ctx context.Context, name string, to address.Address) (int, error) {
	_, count, err := s.o.Store.SearchTasks(ctx, store.TaskFilter{
		Calls: true, Type: typeTrigger + name, States: []store.TaskState{store.TaskFailed},
		Workspaces: []string{to.Workspace()}, Implementation: to.Implementation(),
	}, store.TaskPage{}, 1, maxFailedCount)
	return count, err
}
