package admin

import (
	"context"
	"fmt"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// narrowToTarget limits a filter to a workspace and to the tasks that were created for an address. Either may be empty.
func narrowToTarget(f *store.TaskFilter, workspace, target string) error {
	if target != "" {
		to, err := address.Parse(target)
		if err != nil {
			return status.Errorf(codes.InvalidArgument, "the target: %v", err)
		}
		switch to.Prefix() {
		case address.PrefixTaskBroadcast:
			f.Modes, f.Implementation = []store.TaskMode{store.TaskPool}, to.Implementation()
		case address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask, address.PrefixService, address.PrefixUser:
			f.Target = to.String()
		default:
			return status.Errorf(codes.InvalidArgument, "the target %s cannot receive tasks; name an identity or a pool (tb)", to)
		}
		if own := to.Workspace(); own != "" { // services and users have none
			if workspace != "" && workspace != own {
				return status.Errorf(codes.InvalidArgument, "the target is not in workspace %.64q", workspace)
			}
			workspace = own
		}
	}
	if f.ByID = workspace == ""; !f.ByID {
		f.Workspaces = []string{workspace}
	}
	return nil
}

// selectedTasks validates and converts a selection. It omits the mode start, because the gateway manages those launches.
func selectedTasks(p *adminv1.TaskSelection) (store.TaskFilter, error) {
	f := store.TaskFilter{
		NoCalls: true, Modes: []store.TaskMode{store.TaskSelf, store.TaskTargeted, store.TaskPool},
		Type: p.GetTaskType(), Implementation: p.GetImplementation(),
	}
	err := narrowToTarget(&f, p.GetWorkspace(), p.GetTarget())
	return f, err
}

// RetryTasks implements the service.
func (s *Service) RetryTasks(ctx context.Context, r *adminv1.RetryTasksRequest) (*adminv1.RetryTasksResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	f, err := selectedTasks(r.GetSelection())
	if err != nil {
		return nil, err
	}
	if ms := r.GetFailedSinceMs(); ms != 0 {
		f.ChangedAfter = time.UnixMilli(ms)
	}
	results, next, rejected := t.Operator.RetryCalls(ctx, operator.BulkRetry{Filter: f, Reason: r.GetReason(), DryRun: r.GetDryRun()}, r.GetPageToken())
	response, retried := &adminv1.RetryTasksResponse{NextPageToken: next}, 0
	for _, x := range results {
		response.Tasks = append(response.Tasks, &adminv1.RetriedTask{TaskId: x.ID, Target: x.Target, Skipped: x.Skipped})
		if x.Skipped == "" {
			retried++
		}
	}
	err = taskStatus(rejected)
	if !r.GetDryRun() {
		s.recordAction(ctx, audit.Operate, "tasks retry", fmt.Sprintf("%d tasks that match {%v}", retried, r.GetSelection()), err)
	}
	if err != nil {
		return nil, err
	}
	return response, nil
}

// CancelTasks implements the service.
func (s *Service) CancelTasks(ctx context.Context, r *adminv1.CancelTasksRequest) (*adminv1.CancelTasksResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	f, err := selectedTasks(r.GetSelection())
	if err != nil {
		return nil, err
	}
	if ms := r.GetCreatedSinceMs(); ms != 0 {
		f.CreatedAfter = time.UnixMilli(ms)
	}
	if r.GetDryRun() {
		count, next, rejected := t.Operator.CountOpen(ctx, f, r.GetPageToken())
		return &adminv1.CancelTasksResponse{Cancelled: int64(count), NextPageToken: next}, taskStatus(rejected)
	}
	cancelled, next, rejected := t.Operator.CancelCalls(ctx, f, r.GetPageToken(), r.GetReason())
	err = taskStatus(rejected)
	s.recordAction(ctx, audit.Operate, "tasks cancel", fmt.Sprintf("%d tasks that match {%v}", cancelled.Count, r.GetSelection()), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.CancelTasksResponse{Cancelled: int64(cancelled.Count), NextPageToken: next}, nil
}
