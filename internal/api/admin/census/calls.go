package census

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Recent is how long a failed call, task or launch counts.
const Recent = 15 * time.Minute

// Calls counts the open calls by their state, and those that have failed recently.
type Calls struct {
	Running, Queued, Waiting, Failed int64
	// Held calls also count by their state.
	Held int64
	// OldestMS is since when the oldest has waited for a worker; 0 if none does.
	OldestMS int64
}

func (c Calls) plus(n store.CallCount) Calls {
	switch n.State {
	case store.TaskRunning:
		c.Running += n.Calls
	case store.TaskQueued, store.TaskAssigned, store.TaskStarting:
		c.Queued += n.Calls
	case store.CountedHeld:
		c.Held += n.Calls
	case store.TaskFailed:
		c.Failed += n.Calls
	default:
		c.Waiting += n.Calls
	}
	if n.OldestMS > 0 && (c.OldestMS == 0 || n.OldestMS < c.OldestMS) {
		c.OldestMS = n.OldestMS
	}
	return c
}

// Calls returns the calls of each implementation.
func (c *Census) Calls(ctx context.Context) (map[store.Pool]Calls, error) {
	counts, _, err := c.calls.get(ctx)
	return byPool(counts), err
}

func byPool(counts []store.CallCount) map[store.Pool]Calls {
	sums := map[store.Pool]Calls{}
	for _, n := range counts {
		sums[n.Pool] = sums[n.Pool].plus(n)
	}
	return sums
}

// allCalls returns nil if the count fails.
func (c *Census) allCalls(ctx context.Context) *Calls {
	counts, _, err := c.calls.get(ctx)
	if err != nil {
		return nil
	}
	var all Calls
	for _, n := range counts {
		all = all.plus(n)
	}
	return &all
}
