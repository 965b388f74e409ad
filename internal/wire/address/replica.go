package address

import "strings"

// ReplicaMark starts the id of an agent's replica, which is a non-unique task that an agent's
// credential has admitted. A UUID follows it. Only the gateway assigns such ids.
const ReplicaMark = "agent-"

const uuidBytes = 36

// IsReplicaID reports whether the id of a non-unique task is that of an agent's replica.
func IsReplicaID(id string) bool {
	return len(id) == len(ReplicaMark)+uuidBytes && strings.HasPrefix(id, ReplicaMark)
}

// WithoutTaskID returns "ta::{workspace}::{implementation}" for the identity of a non-unique task,
// which is what the members of a pool have in common. It returns any other identity unchanged.
func WithoutTaskID[T string | []byte](identity T) T {
	const prefix = "ta" + separator
	if len(identity) < len(prefix) || string(identity[:len(prefix)]) != prefix {
		return identity
	}
	for end := len(identity) - len(separator); end > len(prefix); end-- {
		if string(identity[end:end+len(separator)]) == separator {
			return identity[:end]
		}
	}
	return identity
}
