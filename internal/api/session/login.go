package session

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
)

// login finds and verifies the credential of a connection, and binds the identity to it. A failure
// counts against the client's IP address. The error is the status of the stream.
func (m *Manager) login(ctx context.Context, st Stream, init *aetherv1.InitConnection, id auth.Identity) (acl.Principal, *auth.Credential, error) {
	request := auth.Request{Authorization: st.Authorization(), Init: init.GetCredentials(), Transport: st.Transport()}
	principal, credential, err := m.o.Verifier.Authenticate(ctx, request, id)
	if err == nil {
		err = m.revoked(credential, id.String())
	}
	if err != nil {
		if isGuess(err) {
			m.admission.refund(id.Kind)
		}
		return acl.Principal{}, nil, m.authFailure(request.Transport, err)
	}
	m.o.Failures.Succeeded(request.Transport.Peer)
	return principal, credential, nil
}

// loginWithOverride is login, but also lets a user begin in a workspace to which an operator has
// added them, even if their credential does not cover it.
func (m *Manager) loginWithOverride(ctx context.Context, st Stream, init *aetherv1.InitConnection, id auth.Identity) (acl.Principal, *auth.Credential, error) {
	workspace := id.Workspace
	if id.Kind != acl.User || !m.o.Router.Members().Added(id.UserID, workspace) {
		return m.login(ctx, st, init, id)
	}
	id.Workspace = ""
	principal, credential, err := m.login(ctx, st, init, id)
	principal.Workspace = workspace
	return principal, credential, err
}

// throttled counts a throttled connection and returns its status.
func (m *Manager) throttled(wait time.Duration) error {
	m.stats.AuthThrottled.Add(1)
	return auth.ThrottledStatus(wait)
}

// checkThrottle rejects a connection whose IP address is throttled for failed logins, before any
// other work is done for it.
func (m *Manager) checkThrottle(st Stream) error {
	wait := m.o.Failures.Admit(st.Transport().Peer)
	if wait == 0 {
		return nil
	}
	err := m.throttled(wait)
	m.auditRejected(st, nil, err)
	return err
}

// isGuess reports whether a failed login may have been a guess at a credential.
func isGuess(err error) bool {
	code := auth.Code(err)
	return code == codes.Unauthenticated || code == codes.PermissionDenied
}

// authFailure returns the status for a rejected credential, and counts the failure against the IP
// address.
func (m *Manager) authFailure(t auth.Transport, err error) error {
	code := auth.Code(err)
	if !isGuess(err) {
		return auth.Status(err).Err()
	}
	wait, throttlingBegins := m.o.Failures.Failed(t.Peer)
	if throttlingBegins {
		m.o.Logger.Warn("repeated authentication failures from an address; throttling its failed attempts", "address", t.Peer.String())
	}
	if wait > 0 {
		return m.throttled(wait)
	}
	if ended, ok := errors.AsType[*auth.EndedKeyError](err); ok {
		return &keyStatus{status.New(code, err.Error()), ended.ID}
	}
	return status.Error(code, err.Error())
}

// keyStatus is a status that also names the rejected API key, for the audit log.
type keyStatus struct {
	status *status.Status
	key    string
}

func (k *keyStatus) Error() string { return k.status.Err().Error() }

// GRPCStatus returns the status for the client, without the key's id.
func (k *keyStatus) GRPCStatus() *status.Status { return k.status }
