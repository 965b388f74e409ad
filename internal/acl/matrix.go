package acl

import "github.com/aether-gateway/gateway/internal/wire/address"

// prefixSet has the bit 1<<p for each prefix p in it.
type prefixSet uint16

func prefixes(list ...address.Prefix) (s prefixSet) {
	for _, p := range list {
		s |= 1 << p
	}
	return s
}

func (s prefixSet) has(p address.Prefix) bool { return s&(1<<p) != 0 }

var (
	tasks  = prefixes(address.PrefixUniqueTask, address.PrefixTask, address.PrefixTaskBroadcast)
	agents = prefixes(address.PrefixAgent, address.PrefixAllAgents)
	users  = prefixes(address.PrefixUser, address.PrefixUserWorkspace, address.PrefixAllUsers)
	sinks  = prefixes(address.PrefixEvent, address.PrefixMetric)
)

// matrix lists the address prefixes to which each kind may send. A missing kind may not send.
//
// Only bridges may send to pg: the gateway publishes progress on behalf of its reporters.
// Orchestrators have no address, so no row reaches them.
var matrix = [kindEnd]prefixSet{
	Agent:          agents | tasks | users | sinks,
	UniqueTask:     agents | tasks | users | sinks,
	Task:           agents | tasks | users | sinks,
	User:           agents | tasks | users,
	WorkflowEngine: agents | tasks | users | sinks,
	MetricsBridge:  0,
	Orchestrator:   agents | tasks,
	Service:        agents | tasks,
	Bridge:         prefixes(address.Prefixes()...),
}

// inMatrix reports whether a kind may send to a prefix. It is false for unknown values.
func inMatrix(k Kind, p address.Prefix) bool {
	return k < kindEnd && matrix[k].has(p)
}
