package machine

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A user's window, a pool's worker and a service's replica get a new address with each process, so an idempotency
// key of that address would not survive a restart. Such processes therefore share their keys through
// [store.Task.SharedKey].
//
// Unlike a call, that task does not belong to the whole pool. A creator may complete its task, so a worker could then
// complete a task that it has lost to another. The task lists its creators instead.

// The limits of [store.Task.OtherCreators], in bytes. They suffice for about a thousand replicas, or a hundred windows.
const (
	maxReplicaBytes = 64 << 10
	maxWindowBytes  = 4 << 10
)

// IsReplica reports whether the actor is an interchangeable process of a pool or a service.
func (a Actor) IsReplica() bool { return a.Apps && (a.Principal.Kind == acl.Task || a.Replica) }

// KeyOwner returns the user, pool or service with whose other processes the actor shares the idempotency keys of
// its tasks. It returns "" for a fixed identity.
func (a Actor) KeyOwner() string {
	switch {
	case a.Principal.Kind == acl.User:
		return a.self()
	case a.IsReplica():
		return a.group()
	}
	return ""
}

// isSibling reports whether another replica of the actor's pool or service has created a task.
func (a Actor) isSibling(t *store.Task) bool {
	if !a.IsReplica() || t.Creator == a.Identity || !t.Spec.ByReplica {
		return false
	}
	prefix := "sv::" + a.Implementation + "::"
	if a.Principal.Kind == acl.Task {
		prefix = "ta::" + a.Principal.Workspace + "::" + a.Implementation + "::"
	}
	return strings.HasPrefix(t.Creator, prefix)
}

// IsOtherCreator reports whether an identity is among a task's [store.Task.OtherCreators].
func IsOtherCreator(t *store.Task, identity string) bool {
	return t.OtherCreators != "" && slices.Contains(strings.Fields(t.OtherCreators), identity)
}

// AddCreator gives a creator's rights, notices and reports to a process that has repeated a task's request.
type AddCreator struct {
	By Actor
	// Offline reports whether an identity is certainly not connected.
	Offline func(identity string) bool
}

// apply forgets a creator only to make room, because one that is offline may be reconnecting.
func (in AddCreator) apply(c *Change) error {
	t := &c.Task
	if t.Creator == in.By.Identity || IsOtherCreator(t, in.By.Identity) {
		return ErrUnchanged
	}
	limit := maxReplicaBytes
	if in.By.Principal.Kind == acl.User {
		limit = maxWindowBytes
	}
	var kept []string
	excess := len(t.OtherCreators) + len(" ") + len(in.By.Identity) - limit
	for creator := range strings.FieldsSeq(t.OtherCreators) {
		if excess > 0 && in.Offline(creator) {
			excess -= len(creator) + len(" ")
			continue
		}
		kept = append(kept, creator)
	}
	if excess > 0 {
		return wireerr.New(wireerr.QuotaExceeded, "idempotency_key: the task %s exists, and has no room for more than its %d connected creators", t.ID, len(kept)+1)
	}
	t.OtherCreators = strings.Join(append(kept, in.By.Identity), " ")
	return nil
}
