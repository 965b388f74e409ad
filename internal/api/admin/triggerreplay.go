package admin

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// replayToken is the format of a page token, which holds a [forward.ReplayRange].
const replayToken = "%d/%d/%d"

// ReplayTrigger implements the service.
func (s *Service) ReplayTrigger(ctx context.Context, r *adminv1.ReplayTriggerRequest) (*adminv1.ReplayTriggerResponse, error) {
	i := slices.IndexFunc(s.o.Triggers, func(t *forward.Trigger) bool { return t.Name == r.GetName() })
	if i < 0 {
		return nil, status.Errorf(codes.NotFound, "this gateway's configuration has no trigger %.128q", r.GetName())
	}
	page, err := s.replayTrigger(ctx, s.o.Triggers[i], r)
	if stopped, ok := errors.AsType[*wireerr.Error](err); ok {
		err = status.Errorf(codes.FailedPrecondition, "the trigger cannot make calls now: %s", stopped.Message)
	} else if status.Code(err) == codes.Unknown {
		err = s.storeError("read the trigger's events", err)
	}
	if r.GetConfirmed() && (r.GetPageToken() == "" || page.GetMissed() > 0 || err != nil) {
		detail := fmt.Sprintf("since %s; calls: %d", time.UnixMilli(r.GetSinceMs()).UTC().Format(time.RFC3339), page.GetMissed())
		s.recordActionDetail(ctx, audit.Operate, "trigger replay", r.GetName(), detail, err)
	}
	return page, err
}

func (s *Service) replayTrigger(ctx context.Context, t *forward.Trigger, r *adminv1.ReplayTriggerRequest) (*adminv1.ReplayTriggerResponse, error) {
	rest, page := forward.ReplayRange{SinceMS: r.GetSinceMs()}, &adminv1.ReplayTriggerResponse{}
	if _, err := fmt.Sscanf(r.GetPageToken(), replayToken, &rest.After, &rest.End, &rest.SinceMS); err != nil && r.GetPageToken() != "" {
		return nil, status.Error(codes.InvalidArgument, "page_token is not that of an earlier response")
	}
	if r.GetSinceMs() <= 0 || r.GetSinceMs() > time.Now().UnixMilli() {
		return nil, status.Error(codes.InvalidArgument, "since_ms must be a time in the past")
	}
	why, err := s.beyondReplay(ctx, t, max(rest.SinceMS, r.GetSinceMs()))
	if why != "" {
		return nil, status.Errorf(codes.FailedPrecondition, "%s, so an earlier event could run twice; choose a later time", why)
	}
	if err == nil && r.GetPageToken() == "" {
		rest, page.LogBeginsAtMs, err = t.ReplayRangeSince(ctx, time.UnixMilli(r.GetSinceMs()))
	}
	if err != nil {
		return nil, err
	}
	counts, err := t.ReplayPage(ctx, &rest, r.GetConfirmed())
	if err != nil && counts == (forward.Replayed{}) { // otherwise the next page meets the error, and these counts are not lost
		return nil, err
	}
	page.Handled, page.Missed, page.Pending = counts.Handled, counts.Missed, counts.Pending
	page.Rejected, page.LastRejection = counts.Rejected, counts.LastRejection
	if rest.After < rest.End {
		page.NextPageToken = fmt.Sprintf(replayToken, rest.After, rest.End, rest.SinceMS)
	}
	return page, nil
}

// beyondReplay returns why the call of an event of that time could be impossible to find, or "".
func (s *Service) beyondReplay(ctx context.Context, t *forward.Trigger, sentMS int64) (why string, _ error) {
	record, err := t.Record(ctx)
	if err != nil {
		return "", err
	}
	limit, why := record.ScopeChangedAt, "the trigger's principal or the workspace of its calls changed at "
	if s.o.Keep != nil {
		keep, err := s.o.Keep(ctx)
		if err != nil {
			return "", err
		}
		key, kept := "tasks.retention", keep.Tasks
		if keep.Conversations < kept && slices.ContainsFunc(record.Definitions, func(d *forward.Definition) bool { return len(d.Key) > 0 }) {
			key, kept = "conversations.retention", keep.Conversations
		}
		if oldest := time.Now().Add(-kept); oldest.After(limit) {
			limit, why = oldest, key+" may have removed the calls before "
		}
	}
	if sentMS >= limit.UnixMilli() {
		return "", nil
	}
	return why + limit.Add(time.Second).UTC().Format(time.RFC3339), nil
}
