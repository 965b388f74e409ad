package admin

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/kv/agentstate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// GetAgentState implements the service.
func (s *Service) GetAgentState(ctx context.Context, r *adminv1.GetAgentStateRequest) (*adminv1.GetAgentStateResponse, error) {
	a, stored, err := s.findState(ctx, r.GetAddress())
	if err != nil {
		return nil, err
	}
	state, err := s.describeState(ctx, a, &stored)
	s.recordAction(ctx, audit.Operate, "agents state", a.String(), err)
	return &adminv1.GetAgentStateResponse{State: state}, err
}

// ReplaceAgentState implements the service.
func (s *Service) ReplaceAgentState(ctx context.Context, r *adminv1.ReplaceAgentStateRequest) (*adminv1.ReplaceAgentStateResponse, error) {
	state, err := s.replaceState(ctx, r)
	s.recordAction(ctx, audit.Operate, "agents state replace", r.GetAddress(), err)
	if err != nil {
		return nil, err
	}
	// The agent's next write would fail, and make it read the new state. But a query writes nothing.
	response := &adminv1.ReplaceAgentStateResponse{State: state}
	_, err = s.kick(ctx, &adminv1.KickSessionRequest{Target: state.GetAddress(), Reason: "its state was replaced", Reconnect: true})
	if err != nil && status.Code(err) != codes.NotFound {
		response.Warning = "the agent's session may not have ended: " + status.Convert(err).Message()
	}
	return response, nil
}

func (s *Service) replaceState(ctx context.Context, r *adminv1.ReplaceAgentStateRequest) (*adminv1.AgentState, error) {
	a, stored, err := s.findState(ctx, r.GetAddress())
	if err != nil {
		return nil, err
	}
	stored, err = agentstate.Replace(ctx, s.o.Store, stored, []byte(r.GetJson()), r.IfRevision)
	if err != nil {
		return nil, s.stateError(a, err)
	}
	return s.describeState(ctx, a, &stored)
}

func (s *Service) findState(ctx context.Context, text string) (a address.Address, stored agentstate.Stored, err error) {
	a, err = address.Parse(text)
	if err != nil {
		return a, stored, status.Errorf(codes.InvalidArgument, "the address: %v", err)
	}
	if a.Prefix() != address.PrefixAgent && a.Prefix() != address.PrefixUniqueTask {
		return a, stored, status.Errorf(codes.InvalidArgument, "%s is not the ag or tu address of an agent", a)
	}
	if stored, err = agentstate.Find(ctx, s.o.Store, a); err != nil {
		return a, stored, s.stateError(a, err)
	}
	return a, stored, nil
}

func (s *Service) describeState(ctx context.Context, a address.Address, stored *agentstate.Stored) (*adminv1.AgentState, error) {
	r, err := agentstate.Parse(stored.Value)
	if err != nil {
		return nil, s.stateError(a, err)
	}
	state := &adminv1.AgentState{
		Address: a.String(), Json: strings.ToValidUTF8(string(r.State), "\uFFFD"), Revision: r.Revision(), ChangedAtMs: stored.ChangedAt.UnixMilli(), User: stored.User(),
	}
	for name, t := range r.Timers {
		state.Timers = append(state.Timers, &adminv1.AgentTimer{Name: name, AtMs: t.At, Failures: t.Failures})
	}
	slices.SortFunc(state.Timers, func(a, b *adminv1.AgentTimer) int {
		return cmp.Or(cmp.Compare(a.GetAtMs(), b.GetAtMs()), cmp.Compare(a.GetName(), b.GetName()))
	})
	for _, name := range slices.Sorted(maps.Keys(r.Groups)) {
		ended, err := stored.CountEnds(ctx, s.o.Store, r.Groups[name])
		if err != nil {
			return nil, s.stateError(a, err)
		}
		state.Groups = append(state.Groups, &adminv1.AgentTaskGroup{Name: name, Tasks: r.Groups[name].Size, Ended: ended})
	}
	return state, nil
}

func (s *Service) stateError(a address.Address, err error) error {
	switch {
	case errors.Is(err, agentstate.ErrNone):
		return status.Errorf(codes.NotFound, "%s has stored no state", a)
	case errors.Is(err, agentstate.ErrInvalid):
		return status.Errorf(codes.InvalidArgument, "%v; nothing was changed", err)
	case errors.Is(err, agentstate.ErrChanged):
		return status.Errorf(codes.Aborted, "%v; nothing was changed", err)
	case errors.Is(err, agentstate.ErrUnreadable):
		return status.Error(codes.FailedPrecondition, err.Error())
	case errors.Is(err, store.ErrUncertain):
		return status.Error(codes.Unavailable, "the database's response was lost, so the state may have been replaced; read it again")
	}
	if full, ok := errors.AsType[*wireerr.Error](err); ok {
		return status.Error(codes.ResourceExhausted, full.Message)
	}
	return s.storeError("access the state", err)
}
