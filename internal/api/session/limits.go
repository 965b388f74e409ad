package session

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// sessionLimitRetry is the retry delay at a session limit. It is a guess, because the gateway
// cannot know when other sessions will end.
const sessionLimitRetry = 5 * time.Second

// openAccount opens a session's account for the rate limits. It fails if a session limit is reached.
func (m *Manager) openAccount(ctx context.Context, s *Session, c *auth.Credential) (*limits.Account, error) {
	a, err := m.o.Limits.Open(ctx, limits.Party{
		Identity: address.LeaseName(s.identity, s.home), Source: c.Source(&s.principal), Workspace: s.principal.Workspace, User: s.kind == acl.User, Resumed: s.resumed,
	})
	var full *limits.SessionsError
	switch {
	case err == nil:
		return a, nil
	case errors.As(err, &full):
		m.stats.OverSessionLimit.Add(1)
		return nil, retryStatus(codes.ResourceExhausted, sessionLimitRetry, full.Error())
	}
	return nil, unavailable(time.Second, "cannot check the limits shared with other gateways; reconnect")
}
