package policy

import (
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Removals reports the users whom an operator has removed from workspaces. Like those of [acl.Members],
// its methods must not block or allocate.
type Removals interface {
	// Barred reports whether the user is removed from the workspace.
	Barred(user, workspace string) bool
	// BarredFromUser reports whether the other user has workspaces, and the user is removed from all of them.
	BarredFromUser(user, other string) bool
}

// SetRemovals makes a removal win: no allow rule, whatever its action, connects a user with a workspace that
// has removed her. Call it before the first load.
func (b *Book) SetRemovals(r Removals) { b.removals = r }

// separates reports whether a removal overrides the allow rules for a principal and an address.
func (s *Set) separates(p *acl.Principal, a address.Address) bool {
	toWindow := a.Prefix() == address.PrefixUser
	toUser := toWindow || a.Prefix() == address.PrefixUserWorkspace
	switch {
	case s.removals == nil:
		return false
	case toUser && s.removals.Barred(a.UserID(), p.Workspace):
		return true
	case p.Kind != acl.User:
		return false
	case toWindow: // the address names no workspace
		return s.removals.BarredFromUser(p.Address.UserID(), a.UserID())
	}
	return s.removals.Barred(p.Address.UserID(), a.Workspace())
}
