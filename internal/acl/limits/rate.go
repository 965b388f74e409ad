package limits

import "time"

// Rate is a limit per second; 0 is no limit. The burst is twice the rate.
type Rate struct {
	Messages, Bytes int64
}

func (r Rate) none() bool { return r.Messages <= 0 && r.Bytes <= 0 }

// of returns the rate in one unit.
func (r Rate) of(u Unit) float64 {
	if u == Messages {
		return float64(max(r.Messages, 0))
	}
	return float64(max(r.Bytes, 0))
}

// burstSeconds is the capacity of a bucket, in seconds of its rate.
const burstSeconds = 2

// Scope is the kind of entity that a limit applies to.
type Scope uint8

// The scopes, in the order in which they are checked. A sender that exceeds its own limit thus
// takes no tokens from a limit that it shares.
const (
	// Identity is one identity string, on any gateway.
	Identity Scope = iota
	// Source is all sessions of one credential or one user.
	Source
	// Workspace is all senders in a workspace.
	Workspace

	scopes
)

var scopeNames = [scopes]string{"identity", "credential", "workspace"}

// String returns the scope's name in errors and metrics.
func (s Scope) String() string { return scopeNames[s] }

// Unit is the quantity that a rate counts.
type Unit uint8

// The units.
const (
	Messages Unit = iota
	Bytes

	units
)

// String returns the unit's name in errors.
func (u Unit) String() string {
	if u == Messages {
		return "messages"
	}
	return "bytes"
}

// Verdict is the decision on a send. The zero value allows it.
type Verdict struct {
	Throttled bool
	// Scope and Unit identify the exceeded limit, and Limit is its rate per second.
	Scope Scope
	Unit  Unit
	Limit float64
	// RetryAfter estimates when a retry will pass.
	RetryAfter time.Duration
}
