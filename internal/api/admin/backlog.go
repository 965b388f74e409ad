package admin

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/google/uuid"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// backlogAddress parses an address that has a backlog.
func backlogAddress(text string) (address.Address, error) {
	a, err := address.Parse(text)
	if err != nil {
		return a, status.Errorf(codes.InvalidArgument, "the address: %v", err)
	}
	if a.Prefix() == address.PrefixTaskBroadcast {
		return a, status.Errorf(codes.InvalidArgument, "%s is a worker pool: `gateway pools list` counts its backlog, and `gateway pools delete` drops it", a)
	}
	if a.Prefix().Mode() != address.Exclusive {
		return a, status.Errorf(codes.InvalidArgument, "%s has no backlog: only addresses with a single consumer do (ag, tu, ta, us, sv, br, event)", a)
	}
	return a, nil
}

// PeekMail implements the service.
func (s *Service) PeekMail(ctx context.Context, r *adminv1.PeekMailRequest) (*adminv1.PeekMailResponse, error) {
	a, err := backlogAddress(r.GetAddress())
	if err != nil {
		return nil, err
	}
	behind := int64(-1)
	if token := r.GetPageToken(); token != "" {
		if behind, err = strconv.ParseInt(token, 10, 64); err != nil || behind < 0 {
			return nil, status.Error(codes.InvalidArgument, "invalid page_token")
		}
	}
	list, more, whole, err := s.o.Inspector.Peek(ctx, a, behind, pageSize(r.GetPageSize()))
	if err != nil {
		err = s.backlogError("read the backlog", err)
	}
	s.recordAction(ctx, audit.Operate, "mail peek", a.String(), err)
	if err != nil {
		return nil, err
	}
	page := &adminv1.PeekMailResponse{Incomplete: !whole}
	for _, u := range list {
		if m, err := storedMessage(u.Envelope, u.Position); err == nil {
			page.Messages = append(page.Messages, m)
		}
	}
	if n := len(list); more && n > 0 {
		page.NextPageToken = strconv.FormatUint(list[n-1].Position, 10)
	}
	return page, nil
}

// SkipMail implements the service.
func (s *Service) SkipMail(ctx context.Context, r *adminv1.SkipMailRequest) (*adminv1.SkipMailResponse, error) {
	a, err := backlogAddress(r.GetAddress())
	if err != nil {
		return nil, err
	}
	action := audit.MailSkip
	if r.GetAll() {
		action = audit.MailPurge
	}
	response, detail, err := s.skip(ctx, a, r)
	s.recordActionDetail(ctx, audit.Operate, action, a.String(), detail, err)
	return response, err
}

func (s *Service) skip(ctx context.Context, a address.Address, r *adminv1.SkipMailRequest) (response *adminv1.SkipMailResponse, detail string, err error) {
	response = &adminv1.SkipMailResponse{}
	switch x := r.GetExtent().(type) {
	case *adminv1.SkipMailRequest_Count:
		if x.Count < 1 || x.Count > maxPage {
			return nil, "", status.Errorf(codes.InvalidArgument, "the count must be in 1..%d", maxPage)
		}
	case *adminv1.SkipMailRequest_All:
		if !x.All {
			return nil, "", status.Error(codes.InvalidArgument, "all must be true or unset")
		}
		known, err := s.o.Inspector.Known(ctx, a)
		if err != nil {
			return nil, "", s.backlogError("read the backlog", err)
		}
		if _, connected := s.o.Leases.Holder(a.String()); !known && !connected {
			return &adminv1.SkipMailResponse{UnknownAddress: true}, "", nil
		}
	case *adminv1.SkipMailRequest_ToPosition:
		response.Position = x.ToPosition
	default:
		return nil, "", status.Error(codes.InvalidArgument, "set one of count, to_position and all")
	}
	err = s.withLease(ctx, a, func(lease presence.Lease) error {
		var to *uint64
		if !r.GetAll() {
			to = &response.Position
		}
		if count := r.GetCount(); count > 0 {
			list, _, whole, err := s.o.Inspector.Peek(ctx, a, -1, int(count))
			if err != nil {
				return err
			}
			if len(list) == 0 {
				if !whole {
					return status.Error(codes.DeadlineExceeded, "could not read the log up to the first pending message")
				}
				return status.Errorf(codes.NotFound, "no pending messages for %s", a)
			}
			response.Skipped, response.Position = int32(len(list)), list[len(list)-1].Position
		}
		first, last, err := s.o.Inspector.Skip(ctx, a, lease, to)
		if err == nil && first <= last {
			detail = audit.Move{First: first, Last: last}.Detail()
		}
		return err
	})
	if err != nil {
		return nil, "", s.backlogError("move the position", err)
	}
	return response, detail, nil
}

// ReplayMail implements the service.
func (s *Service) ReplayMail(ctx context.Context, r *adminv1.ReplayMailRequest) (*adminv1.ReplayMailResponse, error) {
	a, err := backlogAddress(r.GetAddress())
	if err != nil {
		return nil, err
	}
	response, err := s.replay(ctx, a, r)
	detail := ""
	if err == nil {
		detail = audit.Move{First: response.GetPosition()}.Detail()
	}
	s.recordActionDetail(ctx, audit.Operate, audit.MailReplay, a.String(), detail, err)
	return response, err
}

func (s *Service) replay(ctx context.Context, a address.Address, r *adminv1.ReplayMailRequest) (*adminv1.ReplayMailResponse, error) {
	response := &adminv1.ReplayMailResponse{}
	switch x := r.GetStart().(type) {
	case *adminv1.ReplayMailRequest_FromPosition:
		response.Position = x.FromPosition
	case *adminv1.ReplayMailRequest_SinceMs:
		position, ok, err := s.o.Inspector.PositionSince(ctx, a, time.UnixMilli(x.SinceMs))
		if err != nil {
			return nil, s.backlogError("read the log", err)
		}
		if !ok {
			return nil, status.Errorf(codes.NotFound, "the log has no message to %s since that time", a)
		}
		response.Position = position
	default:
		return nil, status.Error(codes.InvalidArgument, "set one of from_position and since_ms")
	}
	err := s.withLease(ctx, a, func(lease presence.Lease) error { return s.o.Inspector.Replay(ctx, a, lease, response.Position) })
	if err != nil {
		return nil, s.backlogError("move the position", err)
	}
	return response, nil
}

const (
	// holdTimeout bounds how long an operator holds the lease on an address.
	holdTimeout    = 20 * time.Second
	releaseTimeout = 2 * time.Second
)

// withLease calls f while it holds the lease on an address. The lease keeps consumers out and
// fences earlier ones.
func (s *Service) withLease(ctx context.Context, a address.Address, f func(presence.Lease) error) error {
	ctx, cancel := context.WithTimeout(ctx, holdTimeout)
	defer cancel()
	lease, err := s.o.Leases.Acquire(ctx, uuid.NewString(), a.String())
	switch {
	case errors.Is(err, presence.ErrHeld):
		return status.Errorf(codes.FailedPrecondition, "%s is connected: its backlog can be changed only while it is offline; end its session first (`gateway sessions kick %s`)", a, a)
	case err != nil:
		return status.Error(codes.Unavailable, "cannot acquire the lease on the address; try again in a moment")
	}
	defer func() {
		releasing, cancel := context.WithTimeout(context.WithoutCancel(ctx), releaseTimeout)
		defer cancel()
		if err := s.o.Leases.Release(releasing, lease); err != nil {
			s.o.Logger.Warn("releasing an operator's lease failed", "address", a.String(), "error", err)
		}
	}()
	return f(lease)
}

// backlogError is the status of a call whose dependency failed, unless err already has a status.
func (s *Service) backlogError(what string, err error) error {
	if _, ok := status.FromError(err); ok {
		return err
	}
	switch {
	case errors.Is(err, inspect.ErrNoBacklog):
		return status.Error(codes.InvalidArgument, "the address has no backlog")
	case errors.Is(err, inspect.ErrBeyond):
		return status.Error(codes.InvalidArgument, "the position is beyond the end of the log; nothing was changed")
	case errors.Is(err, store.ErrFenced):
		return status.Error(codes.Aborted, "a session started during the operation; nothing was changed")
	}
	return s.storeError(what, err)
}
