package acl_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func parse(t testing.TB, s string) address.Address {
	t.Helper()
	a, err := address.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// decision returns the denial for a reason, or for ReasonNone the decision that allows.
func decision(r acl.Reason) acl.Decision {
	return acl.Decision{Allowed: r == acl.ReasonNone, Reason: r}
}

// members maps each user to her workspaces. No membership has lapsed, and no user is barred.
type members map[string][]string

func (m members) InWorkspace(user, ws string) bool { return slices.Contains(m[user], ws) }

func (m members) InAny(user string, set acl.WorkspaceSet) bool {
	return slices.ContainsFunc(m[user], set.Covers)
}

func (members) Barred(_, _ string) bool { return false }

func (members) Lapse(_, _ string) acl.Lapse { return acl.NoLapse }

func (members) LapseInAny(string, acl.WorkspaceSet) acl.Lapse { return acl.NoLapse }

// barring is a membership list in which one user is barred from one workspace.
type barring struct {
	members
	user, ws string
}

func (b barring) Barred(user, ws string) bool { return user == b.user && ws == b.ws }

// lapsing is a membership list in which the memberships of some users in the workspace "own" have lapsed.
type lapsing struct {
	members
	lapses map[string]acl.Lapse
}

func (l lapsing) Lapse(user, ws string) acl.Lapse { return l.LapseInAny(user, acl.Workspaces(ws)) }

func (l lapsing) LapseInAny(user string, set acl.WorkspaceSet) acl.Lapse {
	if !set.Covers("own") {
		return acl.NoLapse
	}
	return l.lapses[user]
}

// fixedRules gives the same answers for all principals and addresses. The zero value has no effect.
type fixedRules struct {
	effect   acl.Effect
	unlisted bool
	call     acl.Reason
}

func fixedEffect(e acl.Effect) acl.Rules { return fixedRules{effect: e} }

func (r fixedRules) Effect(*acl.Principal, acl.Action, address.Address) acl.Effect { return r.effect }

func (r fixedRules) Unlisted(acl.Person, address.Address) bool { return r.unlisted }

func (fixedRules) NamesRole(string, address.Address) bool { return false }

func (r fixedRules) DecideCall(acl.Person, address.Address) acl.Decision { return decision(r.call) }

// denyOne denies sending to one address, and allows everything else.
type denyOne struct {
	fixedRules
	to string
}

func denying(to string) acl.Rules { return denyOne{to: to} }

func (d denyOne) Effect(_ *acl.Principal, action acl.Action, a address.Address) acl.Effect {
	if action == acl.ActionSend && a.String() == d.to {
		return acl.Deny
	}
	return acl.Allow
}
