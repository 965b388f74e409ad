package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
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
	// RenamedFrom is its first name, or empty.
	RenamedFrom string
	// Sources limits it to the senders whose address begins with the whole segments of one of them. Nil allows all.
	Sources []string
	// Key selects the conversation of a call.
	Key      EventKeys
	WhenBusy WhenBusy
	// DefaultBusy reports that the configuration gives a key, but no when_busy. It is not stored.
	DefaultBusy bool
	// Since is how far back its first start reads.
	Since time.Duration
}

// ID returns the stored identity, which names the lease, position, idempotency keys, default principal and dead letters.
func (t *Trigger) ID() string { return cmp.Or(t.RenamedFrom, t.Name) }

// HookSource begins the sender of a hook's events. The hook's name follows, which is also the subject of an event without a type.
const HookSource = "br::hook::"

// Accepts reports whether Sources allows a sender.
func (t *Trigger) Accepts(source []byte) bool {
	return len(t.Sources) == 0 || slices.ContainsFunc(t.Sources, func(prefix string) bool { return strings.HasPrefix(string(source)+"::", prefix+"::") })
}

// Mismatch returns the first of the options "from", "filter" and "source" that excludes an event, or "".
func (t *Trigger) Mismatch(topic, source, subject []byte) string {
	switch {
	case !t.From.TakesBytes(topic):
		return "from"
	case t.Filter != nil && !t.Filter.MatchBytes(subject):
		return "filter"
	case !t.Accepts(source):
		return "source"
	}
	return ""
}

// WhyNot explains [Trigger.Mismatch] to an operator. It returns "" for an event that matches.
func (t *Trigger) WhyNot(topic, source, subject []byte) string {
	switch t.Mismatch(topic, source, subject) {
	case "from":
		return fmt.Sprintf("the event was sent to %s, but the trigger reads %s", topic, t.From)
	case "source":
		return fmt.Sprintf("the sender of %q, %s, does not match the source %s", subject, source, strings.Join(t.Sources, " or "))
	case "filter":
		return fmt.Sprintf("the subject %q does not match the filter %q", subject, t.Filter)
	}
	return ""
}

// SharesKeys reports whether an idempotency key names the same call for both triggers.
func (t *Trigger) SharesKeys(other *Trigger) bool {
	return t.Principal == other.Principal && t.To.Workspace() == other.To.Workspace()
}

// LeavesStateOf reports whether a key's calls have another state and queue than under an earlier definition.
func (t *Trigger) LeavesStateOf(earlier *Trigger) bool {
	return len(earlier.Key) > 0 && (t.Principal != earlier.Principal || t.To != earlier.To)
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

// CheckTriggers returns the faults of a list of triggers: too many, or a repeated name or stored identity.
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
	for i := range triggers {
		former := triggers[i].RenamedFrom
		if other, taken := seen[former]; taken && other != i && former != "" {
			faults = append(faults, faultf(at(i)+".renamed_from", Twice, "%q belongs to triggers%s; expected a name that no other trigger has or had", former, at(other)))
		}
		seen[former] = i
	}
	return faults
}
