package session

import (
	"errors"
	"slices"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/auth"
)

// Revocations reports revoked credentials. The manager calls it for each presented credential, and
// for every session in [Manager.Recheck], so it must answer from memory. It is safe for concurrent
// use.
type Revocations interface {
	// Revoked returns an error of package auth if a credential is revoked for an identity.
	Revoked(c *auth.Credential, identity string) error
}

// Recheck ends the sessions whose credentials are revoked. Call it when [Options.Revocations] or
// the signing keys have changed.
func (m *Manager) Recheck() {
	for _, s := range m.all() {
		s.endIfRevoked()
	}
}

// endIfRevoked ends a session whose credential is revoked or has lost a workspace, and reports whether
// that is so.
func (s *Session) endIfRevoked() bool {
	err := s.m.revoked(s.lifetime.held.Load().credential, s.identity)
	deleted, isDeleted := errors.AsType[*auth.DeletedError](err)
	switch workspace := s.location.Load().workspace; {
	case err == nil:
		return false
	case isDeleted && slices.Contains(deleted.Workspaces, workspace):
		s.evictFromDeleted(workspace)
	case errors.Is(err, auth.ErrNarrowed):
		// Its subscriptions and leases were checked against the former workspaces, so the client must reconnect.
		s.end(cause{err: unavailable(0, "%v", err), flush: true, receipts: true})
	case s.evict(codes.Unauthenticated, "REVOKED", err.Error()):
		s.m.stats.CredentialsRevoked.Add(1)
	}
	return true
}
