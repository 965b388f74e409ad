package admin

import (
	"context"
	"slices"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ExplainAddress implements the service.
func (s *Service) ExplainAddress(ctx context.Context, r *adminv1.ExplainAddressRequest) (*adminv1.ExplainAddressResponse, error) {
	name := r.GetAddress()
	a, err := address.Parse(name)
	switch {
	case s.o.Inspector.IsEngineKey(name): // the totals and the overview name the engine for all workspaces like this
	case err != nil:
		return nil, status.Errorf(codes.InvalidArgument, "the address: %v", err)
	case a.Mode() != address.Exclusive && a.Mode() != address.Workers:
		return nil, status.Errorf(codes.InvalidArgument, "%s is a shared address, whose deliveries the gateway does not record", a)
	default:
		name = a.String()
	}
	list, complete, err := s.o.Finder.Unfinished(ctx, name)
	if err != nil {
		return nil, s.storeError("read the open messages", err)
	}
	response := &adminv1.ExplainAddressResponse{Incomplete: !complete}
	if !address.IsEvent(name) { // triggers and an engine for all workspaces read events without holding their address
		response.OfflineReason, err = s.whyNoConsumer(ctx, a)
		if err != nil {
			return nil, s.storeError("look for a consumer", err)
		}
		response.Unserved = response.GetOfflineReason() != "" && s.o.Tasks != nil && s.o.Tasks.Dispatcher().Unserved(ctx, a)
	}
	for _, m := range list {
		response.Messages = append(response.Messages, &adminv1.OpenMessage{
			MessageId: m.MessageID, Position: m.Position, Source: m.Source, Subject: m.Subject, Reason: m.Reason,
		})
	}
	s.recordRead(ctx, "address explain", name, "")
	return response, nil
}

// whyNoConsumer returns "" if an address has a consumer.
func (s *Service) whyNoConsumer(ctx context.Context, a address.Address) (string, error) {
	name := a.String()
	if _, connected := s.o.Leases.Holder(name); connected {
		return "", nil
	}
	if a.Mode() == address.Workers {
		_, workers, err := s.o.Inspector.Queued(ctx, name, 0)
		if err != nil || workers > 0 {
			return "", err
		}
	}
	if why := s.launchReason(ctx, name); why != "" {
		return why, nil
	}
	launch, err := s.lastLaunch(ctx, name)
	if launch.GetStatus() == string(store.TaskFailed) {
		return "its last launch failed: " + launch.GetReason(), err
	}
	var registry []store.Implementation
	if err == nil && s.o.Implementations != nil {
		registry, err = s.o.Implementations.List(ctx)
	}
	if slices.ContainsFunc(registry, func(i store.Implementation) bool {
		return i.Name == a.Implementation() && (i.Workspace == "" || i.Workspace == a.Workspace())
	}) {
		return "its implementation is registered, so it needs an orchestrator with that profile to launch it", err
	}
	return "no process reads the messages of this address, and no launcher serves it; check its spelling, or start its consumer", err
}
