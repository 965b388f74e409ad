package session

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// announceCard stores the card of an init frame, if it has one. The error is the stream's status.
func (m *Manager) announceCard(ctx context.Context, s *Session, c *aetherv1.AgentCard) error {
	if c == nil || m.o.Cards == nil {
		return nil
	}
	s.publicURL = m.o.Cards.BaseURL
	switch err := wireerr.From(m.o.Cards.Announce(ctx, s.principal.Address, c)); {
	case err == nil:
		return nil
	case err.Retryable:
		return unavailable(time.Second, "the card could not be stored; reconnect")
	default:
		m.o.Refusals.Add(err.Code)
		return status.Error(codes.InvalidArgument, err.Message)
	}
}
