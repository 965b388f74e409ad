package session

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Grants manages authority grants; see [grants.Service].
type Grants interface {
	// Operate and Resolve handle a client's request. The response already contains the error, which
	// they also return for the audit log.
	Operate(ctx context.Context, c *grants.Caller, op *aetherv1.AuthorityGrantOperation) (*aetherv1.AuthorityGrantResponse, *wireerr.Error)
	Resolve(ctx context.Context, c *grants.Caller, r *aetherv1.ResolveAuthorityRequest) (*aetherv1.ResolveAuthorityResponse, *wireerr.Error)
	// SessionEnded ends the grants that are bound to a session. It does not block.
	SessionEnded(id string)
}

// grantCaller returns a snapshot of the session's principal, with the proof of its credential.
func (s *Session) grantCaller() *grants.Caller {
	p := s.principal
	c := s.lifetime.held.Load().credential
	proof := &grants.Proof{Type: string(c.Type), ID: c.ID, Fingerprint: c.Fingerprint, Subject: c.Subject, User: c.User}
	if c.Type == auth.TypeAPIKey {
		proof.KeyID = c.KeyID
	}
	if !c.IssuedAt.IsZero() {
		proof.IssuedAt = c.IssuedAt.Unix()
	}
	return &grants.Caller{Principal: &p, Session: s.id, Proof: proof}
}

// grantOp queues an operation on grants.
func (s *frameHandler) grantOp(op *aetherv1.AuthorityGrantOperation) {
	id := op.GetRequestId()
	if !s.admitGrantRequest(id) {
		return
	}
	c := s.grantCaller()
	s.rejectOnError(id, s.enqueue(proto.Size(op), func(ctx context.Context) {
		response, err := s.m.o.Grants.Operate(ctx, c, op)
		if err != nil {
			s.recordRejection("grant", grantOf(op), err)
		}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_AuthorityGrant{AuthorityGrant: response}}))
	}))
}

// grantOf returns the id of the grant that an operation concerns, or "".
func grantOf(op *aetherv1.AuthorityGrantOperation) string {
	for _, id := range []string{
		op.GetGrantId(), op.GetDeriveRequest().GetParentGrantId(), op.GetDeriveForTargetRequest().GetParentGrantId(), op.GetRenewRequest().GetGrantId(),
	} {
		if id != "" {
			return id
		}
	}
	return ""
}

// resolveAuthority queues a request to resolve a principal's authority.
func (s *frameHandler) resolveAuthority(r *aetherv1.ResolveAuthorityRequest) {
	id := r.GetRequestId()
	if !s.admitGrantRequest(id) {
		return
	}
	c := s.grantCaller()
	s.rejectOnError(id, s.enqueue(proto.Size(r), func(ctx context.Context) {
		response, err := s.m.o.Grants.Resolve(ctx, c, r)
		if err != nil {
			s.recordRejection("resolve authority", r.GetGrantId(), err)
		}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ResolveAuthorityResponse{ResolveAuthorityResponse: response}}))
	}))
}

// admitGrantRequest reports whether a request about grants may run, and rejects it otherwise.
func (s *frameHandler) admitGrantRequest(id string) bool {
	switch {
	case len(id) > maxRequestID:
		s.reject("", wireerr.New(wireerr.InvalidArgument, "request_id has %d bytes; the limit is %d", len(id), maxRequestID))
	case s.m.o.Grants == nil:
		s.reject(id, wireerr.New(wireerr.NotImplemented, "authority grants are not supported"))
	default:
		return true
	}
	return false
}

func (s *frameHandler) rejectOnError(id string, err *wireerr.Error) {
	if err != nil {
		s.reject(id, err)
	}
}

// maxRevocationNotices bounds the notices that one call of GrantsRevoked sends to a session. The
// client learns of further revocations when it uses those grants.
const maxRevocationNotices = 100

// GrantsRevoked notifies the local sessions that are the subject or the delegate of revoked grants.
func (m *Manager) GrantsRevoked(list []grants.Revoked) {
	byParty := map[string][]int{} // indexes into list, by identity or user id
	for i, r := range list {
		for _, id := range []string{r.Subject, r.Delegate} {
			if id != "" {
				byParty[id] = append(byParty[id], i)
			}
		}
	}
	for _, s := range m.all() {
		notified := map[int]bool{}
		for _, id := range []string{s.identity, s.claimedID.UserID} {
			for _, i := range byParty[id] {
				if notified[i] || len(notified) >= maxRevocationNotices || s.hasEnded() {
					continue
				}
				// Of the delegate's sessions, a grant that is bound to one concerns only that one.
				if r := list[i]; r.Subject == id || r.Session == "" || r.Session == s.id {
					notified[i] = true
					s.urgent(revocationFrame(r))
				}
			}
		}
	}
}

func revocationFrame(r grants.Revoked) []byte {
	return frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_AuthorityGrantRevocation{
		AuthorityGrantRevocation: &aetherv1.AuthorityGrantRevocation{
			GrantId: r.ID, RootGrantId: r.RootID, Reason: r.Reason, RevokedAt: r.At.Unix(), Cascade: true,
		},
	}})
}
