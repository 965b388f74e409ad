package machine

import (
	"cmp"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// RolesOf returns the roles if they are those of this person. r may be nil.
func RolesOf(r *store.UserRoles, who acl.Person) []string {
	if r == nil || who.Service != "" || who.Name != r.User {
		return nil
	}
	return r.Names
}

// keptRoles returns the roles that a task has kept for a person.
func keptRoles(t *store.Task, who acl.Person) *acl.Roles {
	return acl.RolesIn(t.Workspace, RolesOf(t.Spec.UserRoles, who))
}

// RolesForWorker returns the roles that the handler of a task sees. A user who runs a task sees none.
func RolesForWorker(t *store.Task) []string {
	roles := t.Spec.UserRoles
	if roles == nil {
		return nil
	}
	if worker, _ := WorkerAddress(t); acl.ReachesUsers(worker) {
		return nil
	}
	return RolesOf(roles, acl.PersonOf(cmp.Or(t.RootCaller, t.Creator)))
}
