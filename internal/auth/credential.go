package auth

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Type is the type of a credential.
type Type string

// The types of credentials.
const (
	TypeToken       Type = "token"
	TypeAPIKey      Type = "API key"
	TypeTaskToken   Type = "task token"
	TypeCertificate Type = "certificate"
	TypeAnonymous   Type = "anonymous" // no credential was presented or required
)

// Credential is a verified credential. It is immutable and safe for concurrent use. It expires
// exactly at ExpiresAt; the Verifier's leeway applies only when connecting. Only API keys and
// task tokens may have a zero ExpiresAt, which means no expiry.
type Credential struct {
	Claims
	Type Type
	// KeyID is the kid of the key that signed a token, or the id of an API key or
	// of a task token's task.
	KeyID string
	// Run is the attempt that a task token belongs to. It is zero for other credentials.
	Run TaskRun
	// Fingerprint is the hex SHA-256 of a certificate, or of a token without its signature,
	// because one token can have several valid signatures. It is empty for API keys and task
	// tokens, which KeyID identifies.
	Fingerprint string

	scope acl.WorkspaceSet
	roles *acl.Roles
	// mapped reports that a [Provider] has derived the claims.
	mapped bool
	// issued reports that the credential can outlast its workspaces. A task token and a stored record end with
	// theirs, and an anonymous credential is made for each connection.
	issued bool
	// trusted reports whether the signing key or CA is still accepted. Nil means yes.
	trusted func() bool
}

// Withdrawn reports whether the token's signing key or the certificate's CA has been removed
// since verification. It does not block.
func (c *Credential) Withdrawn() bool { return c.trusted != nil && !c.trusted() }

// credential returns a credential of type t with these claims.
func (v *Verifier) credential(c *Claims, t Type) *Credential {
	return &Credential{Claims: *c, Type: t, scope: c.scope(), roles: c.ownRoles()}
}

// fingerprint hashes a well-formed token without its signature.
func fingerprint(token string) string {
	signed := token[:strings.LastIndexByte(token, '.')]
	sum := sha256.Sum256([]byte(signed))
	return hex.EncodeToString(sum[:])
}

// Scope is the set of workspaces that the credential covers.
func (c *Credential) Scope() acl.WorkspaceSet { return c.scope }

// IsOperator reports whether the credential is an operator's.
func (c *Credential) IsOperator() bool { return c.Kind == KindOperator }

// IsStaff reports whether the credential is an operator's or a viewer's.
func (c *Credential) IsStaff() bool { return c.IsOperator() || c.Kind == KindViewer }

// String returns the credential's kind, type, subject and id for logs, without the secret.
func (c *Credential) String() string {
	return fmt.Sprintf("%s %s of %.64q, id %.64q", c.Kind, c.Type, c.Subject, c.ID)
}

// Bind checks that the credential covers the identity, and returns the principal. Errors wrap
// ErrInvalidIdentity or ErrNotCovered.
//
// A non-unique task without an id gets a zero Address, which the caller sets after assigning
// the id. A user starts in the requested workspace. Without a request, the user starts in the
// credential's workspace if it has exactly one, and otherwise in none.
func (c *Credential) Bind(id Identity) (acl.Principal, error) {
	if id.Kind == acl.User && id.Workspace == "" {
		id.Workspace, _ = c.scope.Only()
	}
	a, err := id.address()
	if err != nil {
		return acl.Principal{}, err
	}
	if part := c.uncovered(&id); part != "" {
		if c.Type == TypeTaskToken {
			part += "; a launched command must connect without naming another identity"
		}
		return acl.Principal{}, fmt.Errorf("%w: %s", ErrNotCovered, part)
	}
	p := acl.Principal{Kind: id.Kind, Address: a, Workspaces: c.scope, Roles: c.roles}
	if a.IsZero() && id.Kind != acl.Task {
		p.Identity = id.String()
	}
	if id.Kind.WorkspaceScoped() {
		p.Workspace = id.Workspace
	}
	return p, nil
}

// MayHost reports whether an orchestrator with this credential may run an agent of a hosted implementation.
func (c *Credential) MayHost(a address.Address) bool {
	return c.Kind == KindOrchestrator && c.Impl == a.Implementation() && c.scope.Covers(a.Workspace()) && matchSpec(c.Spec, a.Specifier())
}

// uncovered describes the first part of the identity that the credential does not cover, or
// returns "". It does not reveal what the credential covers, except for a mapped user id,
// which the holder cannot read from the token.
func (c *Credential) uncovered(id *Identity) string {
	const (
		kind      = "it is for another kind of principal"
		workspace = "not in this workspace"
		impl      = "not for this implementation"
		spec      = "not for this specifier"
		instance  = "not for this instance id"
		user      = "not for this user"
		replica   = "a replica needs a credential for every specifier (*)"
	)
	switch id.Kind {
	case acl.Agent:
		switch {
		case c.Kind != KindAgent:
			return kind
		case !c.scope.Covers(id.Workspace):
			return workspace
		case c.Impl != id.Implementation:
			return impl
		case !matchSpec(c.Spec, id.Specifier):
			return spec
		}
	case acl.UniqueTask, acl.Task:
		want := KindTask
		if id.Kind == acl.Task && (address.IsReplicaID(id.Specifier) || id.Specifier == "" && id.Replica && c.Kind == KindAgent) {
			want = KindAgent
		}
		switch {
		case c.Kind != want:
			return kind
		case !c.scope.Covers(id.Workspace):
			return workspace
		case c.Impl != id.Implementation:
			return impl
		case want == KindAgent:
			if !matchesEvery(c.Spec) {
				return replica
			}
		case id.Kind == acl.Task && c.Spec != "" && c.Spec != "*":
			return "for a unique task only"
		case id.Kind == acl.UniqueTask && c.Spec == "":
			return "for tasks without a specifier only"
		case id.Kind == acl.UniqueTask && !matchSpec(c.Spec, id.Specifier):
			return spec
		}
	case acl.User:
		switch {
		case c.Kind != KindUser:
			return kind
		case c.User != id.UserID && c.mapped:
			return user + "; the token's user id is " + c.User
		case c.User != id.UserID:
			return user
		case id.Workspace != "" && !c.scope.Covers(id.Workspace):
			return workspace
		}
	case acl.WorkflowEngine, acl.MetricsBridge:
		switch {
		case c.Kind != id.Kind.String():
			return kind
		case !matchSpec(c.Spec, id.Specifier):
			return instance
		}
	case acl.Orchestrator, acl.Service, acl.Bridge:
		switch {
		case c.Kind != id.Kind.String():
			return kind
		case c.Impl != id.Implementation:
			return impl
		case id.Replica && !matchesEvery(c.Spec):
			return replica
		case !matchSpec(c.Spec, id.Specifier):
			return spec
		}
	default:
		return kind
	}
	return ""
}
