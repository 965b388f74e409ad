package machine

import (
	"cmp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// An approver is a user's id, or an end user in the form of its owner, such as sv::web#maria. No user's id
// contains "::", so a service cannot approve in the name of a user.

// Person returns the name by which a question can have the actor as an approver, or "".
func (a Actor) Person() string {
	if a.Principal.Kind != acl.User && a.EndUser == "" {
		return ""
	}
	return nameOf(a.Owner())
}

// CallerOf returns who asks for an approval; see aether.v1.OpenQuestion.caller.
func CallerOf(t *store.Task) string { return nameOf(cmp.Or(servedCaller(t), t.Creator)) }

// RootCallerOf returns the verified caller at the root of a call's tree; see aether.v1.CallAssignment.root_caller.
func RootCallerOf(t *store.Task) string { return nameOf(cmp.Or(t.RootCaller, t.Owner, t.Creator)) }

// nameOf returns the id of an owner that is a user, and any other owner unchanged.
func nameOf(owner string) string {
	if rest, isUser := strings.CutPrefix(owner, "us::"); isUser {
		owner, _, _ = strings.Cut(rest, "::")
	}
	return owner
}

// IsEndUser reports whether an approver is a valid name of a service's end user.
func IsEndUser(approver string) bool {
	_, ok := serviceOf(approver)
	return ok
}

// CheckApprover validates the name of an approver.
func CheckApprover(name string) *wireerr.Error {
	if _, ok := address.ParseUser("us::" + name); !ok && !IsEndUser(name) {
		return wireerr.New(wireerr.InvalidArgument, "approver %.64q is not a user id, such as maria, or a service's end user, such as sv::web#maria", name)
	}
	return nil
}

// serviceOf returns the service of an approver who is an end user.
func serviceOf(approver string) (service address.Address, ok bool) {
	name, endUser, _ := strings.Cut(approver, store.EndUserMark)
	service, err := address.Parse(name)
	if err != nil { // the replicas of a service have no specifier in common
		service, err = address.Parse(name + "::approver")
	}
	validUser := endUser != "" && len(endUser) <= MaxText && !strings.ContainsRune(endUser, 0)
	return service, err == nil && service.Prefix() == address.PrefixService && validUser
}

// mayReach checks that a worker may send to a user, or to the service of an end user. Neither need have
// connected yet, because the reply checks the workspace.
func (m *Machine) mayReach(p *acl.Principal, user, workspace string) error {
	if service, ok := serviceOf(user); ok {
		// By default no principal may send to a service, so only a rule counts.
		if d := acl.Permit(p, acl.ActionSend, service, acl.Decision{Allowed: true}, m.Rules); !d.Allowed {
			return wireerr.New(wireerr.PermissionDenied, "approver %q: %s", user, d.Message(p, service))
		}
		return nil
	}
	inWorkspace, err := address.UserWorkspace(user, workspace)
	if err != nil {
		return wireerr.New(wireerr.InvalidArgument, "approver %.64q: %v", user, err)
	}
	window, _ := address.User(user, "approver") // the id has passed the same grammar
	d := m.Decide(p, inWorkspace)
	if d.Allowed {
		d = acl.Permit(p, acl.ActionSend, window, d, m.Rules)
	}
	if !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "approver %q: %s", user, d.Message(p, inWorkspace))
	}
	return nil
}

// Approves reports whether an actor is an approver of a task's question, and may still act in its
// workspace. A rule that denies task:manage also denies this. If a question that [AsksRootCaller] has no
// approvers, that caller counts as one.
func (m *Machine) Approves(a Actor, t *store.Task, q *store.Question) bool {
	p := a.Principal
	asked := a.IsOwner(t.RootCaller) && AsksRootCaller(t)
	if q.Restricted() {
		asked = slices.Contains(q.Approvers, a.Person())
	}
	if !asked || !acl.CoversWorkspace(p, t.Workspace) {
		return false
	}
	if m.Creator != nil {
		if _, removed := m.Creator(a.Identity, t.Workspace); removed != nil {
			return false
		}
	}
	at, ok := WorkerAddress(t)
	return ok && acl.Permit(p, acl.ActionTaskManage, at, acl.Decision{Allowed: true}, m.Rules).Allowed
}
