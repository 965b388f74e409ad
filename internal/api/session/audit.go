package session

import (
	"errors"
	"net"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// auditConnect records the start of a session.
func (m *Manager) auditConnect(s *Session) {
	m.o.Audit.Record(audit.Event{
		Kind: audit.Connect, Actor: s.identity, Action: "connect", Target: s.id, Outcome: audit.OK, Detail: "from " + host(s.st),
	})
}

// auditDisconnect records the end of a session.
func (m *Manager) auditDisconnect(s *Session, err error) {
	st := status.Convert(err)
	m.o.Audit.Record(audit.Event{
		Kind: audit.Connect, Actor: s.identity, Action: "disconnect", Target: s.id, Outcome: audit.OK, Reason: st.Code().String(), Detail: st.Message(),
	})
}

// auditRejected records a rejected connection. The actor is its host, because the claimed identity
// is unverified.
func (m *Manager) auditRejected(st Stream, init *aetherv1.InitConnection, err error) {
	e := audit.Event{Kind: audit.Refusal, Actor: host(st), Action: "connect", Outcome: audit.Refused}
	if id, err := claimedIdentity(init); err == nil {
		e.Target = id.String()
	}
	s := status.Convert(err)
	e.Reason, e.Detail = s.Code().String(), s.Message()
	if withKey, ok := errors.AsType[*keyStatus](err); ok {
		e.Detail += ": key " + withKey.key
	}
	m.o.Audit.Record(e)
}

// auditUploadRejected records an upload whose credential was rejected. It ignores an unknown
// session, which may just have ended.
func (m *Manager) auditUploadRejected(c Requester, err error) {
	s := status.Convert(err)
	if s.Code() != codes.Unauthenticated && s.Code() != codes.PermissionDenied {
		return
	}
	m.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: c.Transport.Peer.String(), Action: "send", Outcome: audit.Refused, Reason: s.Code().String(), Detail: s.Message(),
	})
}

// auditOverAdmission records a connection that the admission limit rejected. All such connections
// share one actor.
func (m *Manager) auditOverAdmission() {
	m.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: "(anybody)", Action: "connect", Outcome: audit.Refused, Reason: "ResourceExhausted", Detail: "beyond admission.rate",
	})
}

// recordRejection counts and audits a rejected request.
func (s *Session) recordRejection(action, target string, err *wireerr.Error) {
	s.m.o.Refusals.Add(err.Code)
	s.auditRejection(action, target, err)
}

// auditRejection audits a rejected request, unless the gateway is at fault.
func (s *Session) auditRejection(action, target string, err *wireerr.Error) {
	if entry, ok := wireerr.Lookup(err.Code); ok && entry.Fault == wireerr.Server {
		return
	}
	s.m.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: s.identity, Action: action, Target: target, Outcome: audit.Refused,
		Reason: string(err.Code), Detail: err.Message, Grant: err.Details["grant"],
	})
}

// host returns the client's address without its ephemeral port.
func host(st Stream) string {
	if h, _, err := net.SplitHostPort(st.Peer()); err == nil {
		return h
	}
	return st.Peer()
}
