package machine

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// QueueAddress returns the address to which a task went: its pool or its target. It is empty for a task
// that has neither.
func QueueAddress(t *store.Task) string {
	if t.Mode != store.TaskPool {
		return t.Target
	}
	pool, err := address.TaskBroadcast(t.Workspace, t.Implementation)
	if err != nil {
		return ""
	}
	return pool.String()
}
