package workspace

import (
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

// Obsolete returns a test for the messages of an address that must no longer be delivered: those
// of a deleted generation, and those to a user from a workspace that removed the user. It returns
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
			return len(v.Workspace) > 0 && (r.Deleted(v.Workspace, v.Era) || r.members.removed(user, v.Workspace))
		}
	}
	if to.Workspace() == "" {
		return nil
	}
	name := []byte(to.Workspace())
	return func(v *envelope.View) bool { return r.Deleted(name, v.Era) }
}
