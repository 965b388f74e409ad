package topology

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// MaxTriggers bounds the triggers, because each has its own reader of the log.
const MaxTriggers = 256

// WhenBusy is what happens to an event while an earlier call of its key is open.
type WhenBusy string

// The values of WhenBusy.
const (
	BusyQueue     WhenBusy = "queue"
	BusyExclusive WhenBusy = "exclusive"
	BusyInterrupt WhenBusy = "interrupt"
	// BusyJoin is BusyExclusive, but the open call may read the events behind it.
	BusyJoin WhenBusy = "join"
)

// Trigger is a route from an event address that makes a call to its target of each event.
type Trigger struct {
	Route
	// Key selects the conversation of a call.
	Key      EventKey
	WhenBusy WhenBusy
	// Since is how far back its first start reads.
	Since time.Duration
}

// Sender returns the service under whose permissions the route reads and sends.
func (r *Route) Sender() acl.Principal {
	return acl.Principal{Kind: acl.Service, Address: r.Principal, Workspaces: r.Covers()}
}

// Callable reports whether an address can be the target of a trigger.
func Callable(a address.Address) bool {
	p := a.Prefix()
	return p == address.PrefixAgent || p == address.PrefixUniqueTask || p == address.PrefixTaskBroadcast
}

// CheckTriggers returns the faults of a list of triggers: too many, or a repeated name.
func CheckTriggers(triggers []Trigger) (faults []Fault) {
	if len(triggers) > MaxTriggers {
		faults = append(faults, faultf("", OutOfRange, "%d triggers are too many; expected at most %d", len(triggers), MaxTriggers))
	}
	seen := map[string]int{}
	for i := range triggers {
		name := triggers[i].Name
		if first, twice := seen[name]; twice {
			faults = append(faults, faultf(at(i)+".name", Twice, "%q is already the name of triggers%s; expected a unique name", name, at(first)))
		} else {
			seen[name] = i
		}
	}
	return faults
}
