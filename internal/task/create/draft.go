package create

import (
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// draft validates a request and builds its task. It also returns the worker's address, which is
// zero if the creator runs the task.
func (s *Service) draft(c *access.Caller, r *aetherv1.CreateTaskRequest) (*store.Task, address.Address, *wireerr.Error) {
	bad := func(format string, args ...any) (*store.Task, address.Address, *wireerr.Error) {
		return nil, address.Address{}, wireerr.New(wireerr.InvalidArgument, format, args...)
	}
	for _, field := range [...][2]string{
		{"task_type", r.GetTaskType()},
		{"context_id", r.GetContextId()},
		{"idempotency_key", r.GetIdempotencyKey()},
		{"correlation_id", r.GetCorrelationId()},
		{"root_task_id", r.GetRootTaskId()},
		{"target_implementation", r.GetTargetImplementation()},
	} {
		if name, text := field[0], field[1]; len(text) > machine.MaxText {
			return bad("%s has %d bytes; the limit is %d", name, len(text), machine.MaxText)
		}
	}
	switch {
	case len(r.GetRequestId()) > maxRequestID:
		return bad("request_id has %d bytes; the limit is %d", len(r.GetRequestId()), maxRequestID)
	case !taskwire.KnownEnum(aetherv1.TaskAssignmentMode_name, int32(r.GetAssignmentMode())):
		return bad("assignment_mode %d is unknown", r.GetAssignmentMode())
	case !taskwire.KnownEnum(aetherv1.TaskClass_name, int32(r.GetTaskClass())):
		return bad("task_class %d is unknown", r.GetTaskClass())
	case !taskwire.KnownEnum(aetherv1.TaskPriority_name, int32(r.GetPriority())):
		return bad("priority %d is unknown", r.GetPriority())
	case len(r.GetPayload()) > s.o.MaxPayload():
		return nil, address.Address{}, wireerr.New(wireerr.PayloadTooLarge, "the payload has %d bytes; the limit is %d", len(r.GetPayload()), s.o.MaxPayload())
	case r.GetSeparateLaunch() && r.GetTargetIdentity() != "":
		return bad("separate_launch and target_identity are mutually exclusive")
	}
	if err := machine.CheckMap("metadata", r.GetMetadata()); err != nil {
		return nil, address.Address{}, err
	}
	if err := machine.CheckMap("launch_param_overrides", r.GetLaunchParamOverrides()); err != nil {
		return nil, address.Address{}, err
	}
	if _, reserved := r.GetLaunchParamOverrides()[dispatch.TokenParam]; reserved {
		return bad("launch_param_overrides: %s is reserved for the gateway", dispatch.TokenParam)
	}
	if r.GetTaskType() == TypeStart {
		return bad("task_type %s is reserved for the gateway", TypeStart)
	}
	if err := machine.CheckReportTimeout(r.GetReportTimeoutMs(), r.GetCall() != nil); err != nil {
		return nil, address.Address{}, err
	}
	policy, attempts, err := machine.PolicyOf(r.GetRetryPolicy())
	if err != nil {
		return nil, address.Address{}, err
	}
	id, noID := s.o.Events.NewID()
	if noID != nil {
		return nil, address.Address{}, wireerr.New(wireerr.TaskCreateFailed, "cannot generate an id")
	}
	t := &store.Task{
		ID: id, Type: r.GetTaskType(), Creator: c.Identity, ContextID: r.GetContextId(), CorrelationID: r.GetCorrelationId(),
		IdempotencyKey: r.GetIdempotencyKey(), Class: int32(r.GetTaskClass()), Priority: int32(r.GetPriority()),
		MaxAttempts: attempts, Payload: r.GetPayload(),
	}
	if t.Priority == 0 {
		t.Priority = int32(aetherv1.TaskPriority_TASK_PRIORITY_NORMAL)
	}
	to, err := s.resolveTarget(c, r, t)
	if err != nil {
		return nil, address.Address{}, err
	}
	if err := s.draftDelay(c, r, t, to); err != nil {
		return nil, address.Address{}, err
	}
	if err := s.checkOverrides(t, r.GetLaunchParamOverrides()); err != nil {
		return nil, address.Address{}, err
	}
	if err := s.draftCall(c, r, t, to); err != nil {
		return nil, address.Address{}, err
	}
	done, err := s.completionOf(c, r.GetCompletionEvent(), t.Workspace)
	if err != nil {
		return nil, address.Address{}, err
	}
	t.Spec = store.Spec{
		Metadata: r.GetMetadata(), Overrides: r.GetLaunchParamOverrides(), Retry: policy, TokenFor: tokenIdentity(r), Done: done,
		SeparateLaunch: r.GetSeparateLaunch() || r.GetStartAtMs() != 0, MediaType: r.GetCall().GetMediaType(), Replaces: r.GetCall().GetReplaces(),
		LastSeen: r.GetCall().GetLastSeen(), ReportTimeoutMS: r.GetReportTimeoutMs(), Viewer: r.GetViewer(), Notify: r.GetNotify(), StartAtMS: max(r.GetStartAtMs(), 0),
		Traceparent: traceparentOf(r), BridgeWorkspaces: machine.BridgeWorkspaces(&c.Principal, to),
		Watchers: r.GetWatchers(), ByReplica: !t.IsCall() && !concernsProcess(r) && s.o.Access.Actor(c).IsReplica(),
	}
	roles := c.Principal.Roles.Kept(t.Workspace, to, s.o.Rules)
	if len(roles) > 0 {
		t.Spec.UserRoles = &store.UserRoles{User: c.Principal.Address.UserID(), Names: roles}
	}
	if t.IsCall() {
		s.stampRoot(c, r, t)
		t.Spec.Credential = credentialOf(c, t, roles)
		if !c.Scheduled {
			t.Spec.Metadata = machine.WithoutScheduleMarks(t.Spec.Metadata)
		}
	}
	s.setCustomer(c, t)
	return t, to, nil
}

// resolveTarget sets a task's mode, target and workspace, and checks that the caller may send
// to the target.
func (s *Service) resolveTarget(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (to address.Address, err *wireerr.Error) {
	var bad error
	switch r.GetAssignmentMode() {
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN:
		t.Mode = store.TaskSelf
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED:
		t.Mode = store.TaskTargeted
		if to, bad = address.Parse(r.GetTargetAgentId()); bad != nil {
			return to, wireerr.New(wireerr.InvalidArgument, "target_agent_id must be an identity such as ag::workspace::impl::spec: %v", bad)
		}
		if !receivesTasks(to) {
			return to, wireerr.New(wireerr.InvalidArgument, "target_agent_id: %s cannot receive tasks", to)
		}
		t.Target, t.Implementation = to.String(), to.Implementation()
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL:
		t.Mode, t.Implementation = store.TaskPool, r.GetTargetImplementation()
	}
	t.Workspace, err = s.o.Access.Workspace(c, r.GetWorkspace(), to)
	if err != nil {
		return to, err
	}
	if t.Mode == store.TaskPool {
		if to, bad = address.TaskBroadcast(t.Workspace, t.Implementation); bad != nil {
			return to, wireerr.New(wireerr.InvalidArgument, "target_implementation: %v", bad)
		}
	}
	if !to.IsZero() {
		if d := s.o.Decide(&c.Principal, to); !d.Allowed {
			return to, wireerr.New(wireerr.PermissionDenied, "%s", d.Message(&c.Principal, to))
		}
	} else if c.Principal.Kind == acl.MetricsBridge {
		return to, wireerr.New(wireerr.PermissionDenied, "metrics bridges cannot create tasks")
	}
	return to, s.targetTokenIdentity(c, r, t)
}

// receivesTasks reports whether an address can be the target of a task.
func receivesTasks(a address.Address) bool {
	switch a.Prefix() {
	case address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask, address.PrefixService, address.PrefixUser:
		return true
	}
	return false
}

// tokenIdentity is target_identity, in which workspace::implementation::specifier means an agent.
func tokenIdentity(r *aetherv1.CreateTaskRequest) string {
	identity := r.GetTargetIdentity()
	if identity == "" {
		return ""
	}
	if _, err := address.Parse(identity); err != nil {
		if agent, err := address.Parse("ag::" + identity); err == nil {
			return agent.String()
		}
	}
	return identity
}

// targetTokenIdentity denies a token for an identity that the caller does not manage. Otherwise it makes
// that identity the task's target.
func (s *Service) targetTokenIdentity(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
	if r.GetTargetIdentity() == "" {
		return nil
	}
	who, bad := address.Parse(tokenIdentity(r))
	switch {
	case bad != nil:
		return wireerr.New(wireerr.InvalidArgument, "target_identity: %v", bad)
	case who.Prefix() != address.PrefixAgent && who.Prefix() != address.PrefixUniqueTask && who.Prefix() != address.PrefixTask:
		return wireerr.New(wireerr.InvalidArgument, "target_identity must be an agent or a task")
	case t.Mode == store.TaskPool, t.Mode == store.TaskTargeted && t.Target != who.String():
		return wireerr.New(wireerr.InvalidArgument, "target_identity must be the identity that runs the task")
	case who.Workspace() != t.Workspace:
		return wireerr.New(wireerr.PermissionDenied, "target_identity is in another workspace")
	case !acl.Permit(&c.Principal, acl.ActionTaskManage, who, acl.Decision{}, s.o.Rules).Allowed:
		return wireerr.New(wireerr.PermissionDenied, "no rule lets the creator manage the tasks of target_identity")
	case s.o.NewToken == nil:
		return wireerr.New(wireerr.NotImplemented, "task tokens are not supported")
	}
	t.Target, t.Implementation = who.String(), who.Implementation()
	if t.Mode == store.TaskSelf {
		t.Mode = store.TaskTargeted
	}
	return nil
}

func (s *Service) checkOverrides(t *store.Task, overrides map[string]string) *wireerr.Error {
	if len(overrides) == 0 {
		return nil
	}
	if t.Mode != store.TaskTargeted {
		return wireerr.New(wireerr.InvalidArgument, "launch_param_overrides: this task launches no worker")
	}
	if err := s.o.Dispatcher.Launcher().CheckOverrides(t.Workspace, t.Implementation, overrides); err != nil {
		if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
			return rejected
		}
		return wireerr.New(wireerr.InvalidArgument, "launch_param_overrides: %v", err)
	}
	return nil
}

// maxRequestID is the maximum length of a request id, in bytes.
const maxRequestID = 128
