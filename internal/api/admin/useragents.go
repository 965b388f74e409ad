package admin

import (
	"context"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/kv/agentstate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ownAgents are the agents whose stored data is a person's.
type ownAgents struct {
	// inScope keep their states in the person's scope, as with agent.ForUser.
	inScope []address.Address
	// given are those that auth.user_agents gives a user, as far as they have stored keys. All those keys are hers.
	given []address.Address
	// kept would be among given, but the operator has spared their implementations.
	kept []address.Address
}

// all returns inScope and given, without duplicates.
func (o ownAgents) all() []address.Address {
	onlyGiven := slices.DeleteFunc(slices.Clone(o.given), func(a address.Address) bool { return slices.Contains(o.inScope, a) })
	return slices.Concat(o.inScope, onlyGiven)
}

func addressTexts(list []address.Address) (texts []string) {
	for _, a := range list {
		texts = append(texts, a.String())
	}
	return texts
}

// agentsOf finds a person's agents. keep lists the implementations to spare.
func (s *Service) agentsOf(ctx context.Context, p person, keep []string) (own ownAgents, err error) {
	own.inScope, err = agentstate.AgentsOf(ctx, s.o.Store, store.KeyOwner(p.caller))
	if err != nil || p.endUser || !s.o.UserAgents.GivesAny() {
		return own, err
	}
	for _, prefix := range []string{"ag::", "tu::"} {
		owners, err := s.o.Store.KeyOwners(ctx, prefix, "::"+p.name)
		if err != nil {
			return own, err
		}
		for _, owner := range owners {
			switch a, invalid := address.Parse(owner); {
			case invalid != nil || !s.o.UserAgents.Gives(p.name, a):
			case slices.Contains(keep, a.Implementation()):
				own.kept = append(own.kept, a)
			default:
				own.given = append(own.given, a)
			}
		}
	}
	return own, nil
}

// planErasure is agentsOf, but rejects an implementation that the erasure would not spare, such as a mistyped one.
func (s *Service) planErasure(ctx context.Context, p person, keep []string) (ownAgents, error) {
	for _, name := range keep {
		if address.ValidSegment(name) != nil || !s.o.UserAgents.GivesImplementation(name) {
			return ownAgents{}, status.Errorf(codes.InvalidArgument, "cannot keep %.64q: no {user} entry of auth.user_agents has that implementation", name)
		}
	}
	own, err := s.agentsOf(ctx, p, keep)
	if err != nil {
		return own, s.storeError("find the user's agents", err)
	}
	for _, a := range own.inScope {
		if slices.Contains(keep, a.Implementation()) {
			return own, status.Errorf(codes.FailedPrecondition, "cannot keep %s: agent.ForUser has put its state in the user's scope, which an erasure deletes; save it first with `gateway agents state`", a)
		}
	}
	return own, nil
}

// PreviewErasure implements the service.
func (s *Service) PreviewErasure(ctx context.Context, r *adminv1.PreviewErasureRequest) (*adminv1.PreviewErasureResponse, error) {
	p, err := parsePerson(r.GetUser())
	if err != nil {
		return nil, err
	}
	own, err := s.planErasure(ctx, p, r.GetKeep())
	if err != nil {
		return nil, err
	}
	return &adminv1.PreviewErasureResponse{Agents: addressTexts(own.all()), Kept: addressTexts(own.kept)}, nil
}
