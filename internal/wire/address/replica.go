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
