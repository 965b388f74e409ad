package acl

import "github.com/aether-gateway/gateway/internal/wire/address"

// anyWorker stands for the id that the gateway gives a worker of a pool. A rule can name workers only by a wildcard.
const anyWorker = "worker"

// ReceiverAt returns the principal that handles a message to an address. It reports false if the address does not
// determine that principal's permissions: for a broadcast, and for a kind whose workspaces or roles are its credential's.
func ReceiverAt(a address.Address) (_ Principal, known bool) {
	p := Principal{Address: a, Workspace: a.Workspace()}
	switch a.Prefix() {
	case address.PrefixAgent:
		p.Kind = Agent
	case address.PrefixUniqueTask:
		p.Kind = UniqueTask
	case address.PrefixTask:
		p.Kind = Task
	case address.PrefixTaskBroadcast:
		worker, err := address.Task(a.Workspace(), a.Implementation(), anyWorker)
		p.Kind, p.Address = Task, worker
		return p, err == nil
	default:
		return Principal{}, false
	}
	return p, true
}
