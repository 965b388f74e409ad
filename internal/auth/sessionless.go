package auth

import (
	"cmp"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
)

// httpWindow is the window of a user without a session.
const httpWindow = "http"

// Identity returns the identity as which a credential calls into a workspace without a session. A
// user has the window "http", which also replaces a missing specifier or its wildcards. The result
// is not checked; see [Credential.Bind].
func (c *Credential) Identity(workspace string) Identity {
	id := Identity{Workspace: workspace, Implementation: c.Impl, Specifier: strings.ReplaceAll(cmp.Or(c.Spec, "*"), "*", httpWindow)}
	switch c.Kind {
	case KindUser:
		return Identity{Kind: acl.User, Workspace: workspace, UserID: c.User, Window: httpWindow}
	case KindAgent:
		id.Kind = acl.Agent
	case KindTask:
		id.Kind = acl.UniqueTask
		if c.Spec == "" {
			id.Kind = acl.Task
		}
	}
	for _, kind := range []acl.Kind{acl.Orchestrator, acl.WorkflowEngine, acl.MetricsBridge, acl.Service, acl.Bridge} {
		if c.Kind == kind.String() {
			id.Kind = kind
		}
	}
	return id
}

// AnonymousIdentity is the identity of a caller that has neither a session nor a credential.
func AnonymousIdentity(workspace string) Identity {
	return Identity{Kind: acl.User, Workspace: workspace, UserID: "anonymous", Window: httpWindow}
}

// Source returns the key under which limits count a user or a credential, across all
// identities that it covers. It is empty for an anonymous agent or task, which is limited by
// its identity alone.
func (c *Credential) Source(p *acl.Principal) string {
	switch {
	case p.Kind == acl.User:
		return "user " + p.Address.UserID()
	case c.Type == TypeAnonymous:
		return ""
	case c.Type == TypeAPIKey:
		return "key " + c.KeyID
	case c.Type == TypeTaskToken:
		return "task " + c.KeyID
	case c.ID != "" && c.Type == TypeToken:
		return "token " + c.ID
	}
	return "credential " + c.Fingerprint
}

// CoversReplicas reports whether the credential is that of a service, and covers each of its specifiers.
func (c *Credential) CoversReplicas() bool { return c.Kind == KindService && matchesEvery(c.Spec) }
