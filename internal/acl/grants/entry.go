package grants

import (
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// entry is a cached grant, compiled for fast checks. Only void changes after creation.
type entry struct {
	store.Grant
	terms      terms // without Reason and Meta
	workspaces acl.WorkspaceSet
	patterns   []*subject.Pattern // nil means all addresses
	operations operations
	subject    acl.Principal // for a user, Workspace is empty unless the grant covers exactly one
	onBehalf   []byte        // the subject as an encoded PrincipalRef
	// unreadable marks a grant that failed to compile, such as one from a newer gateway. It
	// stays void.
	unreadable bool
	// void is set while the credential that issued the grant is revoked.
	void atomic.Bool
}

// compile builds the cache entry of a stored grant.
func compile(g store.Grant) (*entry, error) {
	t, err := parseTerms(g.Terms)
	if err != nil {
		return nil, err
	}
	e := &entry{Grant: g, terms: t, workspaces: workspaceSet(t.Workspaces)}
	e.patterns, err = compilePatterns(t.Patterns)
	if err != nil {
		return nil, err
	}
	e.operations, _ = operationsOf(t.Operations) // an unknown operation, from a newer gateway, leaves the set empty
	p, err := policy.PrincipalOf(t.Identity, t.CredentialWorkspaces...)
	if err != nil {
		return nil, err
	}
	e.subject = *p
	e.subject.Represented = true
	if p.Kind == acl.User {
		e.subject.Workspace, _ = e.workspaces.Only()
	}
	e.onBehalf, err = proto.Marshal(&aetherv1.PrincipalRef{PrincipalType: g.SubjectType, PrincipalId: g.SubjectID})
	// Checks do not need these fields, so the cache saves their memory.
	e.Terms, e.terms.Reason, e.terms.Meta = "", "", nil
	return e, err
}

// endReason returns the reason why the grant is invalid, or "". It ignores the grant's ancestors.
func (e *entry) endReason(now time.Time) string {
	switch {
	case !e.RevokedAt.IsZero(), e.void.Load():
		return "the grant was revoked"
	case !now.Before(e.ExpiresAt):
		return "the grant has expired"
	}
	return ""
}

// hasDelegate reports whether the principal, in this session, is the grant's delegate.
func (e *entry) hasDelegate(p *acl.Principal, session string) bool {
	if e.AudienceType == audienceSession && e.AudienceID != session {
		return false
	}
	return refersTo(e.DelegateType, e.DelegateID, p)
}

// boundToTask reports whether the grant is bound to a stored task. The audience type "task" can
// also name a principal of the kind task. The id of a principal contains "::", and that of a stored
// task does not.
func (e *entry) boundToTask() bool {
	return e.AudienceType == audienceTask && !strings.Contains(e.AudienceID, "::")
}

// matches reports whether the grant's patterns match an address.
func (e *entry) matches(a string) bool {
	if e.patterns == nil {
		return true
	}
	return slices.ContainsFunc(e.patterns, func(p *subject.Pattern) bool { return p.Match(a) })
}

// subjectIn returns the subject as a principal in the workspace. The caller must not modify it.
func (e *entry) subjectIn(workspace string) *acl.Principal {
	if e.subject.Kind != acl.User || workspace == "" || workspace == e.subject.Workspace {
		return &e.subject
	}
	p := e.subject
	p.Workspace = workspace
	return &p
}
