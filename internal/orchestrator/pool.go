package orchestrator

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The launch of a pool's worker has the pool's address as Target and Launch, so
// the store allows one active launch for each pool.

func isPool(target string) bool {
	a, err := address.Parse(target)
	return err == nil && a.Prefix() == address.PrefixTaskBroadcast
}

// poolWorker is the address of the non-unique task that a pool's launch starts.
// Its id is that of the launch. It is empty if the address would be too long.
func poolWorker(launch *store.Task) string {
	a, err := address.Task(launch.Workspace, launch.Implementation, launch.ID)
	if err != nil {
		return ""
	}
	return a.String()
}
