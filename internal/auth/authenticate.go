package auth

import (
	"context"
	"crypto/x509"
	"errors"
	"net/netip"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
)

// Transport holds what the server, not the client, knows about a connection. Any field may be zero.
type Transport struct {
	// Peer is the remote IP address. It is invalid if the connection has none.
	Peer netip.Addr
	// Forwarded reports that the request came through a proxy, so Peer is not the client.
	Forwarded bool
	// Certificates is the client's chain as verified by the handshake, leaf first. It is empty
	// without a client certificate.
	Certificates []*x509.Certificate
}

// Request holds all inputs by which a connection can authenticate.
type Request struct {
	Authorization []string          // the values of the authorization metadata
	Init          map[string]string // the credentials of the init frame
	Transport     Transport
}

// anonymousLifetime is the maximum duration of a connection without a credential.
const anonymousLifetime = 24 * time.Hour

// Authenticate finds and verifies a connection's credential, and binds the claimed identity to
// it. It returns the errors of FromMetadataAndInit, Verify and Bind, and ErrCertificate.
//
// A token or API key takes precedence over a client certificate. Without either, the
// certificate is the credential, and needs an entry in the table. If there is no certificate
// and Options.Anonymous is set, agents, tasks and users on loopback need no credential.
func (v *Verifier) Authenticate(ctx context.Context, request Request, id Identity) (acl.Principal, *Credential, error) {
	c, err := v.VerifyRequest(ctx, request)
	if errors.Is(err, ErrNoCredential) && v.allowsAnonymous(request.Transport, id.Kind) {
		c, err = v.anonymousCredential(id), nil
	}
	if err != nil {
		return acl.Principal{}, nil, err
	}
	p, err := c.Bind(id)
	if err != nil {
		return acl.Principal{}, nil, err
	}
	return p, c, nil
}

// VerifyRequest finds and verifies the credential of a call that claims no identity, such as an
// operator's. It never allows anonymous access.
func (v *Verifier) VerifyRequest(ctx context.Context, request Request) (*Credential, error) {
	presented, err := FromMetadataAndInit(request.Authorization, request.Init)
	switch {
	case err == nil:
		return v.Verify(ctx, presented.Token())
	case errors.Is(err, ErrNoCredential) && len(request.Transport.Certificates) > 0:
		return v.certificates.credential(v, request.Transport.Certificates)
	}
	return nil, err
}

// allowsAnonymous reports whether a connection needs no credential. A connection through a
// local proxy does not count as local.
func (v *Verifier) allowsAnonymous(t Transport, kind acl.Kind) bool {
	if !v.anonymous || t.Forwarded || !t.Peer.Unmap().IsLoopback() {
		return false
	}
	switch kind {
	case acl.Agent, acl.UniqueTask, acl.Task, acl.User:
		return true
	}
	return false
}

// anonymousCredential returns a credential for exactly the claimed identity. Bind still
// rejects a malformed identity.
func (v *Verifier) anonymousCredential(id Identity) *Credential {
	c := Claims{Subject: "anonymous", Impl: id.Implementation, Spec: id.Specifier, User: id.UserID, ExpiresAt: v.clock().Add(anonymousLifetime)}
	switch id.Kind {
	case acl.Agent:
		c.Kind = KindAgent
	case acl.UniqueTask:
		c.Kind = KindTask
	case acl.Task:
		c.Kind, c.Spec = KindTask, "" // the gateway chooses its id
	case acl.User:
		c.Kind = KindUser
	}
	if id.Workspace != "" {
		c.Workspaces = []string{id.Workspace}
	}
	return v.credential(&c, TypeAnonymous)
}
