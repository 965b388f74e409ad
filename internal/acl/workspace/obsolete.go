package workspace

import (
	"bytes"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Deleted reports whether a generation of a workspace is known to be deleted.
func (r *Registry) Deleted(name []byte, generation uint32) bool {
	if r.store == nil {
		return false
	}
	r.mu.RLock()
	w, known := r.known[string(name)]
	r.mu.RUnlock()
	return known && (generation < w.generation || generation == w.generation && !w.exists)
}

// SetErased sets the test whether a user was erased at or after a time. It may take only leaf locks.
func (r *Registry) SetErased(erased func(user []byte, ms int64) bool) { r.erased.Store(&erased) }

// ErasedSince reports whether a user, or the state of the agent with that address, was erased at or after a time.
func (r *Registry) ErasedSince(user string, t time.Time) bool {
	erased := r.erased.Load()
	return erased != nil && (*erased)([]byte(user), t.UnixMilli())
}

// Removed reports whether an operator has removed a user from a workspace.
func (r *Registry) Removed(user, workspace string) bool { return r.members.Barred(user, workspace) }

// Erased reports whether the sender or the receiver of a message is a user who has since been erased, or whether
// it is an agent's message to itself, and an erasure has since deleted that agent's state.
func (r *Registry) Erased(v *envelope.View) bool {
	erased := r.erased.Load()
	if erased != nil && bytes.Equal(v.Source, v.Topic) && (*erased)(v.Topic, v.TimestampMS) {
		return true
	}
	for _, name := range [...][]byte{v.Source, v.Topic} {
		if rest, ok := bytes.CutPrefix(name, []byte("us::")); ok && erased != nil {
			if user, _, _ := bytes.Cut(rest, []byte("::")); (*erased)(user, v.TimestampMS) {
				return true
			}
		}
	}
	return false
}

// Obsolete returns a test for the messages of an address that must no longer be delivered: those
// of a deleted generation or an erased user, and those to a user from a workspace that removed the user. It returns
// nil if no message of the address can become obsolete. The test takes only leaf locks.
func (r *Registry) Obsolete(topic string) func(*envelope.View) bool {
	if r.store == nil && r.members.store == nil {
		return nil
	}
	if topic == address.AllEvents {
		return func(v *envelope.View) bool { return r.Deleted(v.Topic[len(address.EventPrefix):], v.Era) }
	}
	to, err := address.Parse(topic)
	if err != nil {
		return nil
	}
	if to.Prefix() == address.PrefixUser {
		user := to.UserID()
		return func(v *envelope.View) bool {
			return r.Erased(v) || len(v.Workspace) > 0 && (r.Deleted(v.Workspace, v.Era) || r.members.removed(user, v.Workspace))
		}
	}
	if to.Workspace() == "" {
		return r.Erased
	}
	name := []byte(to.Workspace())
	return func(v *envelope.View) bool { return r.Deleted(name, v.Era) || r.Erased(v) }
}
