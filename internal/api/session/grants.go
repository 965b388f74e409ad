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
	id, ok := s.checkGrantRequest(op.GetRequestId())
	if !ok {
		return
	}
	c := s.grantCaller()
	s.refuseIfFailed(id, s.enqueue(proto.Size(op), func(ctx context.Context) {
		answer, err := s.m.o.Grants.Operate(ctx, c, op)
		if err != nil {
			s.recordRejection("grant", grantOf(op), err)
		}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_AuthorityGrant{AuthorityGrant: answer}}))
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

// resolve queues a request to resolve a principal's authority.
func (s *frameHandler) resolve(r *aetherv1.ResolveAuthorityRequest) {
	id, ok := s.checkGrantRequest(r.GetRequestId())
	if !ok {
		return
	}
	c := s.grantCaller()
	s.refuseIfFailed(id, s.enqueue(proto.Size(r), func(ctx context.Context) {
		answer, err := s.m.o.Grants.Resolve(ctx, c, r)
		if err != nil {
			s.recordRejection("resolve authority", r.GetGrantId(), err)
		}
		s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ResolveAuthorityResponse{ResolveAuthorityResponse: answer}}))
	}))
}

// checkGrantRequest rejects a request whose id is too long, or any request if the gateway has no
// grants.
func (s *frameHandler) checkGrantRequest(id string) (string, bool) {
	switch {
	case len(id) > maxRequestText:
		s.refuse("", wireerr.New(wireerr.InvalidArgument, "request_id has %d bytes; the limit is %d", len(id), maxRequestText))
	case s.m.o.Grants == nil:
		s.refuse(id, wireerr.New(wireerr.NotImplemented, "authority grants are not supported"))
	default:
		return id, true
	}
	return "", false
}

func (s *frameHandler) refuseIfFailed(id string, err *wireerr.Error) {
	if err != nil {
		s.refuse(id, err)
	}
}

// maxRevocationNotices bounds the notices that one call of GrantsRevoked sends to a session. The
// client learns of further revocations when it uses those grants.
const maxRevocationNotices = 100

// GrantsRevoked notifies the local sessions that are the subject or the delegate of revoked grants.
func (m *Manager) GrantsRevoked(list []grants.Revoked) {
	by := map[string][]int{} // indexes into list, by identity or user id
	for i, r := range list {
		seen := map[string]bool{"": true}
		for _, id := range []string{r.Subject, r.Delegate} {
			if !seen[id] {
				seen[id] = true
				by[id] = append(by[id], i)
			}
		}
	}
	for _, s := range m.all() {
		notified := map[int]bool{}
		for _, id := range []string{s.identity, s.claim.UserID} {
			for _, i := range by[id] {
				if id == "" || notified[i] || len(notified) >= maxRevocationNotices || s.hasEnded() {
					continue
				}
				if r := list[i]; r.Delegate != id || r.Session == "" || r.Session == s.id || r.Subject == id {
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
