package machine

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// IsViewer reports whether a task names the actor as its viewer. It checks neither the workspace nor the rules.
func (a Actor) IsViewer(t *store.Task) bool {
	if a.Principal.Kind != acl.User {
		return false
	}
	viewer := t.Spec.Viewer
	return viewer != "" && viewer == a.Principal.Address.UserID()
}

// RolePrefix begins a watcher that names a role.
const RolePrefix = "role::"

// isWatcher reports whether a task's watchers name the actor, or a role that she now has in the task's workspace.
func (a Actor) isWatcher(t *store.Task) bool {
	return a.Principal.Kind == acl.User && slices.ContainsFunc(t.Spec.Watchers, func(name string) bool {
		if role, isRole := strings.CutPrefix(name, RolePrefix); isRole {
			return slices.Contains(a.Principal.Roles.In(t.Workspace), role)
		}
		return name == a.Principal.Address.UserID()
	})
}

// ViewingRole returns the first of [Viewer], [Sibling] and [Watcher] that the actor is, or 0. It checks neither the
// workspace nor the rules.
func (a Actor) ViewingRole(t *store.Task) Role {
	switch {
	case a.IsViewer(t):
		return Viewer
	case a.isSibling(t):
		return Sibling
	case a.isWatcher(t):
		return Watcher
	}
	return 0
}

// StoredRecipient returns the valid recipient of a report as a [store.PrivateReport] has it.
func StoredRecipient(recipient string) string {
	if user, ok := address.ParseUser(recipient); ok {
		return OwnerOfUser(user)
	}
	if a, err := address.Parse(recipient); err == nil && a.Prefix() == address.PrefixUser {
		return OwnerOfUser(a.UserID())
	}
	return recipient
}

// ReadsPrivate reports whether the actor is the recipient of a private report, or the worker of its task.
func (a Actor) ReadsPrivate(t *store.Task, recipient string) bool {
	return a.is(recipient) || a.is(t.AssignedTo)
}
