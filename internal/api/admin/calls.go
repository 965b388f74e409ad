package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// callFilter validates and converts a filter.
func callFilter(p *adminv1.CallFilter) (f store.TaskFilter, err error) {
	f = store.TaskFilter{Calls: true, Active: p.GetOpen(), ParentID: p.GetAncestorId(), Descendants: true, Held: p.GetHeld()}
	if f.States, err = statesOf(p.GetStatuses()); err != nil {
		return f, err
	}
	if p.GetEndUsers() && !strings.Contains(p.GetUser(), "::") {
		f.Person = p.GetUser()
	} else if f.RootCaller, err = rootCallerOf(p.GetUser()); err != nil {
		return f, err
	}
	f.Roots, f.Implementation, f.ContextID = p.GetRoots(), p.GetImplementation(), p.GetContextId()
	if ms := p.GetSinceMs(); ms != 0 {
		f.CreatedAfter = time.UnixMilli(ms)
	}
	if ms := p.GetUntilMs(); ms != 0 {
		f.CreatedBefore = time.UnixMilli(ms)
	}
	if p.GetCallId() != "" {
		f.IDs = []string{p.GetCallId()}
	}
	workspace := p.GetWorkspace()
	if p.GetTarget() != "" {
		to, err := address.Parse(p.GetTarget())
		switch prefix := to.Prefix(); {
		case err != nil:
			return f, status.Errorf(codes.InvalidArgument, "the target: %v", err)
		case workspace != "" && workspace != to.Workspace():
			return f, status.Errorf(codes.InvalidArgument, "the target is not in workspace %.64q", workspace)
		case prefix == address.PrefixTaskBroadcast:
			f.Modes, f.Implementation = []store.TaskMode{store.TaskPool}, to.Implementation()
		case prefix == address.PrefixAgent, prefix == address.PrefixUniqueTask:
			f.Target = to.String()
		default:
			return f, status.Error(codes.InvalidArgument, "the target must be an agent (ag), a unique task (tu) or a pool (tb)")
		}
		workspace = to.Workspace()
	}
	if f.ByID = workspace == ""; !f.ByID {
		f.Workspaces = []string{workspace}
	}
	return f, nil
}

// rootCallerOf returns the [store.Task.RootCaller] that an operator means, or "" for all.
func rootCallerOf(user string) (string, error) {
	if id, ok := address.ParseUser(address.Owner(strings.TrimSuffix(user, "::*"))); ok {
		return machine.OwnerOfUser(id), nil
	}
	if user == "" || strings.Contains(user, "::") {
		return user, nil
	}
	if err := address.ValidSegment(user); err != nil {
		return "", status.Errorf(codes.InvalidArgument, "the user: %v", err)
	}
	return machine.OwnerOfUser(user), nil
}

func callMessage(t *store.Task, i *aetherv1.TaskInfo) *adminv1.Call {
	c := &adminv1.Call{
		CallId: t.ID, Status: statusName(i.GetStatus()), Workspace: t.Workspace, Target: i.GetTargetTopic(), Caller: callerName(t.RootCaller),
		Worker: t.AssignedTo, ContextId: t.ContextID, Link: string(t.Link), Attempt: t.Attempt, MaxAttempts: t.MaxAttempts,
		CreatedAt: i.GetCreatedAt(), Reason: cmp.Or(i.GetQueueReason(), t.Reason), StepCount: t.Replay.Steps,
		CreatedAtMs: unixMilli(t.CreatedAt), StartedAtMs: unixMilli(t.StartedAt), EndedAtMs: unixMilli(t.EndedAt), DeadlineAtMs: unixMilli(t.DeadlineAt),
		DueAtMs: unixMilli(t.DueAt), DisconnectedAtMs: unixMilli(t.DisconnectedAt), RootId: append(slices.Clip(t.Spec.Ancestors), t.ID)[0],
		Held: t.Held(), AwaitedInput: machine.AwaitedInput(t), Replaced: machine.Replaced(t),
	}
	if t.Link != "" {
		c.ParentId = t.ParentID
	}
	if t.Polls() && t.State == store.TaskHibernated {
		c.Reason = cmp.Or(c.GetReason(), "a step has asked for a later try")
	}
	return c
}

// ListCalls implements the service.
func (s *Service) ListCalls(ctx context.Context, r *adminv1.ListCallsRequest) (*adminv1.ListCallsResponse, error) {
	if _, err := s.tasks(); err != nil {
		return nil, err
	}
	f, err := callFilter(r.GetFilter())
	if err != nil {
		return nil, err
	}
	f.Active = f.Active || r.Version != nil
	if err := s.addSearch(ctx, &f, r); err != nil {
		return nil, err
	}
	page, err := s.pageOfCalls(ctx, f, r.GetPageToken(), pageSize(r.GetPageSize()))
	chats := r.GetChats() && r.GetSearch() != ""
	if err == nil && chats {
		page, err = s.newestOfEachChat(ctx, f, page, r.GetPageToken() == "")
	}
	if err != nil {
		return nil, err
	}
	versions, err := s.versionsOf(ctx, page.Rows)
	if err != nil {
		return nil, err
	}
	response := &adminv1.ListCallsResponse{NextPageToken: page.Next, Total: int64(page.Total), TotalExact: page.Total < query.MaxTotal}
	var rows []store.Task
	for i, info := range page.Tasks {
		call := callMessage(&page.Rows[i], info)
		if r.GetSearch() != "" || isViewer(ctx) { // a match and a reason say something about the content
			s.recordRead(ctx, "calls read list", call.GetCaller(), "")
		}
		version, known := versions[call.GetCallId()]
		if known {
			call.Version = &version
		}
		if r.Version == nil || known && version == r.GetVersion() {
			response.Calls, rows = append(response.Calls, call), append(rows, page.Rows[i])
		}
	}
	if r.Version != nil || r.GetSearch() != "" {
		response.Total, response.TotalExact = int64(len(rows)), r.GetPageToken() == "" && page.Next == ""
	}
	if r.GetDetails() {
		err = cmp.Or(s.addDetails(ctx, response.GetCalls(), rows), s.addHolds(ctx, response.GetCalls(), len(f.IDs) > 0))
	}
	if err == nil && chats {
		err = s.addExcerpts(ctx, response.GetCalls(), rows, r.GetSearch())
	}
	return masked(ctx, response), err
}

// pageOfCalls reads the calls of a filter that the caller may see, with the numbers of their steps.
func (s *Service) pageOfCalls(ctx context.Context, f store.TaskFilter, token string, limit int) (page *query.Page, err error) {
	if f.Workspaces, err = visibleWorkspaces(ctx, f.Workspaces...); err != nil {
		return nil, err
	}
	var rejected *wireerr.Error
	if isViewer(ctx) {
		page, rejected = s.o.Tasks.Queries.PublicPage(ctx, f, token, limit)
	} else {
		page, rejected = s.o.Tasks.Queries.Page(ctx, f, token, 0, limit)
	}
	if rejected == nil {
		rejected = s.o.Tasks.Operator.CountSteps(ctx, page.Rows)
	}
	return page, taskStatus(rejected)
}

// CancelCalls implements the service.
func (s *Service) CancelCalls(ctx context.Context, r *adminv1.CancelCallsRequest) (*adminv1.CancelCallsResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	f, err := callFilter(r.GetFilter())
	if err != nil {
		return nil, err
	}
	cancelled, next, rejected := t.Operator.CancelCalls(ctx, f, r.GetPageToken(), r.GetReason())
	err = taskStatus(rejected)
	s.recordAction(ctx, audit.Operate, "calls cancel", fmt.Sprintf("%d calls that match {%v}", cancelled.Count, r.GetFilter()), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.CancelCallsResponse{Cancelled: int64(cancelled.Count), Warnings: cancelled.Warnings, NextPageToken: next}, nil
}

// ReassignCalls implements the service.
func (s *Service) ReassignCalls(ctx context.Context, r *adminv1.ReassignCallsRequest) (*adminv1.ReassignCallsResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	f, err := callFilter(r.GetFilter())
	if err != nil {
		return nil, err
	}
	change := wait.Reassignment{Approver: r.GetApprover(), Successor: r.GetNewApprover(), DryRun: r.GetDryRun()}
	done, next, rejected := t.Operator.ReassignCalls(ctx, f, r.GetPageToken(), change)
	err = taskStatus(rejected)
	if !change.DryRun {
		people := fmt.Sprintf("from %.200q to %.200q", change.Approver, change.Successor)
		for _, id := range done.Calls {
			s.recordActionDetail(ctx, audit.Operate, "calls reassign", id, people, nil)
		}
		if err != nil || len(done.Calls) == 0 {
			s.recordAction(ctx, audit.Operate, "calls reassign", people, err)
		}
	}
	return &adminv1.ReassignCallsResponse{Reassigned: int64(len(done.Calls)), Skipped: done.Skipped, NextPageToken: next}, err
}

// ListCallSteps implements the service.
func (s *Service) ListCallSteps(ctx context.Context, r *adminv1.ListCallStepsRequest) (*adminv1.ListCallStepsResponse, error) {
	if isViewer(ctx) && r.GetIncludeData() {
		return nil, errOperatorsOnly
	}
	call, err := s.visible(ctx, r.GetCallId())
	if err != nil {
		return nil, err
	}
	steps, next, rejected := s.o.Tasks.Operator.Steps(ctx, r.GetCallId(), r.GetPageToken(), pageSize(r.GetPageSize()), r.GetIncludeData())
	if rejected != nil {
		return nil, taskStatus(rejected)
	}
	if r.GetIncludeData() {
		s.recordRead(ctx, "calls read steps", r.GetCallId(), "")
	}
	response := &adminv1.ListCallStepsResponse{NextPageToken: next}
	for _, x := range steps {
		step := &adminv1.CallStep{Name: x.Name, Attempt: x.Attempt, Failed: x.Failed, MediaType: x.MediaType, Data: x.Data, AtMs: x.SavedMS}
		step.DurationMs, step.Tries = x.DurationMS, x.Tries
		if r.GetIncludeData() {
			step.Files = callFiles(x.Files)
		}
		response.Steps = append(response.Steps, step)
	}
	if r.GetPageToken() == "" && r.GetIncludeUnfinished() && !call.State.Over() {
		if response.Unfinished, err = s.unfinishedSteps(ctx, call.ID); err != nil {
			return nil, err
		}
	}
	if r.GetPageToken() == "" && !isViewer(ctx) {
		response.Divergences, err = s.divergences(ctx, r.GetCallId())
	}
	return masked(ctx, response), err
}
