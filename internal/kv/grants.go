package kv

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Grants checks authority grants. [grants.Service] implements it.
type Grants interface {
	// AuthorizeUse checks an operation under a grant, and returns the grant's subject.
	AuthorizeUse(ctx context.Context, u *grants.Use) (*acl.Principal, *wireerr.Error)
}

// checkAuthorization validates the request's authorization, and records whether it names a grant.
func (o *Operation) checkAuthorization() (err *wireerr.Error) {
	o.onBehalf, err = grants.ActsOnBehalf(&o.caller.Principal, o.op.GetAuthorization())
	switch {
	case err != nil || !o.onBehalf:
		return err
	case o.s.o.Grants == nil:
		return wireerr.New(wireerr.GrantInvalid, "there is no such grant")
	case o.op.GetOp() == aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY:
		return wireerr.New(wireerr.InvalidArgument, "an identity's keys cannot be purged under a grant")
	}
	return nil
}

// authorize checks that the request's grant covers the operation, and that the grant's subject
// may use the keys. Prepare has checked the caller's own permissions.
func (o *Operation) authorize(ctx context.Context) *wireerr.Error {
	if !o.onBehalf {
		return nil
	}
	c := o.caller
	workspace := o.place.space.Workspace
	if workspace == "" {
		workspace = c.Principal.Workspace // keys without a workspace count as the caller's current one
	}
	for _, action := range requiredActions[o.op.GetOp()] {
		level := grants.LevelRead
		if action == acl.ActionKVWrite {
			level = grants.LevelWrite
		}
		subject, err := o.s.o.Grants.AuthorizeUse(ctx, &grants.Use{
			Actor: &c.Principal, Session: c.Session, Authorization: o.op.GetAuthorization(), Operation: action.String(), Level: level, Workspace: workspace,
		})
		if err != nil {
			return err
		}
		if !o.subjectMay(subject, action) {
			return wireerr.New(wireerr.GrantInvalid, "the grant's subject lacks %s on these keys", action).With("grant", o.op.GetAuthorization().GetGrantId())
		}
	}
	return nil
}

// subjectMay reports whether the subject itself may use the keys. A user cannot store keys, so
// it may use those that the user scopes hold about it.
func (o *Operation) subjectMay(subject *acl.Principal, action acl.Action) bool {
	sp := &o.place.space
	asSubject := &Caller{Principal: *subject, Identity: subject.Name(), Implementation: subject.Address.Implementation()}
	switch {
	case o.s.denied(asSubject, action, o.name):
		return false
	case subject.Kind == acl.User:
		switch sp.Scope {
		case scopeUser, scopeUserWorkspace, scopeUserShared, scopeUserWorkspaceShared:
			return sp.Owner == subject.Address.UserID()
		}
		return false
	}
	same, err := o.s.place(asSubject, aetherv1.KVOperation_Scope(sp.Scope), sp.Workspace, o.op.GetUserId())
	return err == nil && same.space == *sp
}
