package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// deadTimeout bounds a call about dead letters, which may have to read many of them.
const deadTimeout = 30 * time.Second

// maxErrorFilter bounds the filter on an error's text, which becomes a pattern of the database.
const maxErrorFilter = 4096

// ListDeadLetters implements the service.
func (s *Service) ListDeadLetters(ctx context.Context, r *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	from := uint64(0)
	if token := r.GetPageToken(); token != "" {
		var err error
		if from, err = strconv.ParseUint(token, 10, 64); err != nil {
			return nil, status.Error(codes.InvalidArgument, "invalid page_token")
		}
	}
	if n := len(r.GetErrorContains()); n > maxErrorFilter {
		return nil, status.Errorf(codes.InvalidArgument, "the filter on the error has %d bytes; the limit is %d", n, maxErrorFilter)
	}
	f := deadletter.Filter{
		Address: r.GetAddress(), Prefix: r.GetPrefix(), Reason: r.GetReason(),
		Source: r.GetSource(), ErrorContains: r.GetErrorContains(), Since: time.UnixMilli(r.GetSinceMs()),
	}
	switch f.Reason {
	case "", deadletter.Rejected, deadletter.Unfinished, deadletter.Unclaimed, deadletter.Crashed, deadletter.Trigger:
	default:
		return nil, status.Errorf(codes.InvalidArgument, "unknown reason %.32q; expected %s, %s, %s, %s or %s",
			f.Reason, deadletter.Rejected, deadletter.Unfinished, deadletter.Unclaimed, deadletter.Crashed, deadletter.Trigger)
	}
	within, cancel := partialTime(ctx, deadTimeout)
	defer cancel()
	read := s.o.DeadLetters.List
	if r.GetNewestFirst() {
		read, from = s.o.DeadLetters.ListNewest, cmp.Or(from, math.MaxUint64)
	}
	list, next, err := read(within, from, pageSize(r.GetPageSize()), f)
	if err != nil {
		err = s.deadError("read the dead letters", err)
	}
	s.recordAction(ctx, audit.Operate, "dead-letters list", cmp.Or(r.GetAddress(), r.GetPrefix()), err)
	if err != nil {
		return nil, err
	}
	page := &adminv1.ListDeadLettersResponse{}
	for i := range list {
		page.DeadLetters = append(page.DeadLetters, deadLetter(&list[i]))
	}
	if next > 0 {
		page.NextPageToken = strconv.FormatUint(next, 10)
	}
	return page, nil
}

func deadLetter(d *deadletter.Record) *adminv1.DeadLetter {
	return &adminv1.DeadLetter{
		Position: d.Position, Reason: d.Reason, Attempts: int32(min(d.Attempts, math.MaxInt32)), GivenUpAtMs: d.At.UnixMilli(),
		Message: storedEnvelope(d.Message, d.Original), LastError: d.LastError, FailedBy: d.FailedBy,
	}
}

// GetDeadLetter implements the service.
func (s *Service) GetDeadLetter(ctx context.Context, r *adminv1.GetDeadLetterRequest) (*adminv1.GetDeadLetterResponse, error) {
	within, cancel := partialTime(ctx, deadTimeout)
	defer cancel()
	d, err := s.o.DeadLetters.Get(within, r.GetPosition())
	if err != nil {
		err = s.deadError("read the dead letter", err)
	}
	s.recordAction(ctx, audit.Operate, "dead-letters show", strconv.FormatUint(r.GetPosition(), 10), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.GetDeadLetterResponse{DeadLetter: deadLetter(&d)}, nil
}

// partialTime limits a search to wait. It leaves time to return a partial result.
func partialTime(ctx context.Context, wait time.Duration) (context.Context, context.CancelFunc) {
	if end, ok := ctx.Deadline(); ok {
		wait = min(wait, time.Until(end)*3/4)
	}
	return context.WithTimeout(ctx, wait)
}

// ReplayDeadLetter implements the service.
func (s *Service) ReplayDeadLetter(ctx context.Context, r *adminv1.ReplayDeadLetterRequest) (*adminv1.ReplayDeadLetterResponse, error) {
	within, cancel := partialTime(ctx, deadTimeout)
	defer cancel()
	id, original, err := s.o.DeadLetters.Replay(within, r.GetPosition())
	if err != nil {
		err = s.deadError("replay the dead letter", err)
	}
	s.recordActionDetail(ctx, audit.Operate, "dead-letters replay", strconv.FormatUint(r.GetPosition(), 10), "replayed "+original+" as "+id, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.ReplayDeadLetterResponse{MessageId: id}, nil
}

// PurgeDeadLetters implements the service.
func (s *Service) PurgeDeadLetters(ctx context.Context, r *adminv1.PurgeDeadLettersRequest) (*adminv1.PurgeDeadLettersResponse, error) {
	from, to, one := uint64(0), uint64(0), false
	target := ""
	switch x := r.GetExtent().(type) {
	case *adminv1.PurgeDeadLettersRequest_Position:
		from, to, one, target = x.Position, x.Position, true, strconv.FormatUint(x.Position, 10)
	case *adminv1.PurgeDeadLettersRequest_ToPosition:
		to, target = x.ToPosition, fmt.Sprintf("up to %d", x.ToPosition)
	case *adminv1.PurgeDeadLettersRequest_All:
		if !x.All {
			return nil, status.Error(codes.InvalidArgument, "all must be true or unset")
		}
		to, target = math.MaxUint64, "all"
	default:
		return nil, status.Error(codes.InvalidArgument, "set one of position, to_position and all")
	}
	within, cancel := partialTime(ctx, deadTimeout)
	defer cancel()
	n, err := s.o.DeadLetters.Purge(within, from, to)
	if err == nil && n == 0 && one {
		err = deadletter.ErrNotFound
	}
	if err != nil {
		err = s.deadError("purge the dead letters", err)
	}
	s.recordAction(ctx, audit.Operate, "dead-letters purge", target, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.PurgeDeadLettersResponse{Purged: int64(n)}, nil
}

// deadError is the status of a call about dead letters that failed.
func (s *Service) deadError(what string, err error) error {
	var refused *wireerr.Error
	switch {
	case errors.Is(err, store.ErrText):
		return status.Error(codes.InvalidArgument, "a filter contains a zero byte")
	case errors.Is(err, deadletter.ErrReplayed):
		return status.Error(codes.AlreadyExists, "this dead letter was already replayed; nothing was sent")
	case errors.Is(err, deadletter.ErrNotFound):
		return status.Error(codes.NotFound, "there is no such dead letter; `gateway dead-letters list` shows them")
	case errors.As(err, &refused) && !refused.Retryable && refused.Code != wireerr.PublishFailed:
		return status.Errorf(codes.FailedPrecondition, "%s (%s)", refused.Message, refused.Code)
	}
	s.o.Logger.Warn("admin call failed in the dead-letter queue", "what", what, "error", err)
	return status.Errorf(codes.Unavailable, "the gateway could not %s; try again in a moment", what)
}
