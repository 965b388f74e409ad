package control

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// Runnable reduces the count of a queue to the work that its controls would let a further worker begin. It reads
// at most most tasks.
func (c *Controls) Runnable(ctx context.Context, q store.CallQueue, queued store.TaskCount, most int) (store.TaskCount, error) {
	forCalls, err := c.Room(ctx, q, true)
	if err != nil {
		return queued, err
	}
	forTasks, err := c.Room(ctx, q, false)
	if err != nil {
		return queued, err
	}
	queued.Calls, queued.Tasks = min(queued.Calls, int64(forCalls.Free())), min(queued.Tasks, int64(forTasks.Free()))
	if queued.Tasks == 0 || len(forTasks.controls) == 0 {
		return queued, nil
	}
	byCustomer, err := c.o.Store.CountQueuedByCustomer(ctx, q, forTasks.FullCallers(), most)
	var allowed int64
	for customer, tasks := range byCustomer {
		allowed += forTasks.shareOf(customer, tasks)
	}
	queued.Tasks = min(queued.Tasks, allowed)
	return queued, err
}

// shareOf returns how many of a customer's queued tasks the limits for each caller admit.
func (r *Room) shareOf(customer string, queued int64) int64 {
	for _, control := range r.controls {
		if control.PerCaller == 0 {
			continue
		}
		left := int64(control.PerCaller)
		for _, call := range r.running {
			if control.Counts(call) && call.RootCaller == customer {
				left--
			}
		}
		queued = min(queued, max(left, 0))
	}
	return queued
}

// HoldsAll reports whether the controls of a queue cover its tasks, and let none of its work begin. It is false if
// the store fails.
func (c *Controls) HoldsAll(ctx context.Context, q store.CallQueue) bool {
	if len(c.of(q, false)) == 0 {
		return false
	}
	queued, err := c.o.Store.CountQueued(ctx, q, maxSearchedCalls)
	if err == nil {
		queued, err = c.Runnable(ctx, q, queued, 1)
	}
	return err == nil && queued == store.TaskCount{}
}
