package task

import (
	"cmp"
	"context"
	"errors"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxRequestID is the length of a request id, in bytes.
const maxRequestID = 128

// TypeStart is the type of the tasks that only launch an identity. Clients cannot create them.
const TypeStart = "start"

// The values of CreateTaskResponse.status, in addition to the task states.
const (
	statusAssigned  = "assigned"
	statusTriggered = "orchestration_triggered"
	statusPool      = "pending_pool"
)

// CreateFor creates a task for a caller.
func (s *Service) CreateFor(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest) (*aetherv1.CreateTaskResponse, *wireerr.Error) {
	response := &aetherv1.CreateTaskResponse{RequestId: r.GetRequestId()}
	if err := s.createFor(ctx, c, r, response); err != nil {
		s.recordRejection(c, "create task", cmp.Or(r.GetTargetAgentId(), r.GetTargetImplementation()), err)
		return &aetherv1.CreateTaskResponse{RequestId: r.GetRequestId(), ErrorCode: string(err.Code), ErrorMessage: err.Message}, err
	}
	response.Success = true
	return response, nil
}

func (s *Service) createFor(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest, response *aetherv1.CreateTaskResponse) *wireerr.Error {
	t, to, err := s.draft(c, r)
	if err != nil {
		return err
	}
	if err := s.setParent(ctx, c, r, t); err != nil {
		return err
	}
	if err := s.checkOpenLimit(ctx, t.Workspace); err != nil {
		return err
	}
	if r.GetAuthorization() != nil {
		if s.o.Grants == nil {
			return wireerr.New(wireerr.GrantInvalid, "authorization: there is no such grant")
		}
		t.Grant, err = s.o.Grants.ForTask(ctx, c, r.GetAuthorization(), t, to)
		if err != nil {
			return err
		}
	}
	if err := s.place(c, t); err != nil {
		return s.storeError(err)
	}
	if t.IsCall() {
		s.events.Expect(c.Session, t.ID)
	}
	stored, created, assigned, failed := s.createAssigned(ctx, t)
	if !assigned {
		stored, created, failed = s.Create(ctx, *t)
	}
	if failed == nil && !created && t.Launch != "" && !sameRequest(&stored, t) || errors.Is(failed, store.ErrActive) {
		// The identity already has a launch, so the task waits in its queue.
		t.Launch = ""
		stored, created, failed = s.Create(ctx, *t)
	}
	if t.Grant.GrantID != "" && (failed != nil || !created) {
		s.logFailure("revoking the grant of a task that was not created failed", s.o.Grants.EndTask(ctx, t.ID))
	}
	if failed != nil {
		return s.storeError(failed)
	}
	if !created && t.IsCall() {
		if err := s.sameCall(ctx, &stored, t); err != nil {
			return err
		}
	}
	if created {
		s.recordStart(c, &stored, to)
	}
	if created && !assigned {
		s.dispatchNew(ctx, c, r, &stored, response)
	}
	response.TaskId, response.AssignedTo, response.AuthorityGrantId = stored.ID, stored.AssignedTo, stored.Grant.GrantID
	response.Status = statusOf(&stored)
	return nil
}

// recordStart records a new task in the audit. Calls are as frequent as messages, and a record for
// each would use up the audit's rate for tasks. A caller's calls to an address thus share one a second.
func (s *Service) recordStart(c *Caller, t *store.Task, to address.Address) {
	e := audit.Event{Kind: audit.Task, Actor: c.Identity, Outcome: audit.OK}
	if t.IsCall() {
		e.Action, e.Target, e.Detail = "call", to.String(), t.ID
	} else {
		e.Action, e.Target, e.Detail = "create task", t.ID, string(t.Mode)+" "+cmp.Or(t.Target, t.Implementation)
	}
	s.o.Audit.Record(e)
}

// sameRequest reports whether two tasks have the same idempotency key.
func sameRequest(a, b *store.Task) bool {
	return a.IdempotencyKey != "" && a.IdempotencyKey == b.IdempotencyKey && a.Creator == b.Creator
}

// statusOf returns CreateTaskResponse.status for a new task.
func statusOf(t *store.Task) string {
	switch {
	case t.State == store.TaskQueued && t.Mode == store.TaskPool:
		return statusPool
	case t.State == store.TaskQueued && t.Launch != "", t.State == store.TaskStarting,
		t.State == store.TaskAssigned && t.Launch != "" && t.AssignedTo != t.Launch:
		return statusTriggered
	case t.State == store.TaskAssigned:
		return statusAssigned
	}
	return string(t.State)
}

// place sets the initial state of a new task. A creator's own task is assigned at once. A task
// for an offline, launchable identity becomes its launch.
func (s *Service) place(c *Caller, t *store.Task) error {
	switch err := s.initialise(t); {
	case err != nil:
		return err
	case t.Mode == store.TaskSelf:
		return s.step(t, machine.AssignWorker{To: s.actor(c).Holder})
	case t.Mode == store.TaskTargeted && s.launchable(t.Workspace, t.Implementation) && s.presenceOf(t.Target) == machine.Offline && !launchesSeparately(t):
		return s.step(t, machine.BecomeLaunch{})
	}
	return nil
}

// dispatchNew issues the token of a new task, or else starts its launch or assignment.
func (s *Service) dispatchNew(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task, response *aetherv1.CreateTaskResponse) {
	if r.GetTargetIdentity() != "" {
		s.issueToken(ctx, c, t, response)
		return
	}
	switch {
	case t.Launch != "":
		s.dispatch(t)
	case t.Mode == store.TaskTargeted:
		first := offerOf(t)
		first.New = true
		switch assigned, held := s.assignTarget(ctx, t.Target, first); {
		case assigned:
			if now, ok, err := s.o.Store.Task(ctx, t.ID); err == nil && ok {
				*t = now
			}
		case !held && launchesSeparately(t):
			s.dispatch(t)
		}
	case t.Mode == store.TaskPool:
		s.dispatch(t)
	}
}

// issueToken issues the token for a task whose creator starts the worker itself. The creator
// holds the task as an orchestrator would.
func (s *Service) issueToken(ctx context.Context, c *Caller, t *store.Task, response *aetherv1.CreateTaskResponse) {
	token, hash := s.o.NewToken()
	stored, err := s.Change(ctx, t.ID, machine.IssueToken{Creator: s.actor(c).Holder, TokenHash: hash})
	if err != nil {
		s.logFailure("storing a task's token failed", err)
		return // the task stays queued, and the response has no token
	}
	*t, response.TaskToken = stored, token
}

// draft validates a request and builds its task. It also returns the worker's address, which is
// zero if the creator runs the task.
func (s *Service) draft(c *Caller, r *aetherv1.CreateTaskRequest) (*store.Task, address.Address, *wireerr.Error) {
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
	case !known(aetherv1.TaskAssignmentMode_name, int32(r.GetAssignmentMode())):
		return bad("assignment_mode %d is unknown", r.GetAssignmentMode())
	case !known(aetherv1.TaskClass_name, int32(r.GetTaskClass())):
		return bad("task_class %d is unknown", r.GetTaskClass())
	case !known(aetherv1.TaskPriority_name, int32(r.GetPriority())):
		return bad("priority %d is unknown", r.GetPriority())
	case len(r.GetPayload()) > s.o.Router.MaxPayload():
		return nil, address.Address{}, wireerr.New(wireerr.PayloadTooLarge, "the payload has %d bytes; the limit is %d", len(r.GetPayload()), s.o.Router.MaxPayload())
	case r.GetSeparateLaunch() && r.GetTargetIdentity() != "":
		return bad("separate_launch and target_identity are mutually exclusive")
	}
	if err := machine.CheckMap("metadata", r.GetMetadata()); err != nil {
		return nil, address.Address{}, err
	}
	if err := machine.CheckMap("launch_param_overrides", r.GetLaunchParamOverrides()); err != nil {
		return nil, address.Address{}, err
	}
	if _, reserved := r.GetLaunchParamOverrides()[TokenParam]; reserved {
		return bad("launch_param_overrides: %s is reserved for the gateway", TokenParam)
	}
	if r.GetTaskType() == TypeStart {
		return bad("task_type %s is reserved for the gateway", TypeStart)
	}
	policy, attempts, err := machine.PolicyOf(r.GetRetryPolicy())
	if err != nil {
		return nil, address.Address{}, err
	}
	id, noID := uuid.NewV7()
	if noID != nil {
		return nil, address.Address{}, wireerr.New(wireerr.TaskCreateFailed, "cannot generate an id")
	}
	t := &store.Task{
		ID: id.String(), Type: r.GetTaskType(), Creator: c.Identity, ContextID: r.GetContextId(), CorrelationID: r.GetCorrelationId(),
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
	t.Spec = (&machine.Spec{
		Metadata: r.GetMetadata(), Overrides: r.GetLaunchParamOverrides(), Retry: policy, TokenFor: tokenIdentity(r), Done: done,
		SeparateLaunch: r.GetSeparateLaunch(), MediaType: r.GetCall().GetMediaType(),
	}).Encode()
	return t, to, nil
}

// resolveTarget sets a task's mode, target and workspace, and checks that the caller may send
// to the target.
func (s *Service) resolveTarget(c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (to address.Address, err *wireerr.Error) {
	var bad error
	switch r.GetAssignmentMode() {
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN:
		t.Mode = store.TaskSelf
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED:
		t.Mode = store.TaskTargeted
		if to, bad = address.Parse(r.GetTargetAgentId()); bad != nil {
			return to, wireerr.New(wireerr.InvalidArgument, "target_agent_id must be an identity such as ag::workspace::impl::spec: %v", bad)
		}
		switch to.Prefix() {
		case address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask, address.PrefixService, address.PrefixUser:
		default:
			return to, wireerr.New(wireerr.InvalidArgument, "target_agent_id: %s cannot receive tasks", to)
		}
		t.Target, t.Implementation = to.String(), to.Implementation()
	case aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL:
		t.Mode, t.Implementation = store.TaskPool, r.GetTargetImplementation()
	}
	t.Workspace, err = s.workspace(c, r.GetWorkspace(), to)
	if err != nil {
		return to, err
	}
	if t.Mode == store.TaskPool {
		if to, bad = address.TaskBroadcast(t.Workspace, t.Implementation); bad != nil {
			return to, wireerr.New(wireerr.InvalidArgument, "target_implementation: %v", bad)
		}
	}
	if !to.IsZero() {
		if d := s.o.Router.Decide(&c.Principal, to); !d.Allowed {
			return to, wireerr.New(wireerr.PermissionDenied, "%s", d.Message(&c.Principal, to))
		}
	} else if c.Principal.Kind == acl.MetricsBridge {
		return to, wireerr.New(wireerr.PermissionDenied, "metrics bridges cannot create tasks")
	}
	return to, s.mayIssue(c, r, t)
}

// tokenIdentity is target_identity, in which workspace::implementation::specifier means an agent.
func tokenIdentity(r *aetherv1.CreateTaskRequest) string {
	identity := r.GetTargetIdentity()
	if identity == "" {
		return ""
	}
	if _, ok := addressOf(identity); !ok {
		if agent, ok := addressOf("ag::" + identity); ok {
			return agent.String()
		}
	}
	return identity
}

// mayIssue denies a token for an identity that the caller does not manage. Otherwise it makes
// that identity the task's target.
func (s *Service) mayIssue(c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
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

// workspace resolves and checks a task's workspace: the named one, or else the caller's, the
// target's, or the only one of the credential.
func (s *Service) workspace(c *Caller, named string, to address.Address) (string, *wireerr.Error) {
	p := &c.Principal
	ws := named
	if ws == "" {
		ws = p.Workspace
	}
	if ws == "" {
		ws = to.Workspace()
	}
	if only, one := p.Workspaces.Only(); ws == "" && one && !p.Kind.WorkspaceScoped() {
		ws = only
	}
	switch {
	case ws == "":
		return "", wireerr.New(wireerr.InvalidArgument, "workspace is empty, and the credential covers several")
	case address.ValidWorkspace(ws) != nil:
		return "", wireerr.New(wireerr.InvalidArgument, "workspace: %v", address.ValidWorkspace(ws))
	case !acl.CoversWorkspace(p, ws):
		return "", wireerr.New(wireerr.PermissionDenied, "the creator is not in workspace %.64q", ws)
	case to.Workspace() != "" && to.Workspace() != ws:
		return "", wireerr.New(wireerr.InvalidArgument, "the target is not in the task's workspace")
	case !s.o.Exists(ws):
		return "", wireerr.New(wireerr.NotFound, "workspace %.64q does not exist", ws)
	}
	return ws, nil
}

func (s *Service) checkOverrides(t *store.Task, overrides map[string]string) *wireerr.Error {
	if len(overrides) == 0 {
		return nil
	}
	if t.Mode != store.TaskTargeted {
		return wireerr.New(wireerr.InvalidArgument, "launch_param_overrides: this task launches no worker")
	}
	if err := s.launcher().CheckOverrides(t.Workspace, t.Implementation, overrides); err != nil {
		if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
			return rejected
		}
		return wireerr.New(wireerr.InvalidArgument, "launch_param_overrides: %v", err)
	}
	return nil
}

// checkOpenLimit rejects a new task if its workspace has MaxOpen open tasks.
func (s *Service) checkOpenLimit(ctx context.Context, workspace string) *wireerr.Error {
	n, known := s.open.known(workspace, s.o.Now())
	if !known {
		var err error
		if n, err = s.o.Store.OpenTasks(ctx, workspace); err != nil {
			return s.storeError(err)
		}
		s.open.set(workspace, n, s.o.Now())
	}
	if n >= s.o.MaxOpen {
		return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d open tasks", n)
	}
	return nil
}
