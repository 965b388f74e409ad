package admin

import (
	"context"
	"fmt"
	"slices"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/operator"
)

// ListCallFailures implements the service.
func (s *Service) ListCallFailures(ctx context.Context, r *adminv1.ListCallFailuresRequest) (*adminv1.ListCallFailuresResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	failures, rejected := t.Operator.Failures(ctx, r.GetCallId())
	if rejected != nil {
		return nil, taskStatus(rejected)
	}
	if len(failures) > 0 {
		s.recordRead(ctx, "calls read failures", r.GetCallId(), "")
	}
	response := &adminv1.ListCallFailuresResponse{}
	for _, f := range failures {
		response.Failures = append(response.Failures, &adminv1.CallFailure{Attempt: f.Attempt, AtMs: f.AtMS, Cause: f.Cause, Traceback: f.Traceback})
	}
	return response, nil
}

// RetryCalls implements the service.
func (s *Service) RetryCalls(ctx context.Context, r *adminv1.RetryCallsRequest) (*adminv1.RetryCallsResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	retry, err := bulkRetry(r)
	if err != nil {
		return nil, err
	}
	results, next, rejected := t.Operator.RetryCalls(ctx, retry, r.GetPageToken())
	response, retried := &adminv1.RetryCallsResponse{NextPageToken: next}, 0
	for _, x := range results {
		response.Calls = append(response.Calls, &adminv1.RetriedCall{CallId: x.ID, Target: x.Target, Skipped: x.Skipped, StartsAgain: x.StartsAgain, Warning: x.Warning})
		if x.Skipped == "" {
			retried++
		}
	}
	err = taskStatus(rejected)
	if !r.GetDryRun() {
		s.recordAction(ctx, audit.Operate, "calls retry", fmt.Sprintf("%d calls that match {%v}", retried, r.GetFilter()), err)
	}
	if err != nil {
		return nil, err
	}
	return response, nil
}

func bulkRetry(r *adminv1.RetryCallsRequest) (operator.BulkRetry, error) {
	f, err := callFilter(r.GetFilter())
	if slices.ContainsFunc(f.States, func(s store.TaskState) bool { return s != store.TaskFailed }) {
		err = status.Error(codes.InvalidArgument, "only failed calls are retried in bulk")
	}
	retry := operator.BulkRetry{
		Filter: f, Cause: r.GetErrorContains(), Reason: r.GetReason(), NonResumable: r.GetIncludeNonResumable(),
		AcceptStateLoss: r.GetAcceptStateLoss(), DryRun: r.GetDryRun(),
	}
	if ms := r.GetFailedSinceMs(); ms != 0 {
		retry.Filter.ChangedAfter = time.UnixMilli(ms)
	}
	if ms := r.GetFailedUntilMs(); ms != 0 {
		retry.Until = time.UnixMilli(ms)
	}
	return retry, err
}
