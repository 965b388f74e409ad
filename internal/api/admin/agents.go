package admin

import (
	"cmp"
	"context"
	"encoding/json"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxAgentsPage bounds a page of agents in bytes.
const maxAgentsPage = 2 << 20

func (s *Service) agentOf(e *card.Entry) *adminv1.Agent {
	return &adminv1.Agent{
		Address: e.Address.String(), Workspace: e.Workspace, Implementation: e.Implementation, Card: e.Card, Url: s.o.Cards.URL(e),
		Operator: e.Operator, UpdatedBy: e.UpdatedBy, UpdatedAt: e.UpdatedAt.Unix(), Public: s.o.Cards.Public(e),
	}
}

// cardStatus converts an error of the card registry to a gRPC status. It returns nil for nil.
func cardStatus(err error) error {
	if e := wireerr.From(err); e != nil {
		return status.Error(e.GRPC(), e.Message)
	}
	return nil
}

// ListAgents implements the service.
func (s *Service) ListAgents(ctx context.Context, r *adminv1.ListAgentsRequest) (*adminv1.ListAgentsResponse, error) {
	var after store.CardKey
	if token := r.GetPageToken(); token != "" && json.Unmarshal([]byte(token), &after) != nil {
		return nil, status.Error(codes.InvalidArgument, "invalid page_token")
	}
	limit := pageSize(r.GetPageSize())
	entries, err := s.o.Cards.Page(ctx, r.GetWorkspace(), after, limit+1)
	if err != nil {
		return nil, cardStatus(err)
	}
	page, size := &adminv1.ListAgentsResponse{}, 0
	for i := range entries {
		if i == limit || size > maxAgentsPage {
			token, err := json.Marshal(entries[i-1].CardKey)
			page.NextPageToken = string(token)
			return page, err
		}
		page.Agents = append(page.Agents, s.agentOf(&entries[i]))
		size += proto.Size(page.GetAgents()[i])
	}
	return page, nil
}

// PutCard implements the service.
func (s *Service) PutCard(ctx context.Context, r *adminv1.PutCardRequest) (*adminv1.PutCardResponse, error) {
	var e card.Entry
	err := checkVisible("the implementation", r.GetImplementation(), "the workspace", r.GetWorkspace())
	if err == nil {
		e, err = s.o.Cards.Put(ctx, r.GetWorkspace(), r.GetImplementation(), operatorOf(ctx).Name, r.GetCard())
		err = cardStatus(err)
	}
	s.recordAction(ctx, audit.Operate, "card set", named(r.GetImplementation(), r.GetWorkspace()), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.PutCardResponse{Agent: s.agentOf(&e)}, nil
}

// RemoveCard implements the service.
func (s *Service) RemoveCard(ctx context.Context, r *adminv1.RemoveCardRequest) (*adminv1.RemoveCardResponse, error) {
	err := cardStatus(s.o.Cards.Remove(ctx, r.GetWorkspace(), r.GetImplementation(), r.GetSpecifier()))
	s.recordAction(ctx, audit.Operate, "card remove", named(r.GetImplementation()+"::"+cmp.Or(r.GetSpecifier(), "*"), r.GetWorkspace()), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.RemoveCardResponse{}, nil
}
