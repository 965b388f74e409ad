package address

import "strings"

// The router classifies addresses on the message path by their text, without parsing them.
const (
	// EventPrefix begins every event address.
	EventPrefix = "event::"
	// AllEvents stands for the event addresses of all workspaces.
	AllEvents = EventPrefix + "*"
	// PoolPrefix begins the address of every worker pool.
	PoolPrefix = "tb::"
)

// IsEvent reports whether text has the prefix of an event address.
func IsEvent(text string) bool { return strings.HasPrefix(text, EventPrefix) }

// IsPool reports whether text has the prefix of a worker pool.
func IsPool(text string) bool { return strings.HasPrefix(text, PoolPrefix) }
