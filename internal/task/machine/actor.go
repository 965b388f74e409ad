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

// Actor is the session that makes a request.
type Actor struct {
	Holder
	Principal *acl.Principal
	// Implementation is the principal's implementation, or empty.
	Implementation string
	// Apps reports that the session has negotiated urn:aether:apps. Replica reports that it is one
	// replica of a service.
	Apps, Replica bool
	// EndUser is the person for whom a service makes the request, or empty.
	EndUser string
	// HTTPService reports that the actor is a service without a session. AsFormer makes its new calls
	// those of [Actor.FormerOwner].
	HTTPService, AsFormer bool
	// SeparatesPeople gives each person her own conversation in a handler's plain calls. It is false while a gateway
	// of the previous release can run, which would add calls to the shared one.
	SeparatesPeople bool
}

// Role is a set of relations between an actor and a task.
type Role uint8

// The roles.
const (
	Creator Role = 1 << iota
	Assignee
	// Subject is the principal under whose grant the task runs.
	Subject
	// Manager is a principal that an access rule allows task:manage.
	Manager
	// Viewer is the user whom the creator has named.
	Viewer
	// Sibling is another replica of the creator's pool or service. It may do what a viewer may, except list the task.
	// It also reads the result.
	Sibling
	// Watcher is a further user whom the creator has named, by her id or by one of her roles. She cannot cancel.
	Watcher

	// viewing are the roles that see only the state of a task. Only [Machine.RolesOrViewer] returns them, so that a
	// request is closed to them unless it asks for them.
	viewing = Viewer | Sibling | Watcher
)

// is reports whether an identity is the actor, or another window of the same user.
func (a Actor) is(identity string) bool {
	if a.Principal.Kind == acl.User {
		return strings.HasPrefix(identity, a.self())
	}
	return identity != "" && identity == a.Identity
}

// Author returns the name under which a call stores the actor's input: a user's id, or else the identity.
func (a Actor) Author() string {
	if a.Principal.Kind == acl.User {
		return a.Principal.Address.UserID()
	}
	return a.Identity
}

// made reports whether the actor counts as a task's creator. A child belongs to its parent, so only the
// parent's worker does. A detached child outlives its parent, and then belongs to the parent's pool.
func (a Actor) made(t *store.Task) bool {
	if t.IsChild() {
		return a.is(t.Parent.Worker) || t.Link == store.LinkDetached && t.Parent.Ended && a.owns(t)
	}
	return a.is(t.Creator) || a.owns(t) || IsOtherCreator(t, a.Identity)
}

// Subjects returns the pairs of type and id by which a grant can name the actor.
func (a Actor) Subjects() [][2]string {
	switch kind := a.Principal.Kind; kind {
	case acl.User:
		return [][2]string{{"user", a.Principal.Address.UserID()}}
	case acl.UniqueTask, acl.Task:
		return [][2]string{{kind.String(), a.Identity}, {"task", a.Identity}}
	default:
		return [][2]string{{kind.String(), a.Identity}}
	}
}

// Roles returns an actor's roles in a task. A task is invisible to an actor without a role. A rule
// that denies task:manage removes all roles, and one that allows it adds Manager. An actor that
// names an end user has roles only in that end user's calls. A service over HTTP that names none has no role
// in the call of any end user.
func (m *Machine) Roles(a Actor, t *store.Task) Role { return m.RolesOrViewer(a, t) &^ viewing }

// RolesOrViewer is [Machine.Roles] for the requests that a viewer, a sibling or a watcher may make too.
func (m *Machine) RolesOrViewer(a Actor, t *store.Task) Role {
	if (a.EndUser != "" || a.HTTPService) && a.EndUser != EndUserOf(t) {
		return 0
	}
	var r Role
	if acl.CoversWorkspace(a.Principal, t.Workspace) {
		if a.made(t) {
			r |= Creator
		}
		if a.is(t.AssignedTo) || a.is(t.Holder) && !t.State.Over() {
			r |= Assignee
		}
		if t.Grant.SubjectID != "" && slices.Contains(a.Subjects(), [2]string{t.Grant.SubjectType, t.Grant.SubjectID}) {
			r |= Subject
		}
		if r == 0 { // any other role includes what these permit
			r = a.ViewingRole(t)
		}
	}
	at, ok := WorkerAddress(t)
	if !ok {
		return r
	}
	// Permit returns the given default if no rule matches. So the first call finds a deny rule, and the second an allow rule.
	if !acl.Permit(a.Principal, acl.ActionTaskManage, at, acl.Decision{Allowed: true}, m.Rules).Allowed {
		return 0
	}
	if acl.Permit(a.Principal, acl.ActionTaskManage, at, acl.Decision{}, m.Rules).Allowed {
		r |= Manager
	}
	return r
}

// WorkerAddress returns the address of a task's worker or pool. Access rules match this address.
func WorkerAddress(t *store.Task) (a address.Address, ok bool) {
	var err error
	switch t.Mode {
	case store.TaskPool:
		a, err = address.TaskBroadcast(t.Workspace, t.Implementation)
	case store.TaskSelf:
		a, err = address.Parse(cmp.Or(t.AssignedTo, t.Creator))
	default:
		a, err = address.Parse(t.Target)
	}
	return a, err == nil
}

// NoTask is the error for a task that does not exist or is invisible. A client must not be able to
// distinguish the two.
func NoTask() *wireerr.Error { return wireerr.New(wireerr.NotFound, "there is no such task") }
