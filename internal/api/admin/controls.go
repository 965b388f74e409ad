package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxLimit bounds a limit of running calls, because each assignment under it reads that many rows.
const maxLimit = 10_000

// poolOfAllWorkspaces begins the address of a control that covers an implementation in every workspace.
const poolOfAllWorkspaces = "tb::" + store.AllWorkspaces + "::"

func controlMessage(c *store.AgentControl) *adminv1.AgentControl {
	return &adminv1.AgentControl{
		Address: cmp.Or(c.Target, "tb::"+c.Workspace+"::"+c.Implementation), Paused: c.Paused, PauseReason: c.PauseReason,
		Running: c.Running, PerCaller: c.PerCaller, UpdatedBy: c.UpdatedBy, UpdatedAtMs: c.UpdatedMS,
		TokensPerCall: c.TokensPerCall, TokensPerCallerDay: c.TokensPerCallerDay, PausesTasks: c.PausesTasks, LimitsTasks: c.LimitsTasks,
	}
}

// controlledQueue validates a request. The result has the pool also if it has a target.
func controlledQueue(r *adminv1.ControlAgentRequest) (q store.CallQueue, err error) {
	to, err := address.Parse(r.GetAddress())
	implementation, everywhere := strings.CutPrefix(r.GetAddress(), poolOfAllWorkspaces)
	if everywhere {
		err = address.ValidSegment(implementation)
	}
	switch prefix := to.Prefix(); {
	case err != nil:
		return q, status.Errorf(codes.InvalidArgument, "the address: %v", err)
	case min(r.GetRunning(), r.GetPerCaller()) < 0 || max(r.GetRunning(), r.GetPerCaller()) > maxLimit:
		return q, status.Errorf(codes.InvalidArgument, "a limit must be 1 to %d, or 0 for none", maxLimit)
	case min(r.GetTokensPerCall(), r.GetTokensPerCallerDay()) < 0:
		return q, status.Error(codes.InvalidArgument, "a budget must be a positive number of tokens, or 0 for none")
	case r.Tasks != nil && r.Paused == nil && r.Running == nil && r.PerCaller == nil:
		return q, status.Error(codes.InvalidArgument, "tasks needs paused, running or per_caller; a budget counts only calls")
	case len(r.GetPauseReason()) > machine.MaxText:
		return q, status.Errorf(codes.InvalidArgument, "the reason has %d bytes; the limit is %d", len(r.GetPauseReason()), machine.MaxText)
	case everywhere && (r.TokensPerCall != nil || r.TokensPerCallerDay != nil):
		return q, status.Errorf(codes.InvalidArgument, "a budget belongs to one workspace; set it for tb::WORKSPACE::%s", implementation)
	case everywhere:
		q.Pool = store.Pool{Workspace: store.AllWorkspaces, Implementation: implementation}
		return q, checkVisible("the reason", r.GetPauseReason())
	case prefix == address.PrefixAgent, prefix == address.PrefixUniqueTask:
		q.Target = to.String()
	case prefix != address.PrefixTaskBroadcast:
		return q, status.Error(codes.InvalidArgument, "the address must be a pool (tb), an agent (ag) or a unique task (tu)")
	}
	q.Pool = store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}
	return q, checkVisible("the reason", r.GetPauseReason())
}

// ControlAgent implements the service.
func (s *Service) ControlAgent(ctx context.Context, r *adminv1.ControlAgentRequest) (*adminv1.ControlAgentResponse, error) {
	response, err := s.controlAgent(ctx, r)
	action := "agent limit"
	if r.GetPaused() {
		action = "agent pause"
	} else if r.Paused != nil {
		action = "agent resume"
	}
	now := response.GetControl()
	detail := fmt.Sprintf("running %d, per caller %d", now.GetRunning(), now.GetPerCaller())
	if r.TokensPerCall != nil || r.TokensPerCallerDay != nil {
		detail += fmt.Sprintf(", tokens per call %d, tokens per caller and day %d", now.GetTokensPerCall(), now.GetTokensPerCallerDay())
	}
	if now.GetPausesTasks() {
		detail += ", pauses tasks"
	}
	if now.GetLimitsTasks() {
		detail += ", limits tasks"
	}
	s.recordActionDetail(ctx, audit.Operate, action, r.GetAddress(), detail, err)
	return response, err
}

func (s *Service) controlAgent(ctx context.Context, r *adminv1.ControlAgentRequest) (*adminv1.ControlAgentResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	q, err := controlledQueue(r)
	if err != nil {
		return nil, err
	}
	if q.Pool.Workspace == store.AllWorkspaces {
		err = s.o.Store.RequireFinal(ctx, store.VersionDeadLetters, "a control of all workspaces")
	}
	if _, notFinal := errors.AsType[*store.NotFinalError](err); notFinal {
		return nil, status.Error(codes.FailedPrecondition, err.Error())
	}
	if err != nil {
		return nil, s.storeError("read the version of its schema", err)
	}
	known, err := s.knownWorker(ctx, q)
	if err != nil {
		return nil, s.storeError("look up the agent", err)
	}
	control, err := t.Controls().Change(ctx, q.Pool, q.Target, func(c *store.AgentControl) {
		c.UpdatedBy = operatorOf(ctx).Name
		applyControl(c, r)
	})
	if errors.Is(err, store.ErrFull) {
		return nil, status.Errorf(codes.ResourceExhausted, "at most %d addresses can be paused or limited", store.MaxAgentControls)
	}
	if err != nil {
		return nil, s.storeError("store the control", err)
	}
	return &adminv1.ControlAgentResponse{Control: controlMessage(&control), Unknown: !known}, nil
}

// knownWorker reports whether a worker of a queue has ever connected. A service is a worker of each workspace's pool.
func (s *Service) knownWorker(ctx context.Context, q store.CallQueue) (bool, error) {
	identities := dispatch.IdentitiesOf(q)
	if q.Target == "" {
		identities = append(identities, "sv::"+q.Pool.Implementation+"::")
	}
	known, err := s.o.Store.KnownWorker(ctx, identities)
	if known || err != nil || q.Pool.Workspace != store.AllWorkspaces {
		return known, err
	}
	workspaces, err := s.o.Store.Workspaces(ctx)
	for i := 0; i < len(workspaces) && !known && err == nil; i++ {
		q.Pool.Workspace = workspaces[i].Name
		known, err = s.o.Store.KnownWorker(ctx, dispatch.IdentitiesOf(q))
	}
	return known, err
}

// applyControl changes the fields that a request sets. A pause or a limit that has ended forgets that it covered tasks.
// A limit covers tasks only on request, because tasks that wait for their own pool could deadlock under it.
func applyControl(c *store.AgentControl, r *adminv1.ControlAgentRequest) {
	if r.Paused != nil {
		c.Paused, c.PauseReason, c.PausesTasks = r.GetPaused(), r.GetPauseReason(), r.Tasks == nil || r.GetTasks()
	}
	if r.Running != nil {
		c.Running = r.GetRunning()
	}
	if r.PerCaller != nil {
		c.PerCaller = r.GetPerCaller()
	}
	if r.TokensPerCall != nil {
		c.TokensPerCall = r.GetTokensPerCall()
	}
	if r.TokensPerCallerDay != nil {
		c.TokensPerCallerDay = r.GetTokensPerCallerDay()
	}
	if r.Tasks != nil && (r.Running != nil || r.PerCaller != nil) {
		c.LimitsTasks = r.GetTasks()
	}
	c.PausesTasks, c.LimitsTasks = c.PausesTasks && c.Paused, c.LimitsTasks && (c.Running > 0 || c.PerCaller > 0)
}

// ListAgentControls implements the service.
func (s *Service) ListAgentControls(ctx context.Context, r *adminv1.ListAgentControlsRequest) (*adminv1.ListAgentControlsResponse, error) {
	if _, err := s.tasks(); err != nil {
		return nil, err
	}
	all, err := s.o.Store.AgentControls(ctx)
	if err != nil {
		return nil, s.storeError("read the controls", err)
	}
	response := &adminv1.ListAgentControlsResponse{SupportsTasks: true}
	for i := range all {
		if r.GetWorkspace() == "" || all[i].Workspace == r.GetWorkspace() || all[i].Workspace == store.AllWorkspaces {
			response.Controls = append(response.Controls, controlMessage(&all[i]))
		}
	}
	return response, nil
}
