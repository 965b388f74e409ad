package machine

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// An owner is a name that may be followed by an end user or by the caller at the root of a tree:
//
//	us::USER::              all windows of a user
//	tb::WORKSPACE::IMPL     the workers of a pool
//	sv::IMPL                the replicas of a service
//	IDENTITY                any other principal
//	NAME#END_USER           one of the people behind a service
//	NAME ROOT_CALLER        only of a conversation: one that a handler has made
//
// No name contains '#' or a space, so different owners have different strings. They are stored, so
// the forms must never change.
const rootCallerMark = " "

// OwnerOfUser returns the owner of a user's calls, which is also the prefix of the user's identities.
func OwnerOfUser(id string) string { return "us::" + id + "::" }

// self returns the actor's identity. For a user it is the prefix of all windows.
func (a Actor) self() string {
	if a.Principal.Kind == acl.User {
		return OwnerOfUser(a.Principal.Address.UserID())
	}
	return a.Identity
}

// group returns the name of the pool or the service whose calls the actor shares, or "".
func (a Actor) group() string {
	switch kind := a.Principal.Kind; {
	case !a.Apps:
	case kind == acl.Agent, kind == acl.UniqueTask, kind == acl.Task:
		return "tb::" + a.Principal.Workspace + "::" + a.Implementation
	case kind == acl.Service && a.Replica:
		return "sv::" + a.Implementation
	}
	return ""
}

// Owner returns the [store.Task.Owner] of a call that the actor makes without a link.
func (a Actor) Owner() string {
	name := a.self()
	if a.Apps && (a.Principal.Kind == acl.Task || a.Replica && !a.AsFormer) {
		name = a.group()
	}
	if a.EndUser != "" {
		return name + store.EndUserMark + a.EndUser
	}
	return name
}

// FormerOwner returns a second owner whose calls are the actor's own, or "". A stored call of a service
// over HTTP may belong to its identity, and not to its replicas.
func (a Actor) FormerOwner() string {
	if a.HTTPService && a.Replica && a.EndUser == "" {
		return a.Identity
	}
	return ""
}

// Owners returns the actor's owner, and then its former owner if it has one.
func (a Actor) Owners() []string {
	a.AsFormer = false
	if former := a.FormerOwner(); former != "" {
		return []string{a.Owner(), former}
	}
	return []string{a.Owner()}
}

// IsOwner reports whether a stored owner is one of [Actor.Owners].
func (a Actor) IsOwner(owner string) bool { return slices.Contains(a.Owners(), owner) }

// ConversationOwner returns the [store.Task.ConversationOwner] of a call that the actor makes
// without a link. A pool's workers do not share such conversations, because no root caller keeps
// their users apart.
func (a Actor) ConversationOwner() string {
	if a.Principal.Kind == acl.Task {
		return a.Identity
	}
	return a.Owner()
}

// Own sets the owners of a new call of the actor. parent is nil unless t.Link is set.
func (a Actor) Own(t, parent *store.Task) {
	t.Owner, t.ConversationOwner = a.Owner(), a.ConversationOwner()
	if parent == nil {
		t.RootCaller = t.Owner
		return
	}
	t.RootCaller = parent.RootCaller
	if a.Principal.Kind == acl.Service {
		return // it has claimed a call without serving it, so it has no handler
	}
	if pool := a.group(); pool != "" && parent.Mode == store.TaskPool {
		t.Owner = pool // another worker may run the parent's next turn
	}
	// Any other plain call stays in the conversation that the identity can read by its context id.
	if a.Owner() != a.self() || t.Link != store.LinkPlain || a.separatesCallers(t, parent) {
		t.ConversationOwner = t.Owner + rootCallerMark + servedCaller(parent)
	}
}

// KeepApart sets the conversation of a handler's plain call that gets no link, because its parent's turn has
// ended or is in another workspace. Only the actor can add calls to that conversation, so it need not own the parent's turn.
func (a Actor) KeepApart(t, parent *store.Task) {
	servesCalls := a.Principal.Kind != acl.Service && a.group() != ""
	if servesCalls && parent.IsCall() && a.separatesCallers(t, parent) {
		t.ConversationOwner = a.Identity + rootCallerMark + servedCaller(parent)
	}
}

// separatesCallers reports whether each served caller needs a conversation of its own for a handler's plain call. A
// person does, and so does any caller that has chosen the context id, because another may have chosen the same.
func (a Actor) separatesCallers(t, parent *store.Task) bool {
	return t.ContextID != "" && (t.ContextID == parent.ContextID || a.SeparatesPeople && isPerson(servedCaller(parent)))
}

// servedCaller returns the root caller for whom a call runs. After [Actor.KeepApart], only its conversation
// names that caller.
func servedCaller(t *store.Task) string {
	name, caller, found := strings.Cut(t.ConversationOwner, rootCallerMark)
	if found && !strings.Contains(name, store.EndUserMark) { // an end user's name may have spaces
		return caller
	}
	return t.RootCaller
}

// EndUserOf returns the end user for whom a service has made a call, or "".
func EndUserOf(t *store.Task) string {
	_, endUser, _ := strings.Cut(t.Owner, store.EndUserMark)
	return endUser
}

// ConversationScope returns the conversation_scope of a call; see aether.v1.CallAssignment.
func ConversationScope(t *store.Task) string {
	if owner := t.ConversationOwner; owner == "" || owner == t.Creator || strings.HasPrefix(owner, "us::") {
		return ""
	}
	sum := sha256.Sum256([]byte(t.ConversationOwner))
	return hex.EncodeToString(sum[:12])
}

// owns reports whether a call belongs to the actor's pool or service.
func (a Actor) owns(t *store.Task) bool {
	name, _, _ := strings.Cut(t.Owner, store.EndUserMark)
	return name != "" && name == a.group()
}

// Restrict limits a filter to the tasks in which the actor has a role without a rule.
func (a Actor) Restrict(f *store.TaskFilter) {
	f.SeenBy, f.Subjects, f.SharedOwner = []string{a.self()}, a.Subjects(), a.group()
	switch pool, isPool := strings.CutPrefix(f.SharedOwner, "tb"); {
	case isPool:
		f.SharedBy = []string{"ag" + pool + "::", "tu" + pool + "::", "ta" + pool + "::"}
	case f.SharedOwner != "":
		f.SharedBy = []string{f.SharedOwner + "::"}
	}
}
