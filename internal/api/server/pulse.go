package server

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// livenessService implements the AetherLiveness service.
type livenessService struct {
	aetherv1.UnimplementedAetherLivenessServer
	pulse func(ctx context.Context, ticket string) error
}

func (s livenessService) Pulse(ctx context.Context, r *aetherv1.PulseRequest) (*aetherv1.PulseResponse, error) {
	return &aetherv1.PulseResponse{}, s.pulse(ctx, r.GetTicket())
}
