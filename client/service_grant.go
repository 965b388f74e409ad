package client

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// CodeGrantInvalid: the grant does not exist, has ended, belongs to another principal,
// or does not cover the request.
const CodeGrantInvalid Code = "ERR_GRANT_INVALID"

// GrantTerms define what a grant allows. The zero value grants the issuer's own
// permissions in its current workspace, for one hour, without further delegation. For
// a derived grant, it means the parent's terms.
//
// A grant that names addresses covers no stored keys. Without operations, it covers sending, tasks and the
// subject's own stored keys. Each derived grant must be renewed separately. A grant stops working if the credential
// that issued it is revoked, and in a workspace that its subject has left.
type GrantTerms struct {
	// Workspaces are the workspaces that the grant covers.
	Workspaces []string
	// Addresses are the address patterns that the grant covers, such as "ag::demo::*".
	// "*" matches one segment, or any number at the end.
	Addresses []string
	// Operations are the operations that the grant covers: "send", "task:create",
	// "kv:read", …
	Operations []string
	// Level is the access level: 10 read, 20 read and write, 30 manage.
	Level int
	// Hops is the number of further delegations allowed.
	Hops int
	// Expires is the expiry; zero means the gateway's default. RenewableUntil is the
	// limit for renewals; zero forbids them.
	Expires, RenewableUntil time.Time
	// WhileConnected ends the grant with the session that it is bound to. A derived grant
	// is valid only while its delegate is connected.
	WhileConnected bool
	Reason         string
	Metadata       map[string]string
}

// Grant lets a delegate act for a subject.
type Grant struct {
	ID, RootID, ParentID string
	// Subject is the principal on whose behalf Delegate may act. For a user, the id is
	// the user id or one window's identity.
	Subject, Delegate, IssuedBy Principal
	GrantTerms
	// Created, Renewed and RevokedAt have a precision of one second; zero means never.
	Created, Renewed, RevokedAt time.Time
}

func newGrant(i *aetherv1.ACLAuthorityGrantInfo) Grant {
	principal := func(r *aetherv1.PrincipalRef) Principal {
		return Principal{Type: r.GetPrincipalType(), ID: r.GetPrincipalId()}
	}
	at := func(seconds int64) time.Time {
		if seconds == 0 {
			return time.Time{}
		}
		return time.Unix(seconds, 0)
	}
	g := Grant{
		ID: i.GetGrantId(), RootID: i.GetRootGrantId(), ParentID: i.GetParentGrantId(),
		Subject: principal(i.GetSubject()), Delegate: principal(i.GetDelegate()), IssuedBy: principal(i.GetIssuedBy()),
		GrantTerms: GrantTerms{
			Workspaces: i.GetWorkspaceScope(), Operations: i.GetOperationScope(), Level: int(i.GetMaxAccessLevel()), Hops: int(i.GetRemainingHops()),
			Expires: at(i.GetExpiresAt()), RenewableUntil: at(i.GetRenewableUntil()), WhileConnected: i.GetValidWhileAudienceActive(),
			Reason: i.GetReason(), Metadata: i.GetMetadata(),
		},
		Created: at(i.GetCreatedAt()), Renewed: at(i.GetRenewedAt()), RevokedAt: at(i.GetRevokedAt()),
	}
	for _, r := range i.GetResourceScope() {
		g.Addresses = append(g.Addresses, r.GetPatterns()...)
	}
	return g
}

// GrantRevoked is the notice that a grant was revoked, with all grants derived from
// it. This principal is its subject or delegate. The gateway sends at most 100 notices
// at once, but denies every revoked grant.
type GrantRevoked struct {
	ID, RootID, Reason string
	At                 time.Time
}

func (GrantRevoked) notice() {}

// identityTypes are the types of principals by the first segment of an identity.
var identityTypes = map[string]string{
	"ag": "agent", "tu": "unique_task", "ta": "non_unique_task", "us": "user", "sv": "service", "br": "bridge", "orc": "orchestrator", "wfe": "workflow_engine",
}

// typeOf returns the principal type of a name. A name without "::" is a user id.
func typeOf(who string) string {
	prefix, _, identity := strings.Cut(who, "::")
	if !identity {
		return "user"
	}
	return identityTypes[prefix]
}

func scopeOf(addresses []string) []*aetherv1.ACLAuthorityGrantResourceScopeEntry {
	if len(addresses) == 0 {
		return nil
	}
	return []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: "address", Patterns: addresses}}
}

// IssueGrant lets a delegate act on behalf of this principal. The delegate is the
// identity of an agent, task or service ("ag::demo::helper::1"), or a user id. An
// action under the grant needs the permission of both this principal and the delegate
// at the time of the action. Pass the grant's ID to the delegate. Safe for concurrent
// use.
func (c *Client) IssueGrant(ctx context.Context, delegate string, t GrantTerms) (Grant, error) {
	return c.exchange(ctx, typeOf(delegate), delegate, t)
}

// IssueSessionGrant lets the holder of a session id act on behalf of this principal; "" means this session.
// [Client.IssueGrant] describes the permissions.
func (c *Client) IssueSessionGrant(ctx context.Context, sessionID string, t GrantTerms) (Grant, error) {
	return c.exchange(ctx, "session", sessionID, t)
}

func (c *Client) exchange(ctx context.Context, audience, id string, t GrantTerms) (Grant, error) {
	if e := cmp.Or(checkText("the delegate", id, maxAddress), t.check()); e != nil {
		return Grant{}, e
	}
	return c.grant(ctx, &aetherv1.AuthorityGrantOperation{
		Op: aetherv1.AuthorityGrantOperation_OP_TYPE_EXCHANGE,
		ExchangeRequest: &aetherv1.AuthorityGrantExchangeRequest{
			AudienceType: audience, AudienceId: id, WorkspaceScope: t.Workspaces, ResourceScope: scopeOf(t.Addresses), OperationScope: t.Operations,
			MaxAccessLevel: int32(t.Level), ValidWhileAudienceActive: t.WhileConnected, ExpiresAt: unixOf(t.Expires), RenewableUntil: unixOf(t.RenewableUntil),
			MayDelegate: t.Hops > 0, RemainingHops: int32(t.Hops), Reason: t.Reason, Metadata: t.Metadata,
		},
	})
}

// DeriveGrant delegates a grant that this principal holds, with the same or narrower
// terms. Safe for concurrent use.
func (c *Client) DeriveGrant(ctx context.Context, parentID, delegate string, t GrantTerms) (Grant, error) {
	if e := cmp.Or(checkText("the grant id", parentID, maxID), checkText("the delegate", delegate, maxAddress), t.check()); e != nil {
		return Grant{}, e
	}
	return c.grant(ctx, &aetherv1.AuthorityGrantOperation{
		Op: aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE,
		DeriveRequest: &aetherv1.AuthorityGrantDeriveRequest{
			ParentGrantId: parentID, Delegate: &aetherv1.PrincipalRef{PrincipalType: typeOf(delegate), PrincipalId: delegate},
			WorkspaceScope: t.Workspaces, ResourceScope: scopeOf(t.Addresses), OperationScope: t.Operations,
			MaxAccessLevel: int32(t.Level), ValidWhileAudienceActive: t.WhileConnected, ExpiresAt: unixOf(t.Expires), RenewableUntil: unixOf(t.RenewableUntil),
			MayDelegate: t.Hops > 0, RemainingHops: int32(t.Hops), Reason: t.Reason, Metadata: t.Metadata,
		},
	})
}

// GetGrant returns a grant that involves this principal.
func (c *Client) GetGrant(ctx context.Context, id string) (Grant, error) {
	return c.grant(ctx, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_GET, GrantId: id})
}

// RenewGrant moves the expiry of a grant, up to its RenewableUntil.
func (c *Client) RenewGrant(ctx context.Context, id string, until time.Time) (Grant, error) {
	return c.grant(ctx, &aetherv1.AuthorityGrantOperation{
		Op:           aetherv1.AuthorityGrantOperation_OP_TYPE_RENEW,
		RenewRequest: &aetherv1.ACLRenewAuthorityGrantRequest{GrantId: id, ExpiresAt: unixOf(until)},
	})
}

// RevokeGrant revokes a grant and all grants derived from it, on every gateway within
// two seconds.
func (c *Client) RevokeGrant(ctx context.Context, id string) (Grant, error) {
	return c.grant(ctx, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE, GrantId: id})
}

// GrantsHeld lists the valid grants that let this principal act for others, newest
// first.
func (c *Client) GrantsHeld(ctx context.Context) ([]Grant, error) {
	return c.listGrants(ctx, aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_MY_GRANTS)
}

// GrantsGiven lists the valid grants that let others act for this principal, newest
// first.
func (c *Client) GrantsGiven(ctx context.Context) ([]Grant, error) {
	return c.listGrants(ctx, aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_GRANTS_ON_ME)
}

func (c *Client) listGrants(ctx context.Context, op aetherv1.AuthorityGrantOperation_OpType) (all []Grant, err error) {
	for {
		answer, err := c.askGrant(ctx, &aetherv1.AuthorityGrantOperation{Op: op, ListRequest: &aetherv1.AuthorityGrantListRequest{Offset: int32(len(all))}})
		if err != nil {
			return nil, err
		}
		for _, i := range answer.GetGrants() {
			all = append(all, newGrant(i))
		}
		if len(answer.GetGrants()) == 0 || len(all) >= int(answer.GetTotal()) {
			return all, nil
		}
	}
}

func (c *Client) grant(ctx context.Context, op *aetherv1.AuthorityGrantOperation) (Grant, error) {
	answer, err := c.askGrant(ctx, op)
	if err != nil {
		return Grant{}, err
	}
	return newGrant(answer.GetGrant()), nil
}

func (c *Client) askGrant(ctx context.Context, op *aetherv1.AuthorityGrantOperation) (*aetherv1.AuthorityGrantResponse, error) {
	if e := checkText("the grant id", op.GetGrantId()+op.GetRenewRequest().GetGrantId(), maxID); e != nil {
		return nil, e
	}
	q := query{
		units: unitsOf(op),
		frame: func(id string) *aetherv1.UpstreamMessage {
			op := proto.CloneOf(op)
			op.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AuthorityGrantOp{AuthorityGrantOp: op}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			answer := f.GetAuthorityGrant()
			return rejectionOf(answer.GetSuccess(), answer.GetError()+": "+answer.GetMessage())
		},
	}
	if op.GetOp() == aetherv1.AuthorityGrantOperation_OP_TYPE_GET || op.GetListRequest() != nil {
		q.idempotent = true
	}
	frame, err := c.persist(ctx, q)
	return frame.GetAuthorityGrant(), err
}

// check rejects terms with a text that the gateway cannot accept.
func (t *GrantTerms) check() *Error {
	for _, text := range slices.Concat(t.Workspaces, t.Addresses, t.Operations) {
		if e := checkText("a workspace, address or operation of the grant", text, maxAddress); e != nil {
			return e
		}
	}
	return cmp.Or(checkText("Reason", t.Reason, maxMetadataBytes), checkMap("Metadata", t.Metadata))
}

func unixOf(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.Unix()
}

// WithGrant sends on behalf of a grant's subject, which the receiver finds in
// [Message.OnBehalfOf].
func WithGrant(id string) SendOption {
	return func(s *aetherv1.SendMessage) {
		s.Authorization = onBehalf(id)
	}
}

func onBehalf(grant string) *aetherv1.AuthorizationContext {
	return &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of", GrantId: grant}
}
