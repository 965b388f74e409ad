package machine

import (
	"cmp"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// UserRoles are the roles of the credential with which a user created a task or the root of a tree. They count in
// the task's workspace. They are unrelated to a [Role] in a task.
type UserRoles struct {
	// User keeps the roles from counting for another person in the tree, such as the subject of a grant.
	User  string   `json:"user"`
	Names []string `json:"names"`
}

// Of returns the roles if they are those of this person. r may be nil.
func (r *UserRoles) Of(who acl.Person) []string {
	if r == nil || who.Service != "" || who.Name != r.User {
		return nil
	}
	return r.Names
}

// userRolesOf returns [Spec.UserRoles]. It decodes no spec that has none.
func userRolesOf(t *store.Task) *UserRoles {
	if !strings.Contains(t.Spec, `"user_roles":`) {
		return nil
	}
	return SpecOf(t).UserRoles
}

// keptRoles returns the roles that a task has kept for a person.
func keptRoles(t *store.Task, who acl.Person) *acl.Roles {
	return acl.RolesIn(t.Workspace, userRolesOf(t).Of(who))
}

// RolesForWorker returns the roles that the handler of a task sees. A user who runs a task sees none.
func RolesForWorker(t *store.Task) []string {
	roles := userRolesOf(t)
	if roles == nil {
		return nil
	}
	if worker, _ := WorkerAddress(t); acl.ReachesUsers(worker) {
		return nil
	}
	return roles.Of(acl.PersonOf(cmp.Or(t.RootCaller, t.Creator)))
}
