package admin

import (
	"context"
	"errors"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ListPools implements the service.
func (s *Service) ListPools(ctx context.Context, r *adminv1.ListPoolsRequest) (*adminv1.ListPoolsResponse, error) {
	page, size := &adminv1.ListPoolsResponse{}, pageSize(r.GetPageSize())
	all, err := s.o.Inspector.Pools(ctx, r.GetPrefix(), r.GetPageToken(), size+1)
	if err != nil {
		return nil, s.storeError("list the pools", err)
	}
	for _, p := range all {
		page.Pools = append(page.Pools, &adminv1.Pool{
			Address: p.Address, Durable: p.Durable, Workers: int64(p.Workers), InFlight: int64(p.InFlight),
			Retrying: int64(p.Retrying), Backlog: int64(p.Backlog), BacklogExact: p.Exact,
		})
	}
	if page.Pools, err = s.withTasks(ctx, page.GetPools(), r, size+1); err != nil {
		return nil, s.storeError("count the calls of the pools", err)
	}
	if len(page.GetPools()) > size {
		page.Pools, page.NextPageToken = page.Pools[:size], page.Pools[size-1].GetAddress()
	}
	return page, nil
}

// DeletePool implements the service.
func (s *Service) DeletePool(ctx context.Context, r *adminv1.DeletePoolRequest) (*adminv1.DeletePoolResponse, error) {
	detail, err := s.deletePool(ctx, r.GetAddress())
	s.recordActionDetail(ctx, audit.Operate, audit.PoolDelete, r.GetAddress(), detail, err)
	if err != nil {
		return nil, err
	}
	return &adminv1.DeletePoolResponse{Address: r.GetAddress()}, nil
}

func (s *Service) deletePool(ctx context.Context, text string) (detail string, err error) {
	a, err := address.Parse(text)
	if err != nil || a.Prefix() != address.PrefixTaskBroadcast {
		return "", status.Errorf(codes.InvalidArgument, "%.256q is not a pool; a pool's address is tb::WORKSPACE::IMPLEMENTATION", text)
	}
	switch dropped, err := s.o.Inspector.DeletePool(ctx, a.String()); {
	case errors.Is(err, store.ErrNotFound):
		return "", status.Errorf(codes.NotFound, "there is no pool %s; `gateway pools list` shows the pools", a)
	case err != nil:
		return "", s.storeError("delete the pool", err)
	case dropped.First <= dropped.Last:
		detail = audit.Move{First: uint64(dropped.First), Last: uint64(dropped.Last)}.Detail()
	}
	return detail, nil
}
