package grants

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Caller is the connected principal that makes a request.
type Caller struct {
	// Principal is a snapshot from the time of the request.
	Principal *acl.Principal
	Session   string
	Proof     *Proof
}

// newID returns an unguessable grant id.
func newID() string { return "gr_" + uuid.NewString() }

// audience is the session, task or identity to which a grant is bound, and the delegate that
// may use the grant.
type audience struct {
	kind, id string
	delegate ref
}

// audienceOf resolves the requested audience. fallback is the delegate if the request names none.
func (s *Service) audienceOf(ctx context.Context, c *Caller, req *request, fallback ref) (audience, *wireerr.Error) {
	switch req.audienceType {
	case "":
		if req.audienceID != "" {
			return audience{}, errArgument("audience_id is set without audience_type")
		}
		return audience{delegate: fallback}, nil
	case audienceSession:
		return s.sessionAudience(ctx, c, req.audienceID)
	}
	if req.audienceID == "" {
		return audience{}, errArgument("audience_id is missing: it must identify the %.32s", req.audienceType)
	}
	r, err := parseRef("audience", req.audienceType, req.audienceID)
	if err != nil {
		return audience{}, err
	}
	return audience{req.audienceType, req.audienceID, r}, nil
}

// sessionAudience resolves a connected session. An empty id means the caller's session.
func (s *Service) sessionAudience(ctx context.Context, c *Caller, id string) (audience, *wireerr.Error) {
	if c != nil && (id == "" || id == c.Session) {
		return audience{audienceSession, c.Session, ref{c.Principal.Kind.String(), c.Principal.Name()}}, nil
	}
	if id == "" || len(id) > presence.MaxSessionID {
		return audience{}, errArgument("audience_id is not the id of a session")
	}
	session, err := s.o.Presence.Find(ctx, id)
	switch {
	case errors.Is(err, presence.ErrNotFound), errors.Is(err, presence.ErrInvalid), err == nil && (session.Ended || session.SessionID != id || len(session.Names) == 0):
		return audience{}, errGrantInvalid("the audience is not a connected session")
	case err != nil:
		return audience{}, unavailable(err)
	}
	r, parseErr := parseIdentity(address.LeasedIdentity(session.Names[0]))
	if parseErr != nil {
		return audience{}, errGrantInvalid("the audience is not a connected session")
	}
	return audience{audienceSession, id, r}, nil
}

// parseIdentity returns the reference to an identity of any kind.
func parseIdentity(identity string) (ref, *wireerr.Error) {
	for kind, kinds := range refKinds {
		if len(kinds) == 1 {
			if r, err := parseRef("identity", kind, identity); err == nil && r.id == identity {
				return r, nil
			}
		}
	}
	return ref{}, errArgument("%.64q is not an identity", identity)
}

// exchange builds a root grant from the caller's own session. It does not store the grant.
func (s *Service) exchange(ctx context.Context, c *Caller, r *aetherv1.AuthorityGrantExchangeRequest) (store.Grant, *wireerr.Error) {
	if id := r.GetSourceSessionId(); id != "" && id != c.Session {
		// The error does not reveal whether that session exists.
		return store.Grant{}, wireerr.New(wireerr.PermissionDenied, "source_session_id is not the calling session: a session can delegate only its own authority")
	}
	req := fromExchange(r)
	if err := req.check(); err != nil {
		return store.Grant{}, err
	}
	own := refOf(c.Principal)
	to, err := s.audienceOf(ctx, c, req, own)
	if err != nil {
		return store.Grant{}, err
	}
	g, err := s.newRoot(c.Principal, c.Proof, req, to)
	if err != nil {
		return store.Grant{}, err
	}
	return g, s.checkIssueRule(c.Principal, to.delegate, workspaceSet(g.Workspaces))
}

// newRoot builds the root grant of a chain.
func (s *Service) newRoot(subject *acl.Principal, proof *Proof, req *request, to audience) (store.Grant, *wireerr.Error) {
	t, err := req.rootTerms(subject)
	if err != nil {
		return store.Grant{}, err
	}
	t.Proof = proof
	if subject.Kind == acl.User {
		if err := s.checkMember(subject.Address.UserID(), t.Workspaces); err != nil {
			return store.Grant{}, err
		}
	}
	now := s.o.Now()
	expires, renewable, err := req.rootTimes(now, s.o.Lifetime, s.o.MaxLifetime)
	if err != nil {
		return store.Grant{}, err
	}
	subjectRef := refOf(subject)
	g := store.Grant{
		ID: newID(), SubjectType: subjectRef.kind, SubjectID: subjectRef.id, IssuedBy: subject.Name(), ExpiresAt: expires, RenewableUntil: renewable, CreatedAt: now,
	}
	g.RootID = g.ID
	to.bind(&g)
	setTerms(&g, &t)
	return g, nil
}

// checkMember returns an error unless the user is a member of all the workspaces.
func (s *Service) checkMember(user string, workspaces []string) *wireerr.Error {
	for _, ws := range workspaces {
		if ws == wildcard {
			return errArgument("workspace_scope: a user's workspaces must be listed explicitly")
		}
		if !s.o.Members.InWorkspace(user, ws) || s.o.Members.Barred(user, ws) {
			return errGrantInvalid("workspace_scope: the user is not a member of workspace %.128q", ws)
		}
	}
	return nil
}

// bind makes this the audience and the delegate of a grant.
func (to *audience) bind(g *store.Grant) {
	g.AudienceType, g.AudienceID, g.DelegateType, g.DelegateID = to.kind, to.id, to.delegate.kind, to.delegate.id
}

// setTerms encodes the terms into g, and lists the workspaces that the grant involves.
func setTerms(g *store.Grant, t *terms) {
	g.Workspaces = nil
	for _, ws := range append(t.Workspaces, ref{g.SubjectType, g.SubjectID}.workspace(), ref{g.DelegateType, g.DelegateID}.workspace()) {
		if ws != "" && ws != wildcard && !slices.Contains(g.Workspaces, ws) {
			g.Workspaces = append(g.Workspaces, ws)
		}
	}
	g.Terms = t.encode()
}

// checkIssueRule returns an error if an access rule denies grant:issue towards the delegate. Issuing
// is allowed by default.
func (s *Service) checkIssueRule(p *acl.Principal, delegate ref, workspaces acl.WorkspaceSet) *wireerr.Error {
	target := delegate.ruleAddress(workspaces)
	if target.IsZero() {
		target = p.Address
	}
	if d := acl.Permit(p, acl.ActionGrantIssue, target, acl.Decision{Allowed: true}, s.o.Rules); !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "no grant may be issued to %.128q: %s", delegate.id, d.Reason)
	}
	return nil
}

// derive builds a child of a grant whose delegate is the caller. It does not store the child.
func (s *Service) derive(ctx context.Context, c *Caller, parentID string, req *request, delegate *aetherv1.PrincipalRef) (store.Grant, *wireerr.Error) {
	if err := req.check(); err != nil {
		return store.Grant{}, err
	}
	parent, err := s.delegatedTo(ctx, c, parentID)
	if err != nil {
		return store.Grant{}, err
	}
	var to audience
	if delegate != nil {
		to.delegate, err = parseRef("delegate", delegate.GetPrincipalType(), delegate.GetPrincipalId())
		if err != nil {
			return store.Grant{}, err
		}
	}
	if req.audienceType != "" || delegate == nil {
		named, err := s.audienceOf(ctx, c, req, ref{})
		switch {
		case err != nil:
			return store.Grant{}, err
		case named.delegate.kind == "":
			return store.Grant{}, errArgument("delegate is missing: it names the principal that may use the grant")
		case delegate != nil && !named.delegate.same(to.delegate):
			return store.Grant{}, errGrantInvalid("the audience is not the delegate")
		}
		if delegate != nil && named.kind != audienceSession {
			named.delegate = to.delegate // it may name a single window of the user
		}
		to = named
	}
	if err := s.checkNoCycle(parent, to.delegate); err != nil {
		return store.Grant{}, err
	}
	if err := s.checkIssueRule(c.Principal, to.delegate, parent.workspaces); err != nil {
		return store.Grant{}, err
	}
	return s.newChild(parent, parent.terms.Hops, c.Principal.Name(), req, to)
}

// delegatedTo returns the grant with this id, if it is valid and the caller is its delegate.
func (s *Service) delegatedTo(ctx context.Context, c *Caller, id string) (*entry, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, errNoGrant()
	}
	e := s.find(id)
	if e == nil || !e.hasDelegate(c.Principal, c.Session) {
		if lookupErr := s.Lookup(ctx); lookupErr != nil {
			return nil, unavailable(lookupErr)
		}
		if e = s.find(id); e == nil || !e.hasDelegate(c.Principal, c.Session) {
			return nil, errNoGrant()
		}
	}
	return e, s.checkChain(e, nil)
}

// checkNoCycle rejects a delegate that is already a subject or delegate in the chain.
func (s *Service) checkNoCycle(parent *entry, delegate ref) *wireerr.Error {
	for g, depth := parent, 0; g != nil && depth <= MaxDepth; g, depth = s.find(g.ParentID), depth+1 {
		if delegate.same(ref{g.SubjectType, g.SubjectID}) || delegate.same(ref{g.DelegateType, g.DelegateID}) {
			return errGrantInvalid("the grant would be delegated back to %.128q, which is already in its chain", delegate.id)
		}
	}
	return nil
}

// newChild builds a grant derived from parent. hops is how many more times parent may be delegated;
// see [Service.deriveForTask] for a value other than that of its terms.
func (s *Service) newChild(parent *entry, hops int32, by string, req *request, to audience) (store.Grant, *wireerr.Error) {
	if parent.Depth >= MaxDepth {
		return store.Grant{}, errGrantInvalid("the delegation chain already has %d grants", parent.Depth)
	}
	now := s.o.Now()
	t, expires, renewable, err := req.childTerms(parent, hops, now)
	if err != nil {
		return store.Grant{}, err
	}
	g := store.Grant{
		ID: newID(), RootID: parent.RootID, ParentID: parent.ID, Depth: parent.Depth + 1, SubjectType: parent.SubjectType, SubjectID: parent.SubjectID,
		IssuedBy: by, ExpiresAt: expires, RenewableUntil: renewable, CreatedAt: now,
	}
	to.bind(&g)
	setTerms(&g, &t)
	return g, nil
}

// add stores new grants atomically, audits them and refreshes the cache.
func (s *Service) add(ctx context.Context, action string, list ...store.Grant) *wireerr.Error {
	if len(list) == 0 {
		return nil
	}
	err := s.o.Store.AddGrants(ctx, list, s.o.MaxPerSubject)
	switch {
	case errors.Is(err, store.ErrFull):
		return wireerr.New(wireerr.QuotaExceeded, "too many grants, in total or for this subject (limit %d per subject); revoke some, which count for another hour", s.o.MaxPerSubject).After(time.Minute)
	case err != nil && wireerr.From(err).Code == wireerr.QuotaExceeded:
		return wireerr.From(err)
	case errors.Is(err, store.ErrNotFound):
		return errGrantInvalid("the parent grant is no longer valid")
	case errors.Is(err, store.ErrText):
		return errArgument("a string is not valid UTF-8 or contains a zero byte")
	case err != nil:
		return s.storeFailed(err)
	}
	for i := range list {
		s.record(list[i].IssuedBy, action, &list[i])
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	return nil
}

// storeFailed logs a store error and returns the retryable error for the client.
func (s *Service) storeFailed(err error) *wireerr.Error {
	s.o.Logger.Warn("grant request failed in the store", "error", err)
	return wireerr.New(wireerr.Unavailable, "grants are temporarily unavailable").After(time.Second).Because(err)
}

// record writes an action on a grant to the audit log.
func (s *Service) record(by, action string, g *store.Grant) {
	s.o.Audit.Record(audit.Event{
		Kind: audit.Grant, Actor: by, Action: action, Target: g.ID, Outcome: audit.OK,
		Detail: strings.TrimSpace(g.SubjectID + " lets " + g.DelegateID + " act, until " + formatTime(g.ExpiresAt)),
	})
}
