package admin

import (
	"context"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
)

// schedulePage bounds the schedules of one read.
const schedulePage = 200

// ListSchedules implements the service.
func (s *Service) ListSchedules(ctx context.Context, r *adminv1.ListSchedulesRequest) (*adminv1.ListSchedulesResponse, error) {
	page, size := &adminv1.ListSchedulesResponse{}, min(pageSize(r.GetPageSize()), schedulePage)
	found, err := s.o.Schedules.List(ctx, store.ScheduleFilter{Workspace: r.GetWorkspace(), AfterID: r.GetPageToken()}, size+1)
	if err != nil {
		return nil, s.storeError("list the schedules", err)
	}
	if len(found) > size {
		found, page.NextPageToken = found[:size], found[size-1].ID
	}
	for _, x := range found {
		shown := &adminv1.Schedule{
			Id: x.ID, Workspace: x.Workspace, Owner: x.Owner, Name: x.Name, Timing: x.Timing.String(), Target: x.To, LastCallId: x.LastCall, PausedReason: x.Paused,
		}
		if next := x.Upcoming(1); len(next) > 0 {
			shown.NextAt = next[0].Unix()
		}
		if x.Skipped != nil {
			shown.SkippedReason = x.Skipped.Reason
		}
		page.Schedules = append(page.Schedules, shown)
	}
	return page, nil
}

// DeleteSchedule implements the service.
func (s *Service) DeleteSchedule(ctx context.Context, r *adminv1.DeleteScheduleRequest) (*adminv1.DeleteScheduleResponse, error) {
	deleted, err := s.o.Store.DeleteSchedules(ctx, store.ScheduleFilter{ID: r.GetId()})
	switch {
	case err != nil:
		err = s.storeError("delete the schedule", err)
	case deleted == 0:
		err = status.Errorf(codes.NotFound, "there is no schedule with the id %.64q; `gateway schedules list` shows the ids", r.GetId())
	}
	s.recordAction(ctx, audit.Operate, "schedules delete", r.GetId(), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.DeleteScheduleResponse{Id: r.GetId()}, nil
}

// writeSchedules adds a file if the person has schedules.
func (x *export) writeSchedules(ctx context.Context) error {
	for after := ""; ; {
		page, err := x.o.Schedules.List(ctx, store.ScheduleFilter{Owner: x.caller, AfterID: after}, schedulePage)
		if err != nil || len(page) == 0 {
			return err
		}
		if after == "" {
			x.begin("schedules.jsonl")
		}
		for _, each := range page {
			call, err := each.Call()
			if err != nil {
				return err
			}
			x.line(record{
				"workspace": each.Workspace, "name": each.Name, "timing": each.Timing.String(), "target": each.To, "context_id": each.ContextID, "metadata": call.GetMetadata(),
			}.with(call.GetPayload()))
			after = each.ID
		}
	}
}
