package fairqueue

import "bytes"

// Class is the kind of a principal. It is a metric label with few values.
type Class uint8

// The classes.
const (
	System Class = iota
	User
	Agent

	Classes
)

var classNames = [Classes]string{System: "system", User: "user", Agent: "agent"}

// String returns the label of the class.
func (c Class) String() string {
	if c < Classes {
		return classNames[c]
	}
	return ""
}

var (
	agents  = [][]byte{[]byte("agent."), []byte("agent:"), []byte("ag::"), []byte("ta::"), []byte("tu::")}
	systems = [][]byte{[]byte("sv::"), []byte("br::"), []byte("event::"), []byte("metric::")}
)

// ClassOf returns the class of a principal. Tasks count as agents. Services, bridges and an empty
// principal count as the system.
func ClassOf(principal []byte) Class {
	if len(principal) == 0 {
		return System
	}
	for _, prefix := range agents {
		if bytes.HasPrefix(principal, prefix) {
			return Agent
		}
	}
	for _, prefix := range systems {
		if bytes.HasPrefix(principal, prefix) {
			return System
		}
	}
	return User
}

// Scope selects the senders that a queue accepts. The zero value accepts all.
type Scope struct {
	// Principal, if not nil, is the only sender. An empty one is the system.
	Principal []byte
	// AndSystem also accepts the system.
	AndSystem bool
}

func (s Scope) takes(principal []byte) bool {
	return s.Principal == nil || bytes.Equal(s.Principal, principal) || s.AndSystem && len(principal) == 0
}
