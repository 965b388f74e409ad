package machine

import (
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// MadeFor returns the user or end user whose call rules apply to a call, in the form of an owner, or "".
func MadeFor(t *store.Task) string {
	switch {
	case isPerson(t.RootCaller):
		return t.RootCaller
	case t.Grant.SubjectType == acl.User.String():
		return OwnerOfUser(t.Grant.SubjectID)
	}
	return t.Spec.MadeFor
}

// Inherit puts the new call t under the call rules and the budget of its parent. Budgets
// and roles do not leave their workspace.
func Inherit(t, parent *store.Task) {
	s := &t.Spec
	if person := MadeFor(parent); person != t.RootCaller {
		s.MadeFor = person
	}
	if parent.Workspace == t.Workspace {
		s.UserRoles = parent.Spec.UserRoles
	}
	if budget := parent.Spec.Budget; budget != nil && parent.Workspace == t.Workspace {
		s.Budget = new(*budget)
		s.Budget.Cleanup = s.Budget.Cleanup || s.AfterEnd
		t.RootID = parent.RootID // by which the budget finds the calls to cancel
	}
}

// CheckCallRules denies a call whose agent the call rules deny to the person for whom it is made.
func (m *Machine) CheckCallRules(t *store.Task) *wireerr.Error {
	who := acl.PersonOf(MadeFor(t))
	who.Roles = keptRoles(t, who)
	return m.checkCallRulesFor(who, t)
}

// checkFollowUp is [Machine.CheckCallRules] for a follow-up. That is a new request, so a user needs the role now.
func (m *Machine) checkFollowUp(by Actor, t *store.Task) *wireerr.Error {
	if by.Principal.Kind == acl.User && by.self() == MadeFor(t) {
		return m.checkCallRulesFor(by.Principal.Person(), t)
	}
	return m.CheckCallRules(t)
}

func (m *Machine) checkCallRulesFor(who acl.Person, t *store.Task) *wireerr.Error {
	to, _ := WorkerAddress(t) // every call has one
	d := acl.DecideFor(who, to, m.Rules)
	if !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(nil, to))
	}
	return nil
}

// CheckOpenCall denies an open call if a rule now denies its agent to its person or to its creator.
func (m *Machine) CheckOpenCall(t *store.Task) *wireerr.Error {
	if denied := m.CheckCallRules(t); denied != nil || m.Creator == nil {
		return denied
	}
	p, err := m.Creator(t.Creator, t.Workspace)
	if err != nil {
		return err
	}
	to, _ := WorkerAddress(t) // every call has one
	// The creator's credential is not stored, so only a rule counts.
	if d := acl.Permit(p, acl.ActionSend, to, acl.Decision{Allowed: true}, m.Rules); !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(p, to))
	}
	return nil
}
