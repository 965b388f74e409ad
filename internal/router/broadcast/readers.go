package broadcast

import (
	"bytes"
	"slices"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// readers selects the users who may read an update that names no recipient. Other listeners always may.
type readers struct {
	hub *Hub
	// private limits the update to the windows of caller, which is us::{user} if the caller is a user.
	private bool
	caller  []byte
	// listed limits the update to the users who may send to one of the reporter's addresses.
	listed   bool
	reporter []address.Address
}

func (h *Hub) readersOf(v *envelope.View) readers {
	if caller, private := v.Meta(CallerKey); private {
		return readers{private: true, caller: caller[:max(bytes.LastIndex(caller, []byte("::")), 0)]}
	}
	if !h.o.ListsAgents {
		return readers{}
	}
	return readers{hub: h, listed: true, reporter: addressesOf(string(v.Source))}
}

// addressesOf returns the address of a reporter, and that of its pool if it is a pool's worker.
func addressesOf(reporter string) []address.Address {
	own, err := address.Parse(reporter)
	if err != nil {
		return nil
	}
	if own.Prefix() == address.PrefixTask {
		if pool, err := address.TaskBroadcast(own.Workspace(), own.Implementation()); err == nil {
			return []address.Address{pool, own}
		}
	}
	return []address.Address{own}
}

// all reports whether every listener may read the update.
func (r readers) all() bool { return !r.private && !r.listed }

func (r readers) include(l *Listener) bool {
	switch {
	case l.User == nil || r.all():
		return true
	case r.private:
		return l.isWindowOf(r.caller)
	}
	return slices.ContainsFunc(r.reporter, func(a address.Address) bool {
		return acl.DecideWith(l.User, a, r.hub.o.Workspaces.Members(), r.hub.o.Rules).Allowed
	})
}
