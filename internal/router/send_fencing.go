package router

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// fenceCheckPeriod is how long after the gateway has fenced itself the writers check each send's
// lease. All sessions of that time have been dropped by then.
const fenceCheckPeriod = 30 * time.Second

// fencing remembers when the gateway has fenced itself. The zero value is ready.
type fencing struct {
	mu    sync.Mutex
	fence *presence.Fence
	until time.Time
}

// fencedSends returns a test for the sends whose lease is lost, or nil if there can be none. The
// writer calls it before each entry, because a process that was suspended may write before it
// learns that its leases are lost (delivery rule L2). Normally it costs one clock read per entry.
func (r *Router) fencedSends() func(*pending) bool {
	if r.presence == nil {
		return nil
	}
	fence := r.presence.Fence()
	if fence == nil {
		return nil
	}
	now := time.Now()
	r.fencing.mu.Lock()
	defer r.fencing.mu.Unlock()
	if r.fencing.fence != fence && r.fencing.fence != nil || fence.Fenced() {
		r.fencing.until = now.Add(fenceCheckPeriod)
	}
	r.fencing.fence = fence
	if now.After(r.fencing.until) {
		return nil
	}
	return func(item *pending) bool { return item.sender != nil && item.sender.lease.Lost() }
}
