package address

// Prefix is the kind of an address, named before the first "::". Only the zero Address has the
// zero Prefix.
type Prefix uint8

// The thirteen prefixes, with the forms of their addresses.
const (
	PrefixAgent         Prefix = iota + 1 // ag::{workspace}::{impl}::{spec}
	PrefixUniqueTask                      // tu::{workspace}::{impl}::{unique_spec}
	PrefixTask                            // ta::{workspace}::{impl}::{task_id}
	PrefixTaskBroadcast                   // tb::{workspace}::{impl}
	PrefixUser                            // us::{user_id}::{window_id}
	PrefixUserWorkspace                   // uw::{user_id}::{workspace}
	PrefixAllAgents                       // ga::{workspace}
	PrefixAllUsers                        // gu::{workspace}
	PrefixProgress                        // pg::{workspace}
	PrefixEvent                           // event::{workspace}
	PrefixMetric                          // metric::*, metric::{workspace}, metric::receiver0
	PrefixService                         // sv::{impl}::{spec}
	PrefixBridge                          // br::{impl}::{spec}

	prefixEnd
)

// noWorkspace marks a prefix whose addresses name no workspace.
const noWorkspace = -1

// shape describes the addresses of a prefix.
type shape struct {
	name      string
	segments  int // after the prefix
	workspace int // index of the workspace segment, or noWorkspace
	mode      Mode
	format    string
}

var shapes = [prefixEnd]shape{
	0:                   {workspace: noWorkspace},
	PrefixAgent:         {"ag", 3, 0, Exclusive, "ag::{workspace}::{implementation}::{specifier}"},
	PrefixUniqueTask:    {"tu", 3, 0, Exclusive, "tu::{workspace}::{implementation}::{specifier}"},
	PrefixTask:          {"ta", 3, 0, Exclusive, "ta::{workspace}::{implementation}::{task_id}"},
	PrefixTaskBroadcast: {"tb", 2, 0, Workers, "tb::{workspace}::{implementation}"},
	PrefixUser:          {"us", 2, noWorkspace, Exclusive, "us::{user}::{window}"},
	PrefixUserWorkspace: {"uw", 2, 1, Shared, "uw::{user}::{workspace}"},
	PrefixAllAgents:     {"ga", 1, 0, Shared, "ga::{workspace}"},
	PrefixAllUsers:      {"gu", 1, 0, Shared, "gu::{workspace}"},
	PrefixProgress:      {"pg", 1, 0, Shared, "pg::{workspace}"},
	PrefixEvent:         {"event", 1, 0, Exclusive, "event::{workspace}"},
	PrefixMetric:        {"metric", 1, 0, Shared, "metric::{workspace}"},
	PrefixService:       {"sv", 2, noWorkspace, Exclusive, "sv::{implementation}::{specifier}"},
	PrefixBridge:        {"br", 2, noWorkspace, Exclusive, "br::{implementation}::{specifier}"},
}

// Prefixes lists all prefixes in order of declaration. The caller owns the slice.
func Prefixes() []Prefix {
	all := make([]Prefix, 0, prefixEnd-1)
	for p := PrefixAgent; p < prefixEnd; p++ {
		all = append(all, p)
	}
	return all
}

// String returns the prefix's text, such as "ag", or "" for an invalid value.
func (p Prefix) String() string { return p.shape().name }

// Mode returns the delivery mode of the prefix's addresses.
func (p Prefix) Mode() Mode { return p.shape().mode }

// Format returns the form of the prefix's addresses, such as "ga::{workspace}".
func (p Prefix) Format() string { return p.shape().format }

func (p Prefix) shape() *shape {
	if p >= prefixEnd {
		p = 0
	}
	return &shapes[p]
}

// parsePrefix returns the prefix with exactly this text, or 0.
func parsePrefix(s string) Prefix {
	switch s {
	case "ag":
		return PrefixAgent
	case "tu":
		return PrefixUniqueTask
	case "ta":
		return PrefixTask
	case "tb":
		return PrefixTaskBroadcast
	case "us":
		return PrefixUser
	case "uw":
		return PrefixUserWorkspace
	case "ga":
		return PrefixAllAgents
	case "gu":
		return PrefixAllUsers
	case "pg":
		return PrefixProgress
	case "event":
		return PrefixEvent
	case "metric":
		return PrefixMetric
	case "sv":
		return PrefixService
	case "br":
		return PrefixBridge
	}
	return 0
}

// Mode is the way in which an address's messages reach its subscribers. Only the zero Address
// has the zero Mode.
type Mode uint8

const (
	// Exclusive addresses have one subscriber with a stored position. Delivery is at least
	// once, also after the subscriber was offline (ag, tu, ta, us, sv, br, event).
	Exclusive Mode = iota + 1
	// Shared addresses reach all current subscribers, without stored positions or a backlog
	// (ga, gu, uw, pg, metric).
	Shared
	// Workers addresses have competing consumers, and each message goes to one of them (tb).
	Workers
)

// String names the mode for logs and tests.
func (m Mode) String() string {
	switch m {
	case Exclusive:
		return "exclusive"
	case Shared:
		return "shared"
	case Workers:
		return "workers"
	}
	return "none"
}
