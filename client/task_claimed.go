package client

import (
	"context"
	"slices"
)

const maxLoggedTasks = 10

// awaitClaimed waits until no task that the program has claimed itself is running, or until ctx ends. The launch of
// this process does not count; its id is empty unless the process has a task token.
func (c *Client) awaitClaimed(ctx context.Context, launch string) {
	logged := false
	isIdle := func() bool {
		// A claim is recorded before it stops counting as in flight, so the order matters.
		claiming := c.tasks.claiming.Load()
		running := c.tasks.claimed(launch, isRunning)
		if len(running) > 0 && !logged {
			logged = true
			c.opts.failureLog().Warn("closing waits for the tasks that the program has claimed; Options.CloseTimeout limits the wait",
				"count", len(running), "tasks", running[:min(len(running), maxLoggedTasks)], "close_timeout", c.opts.CloseTimeout)
		}
		return claiming == 0 && len(running) == 0
	}
	for ctx.Err() == nil {
		c.findResumed(ctx, launch)
		if isIdle() {
			return
		}
		awaitCondition(ctx, isIdle)
	}
}

func isRunning(status TaskStatus) bool { return status == TaskRunning }

// findResumed reads the claimed tasks that were paused, because a resume has no notice.
func (c *Client) findResumed(ctx context.Context, launch string) {
	l, err := c.connected()
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, lastPollTimeout)
	defer cancel()
	for ids := range slices.Chunk(c.tasks.claimed(launch, TaskStatus.waits), reconcilePage) {
		if !l.reconcile(ctx, ids) {
			return
		}
	}
}

// claimed returns the tasks with a selected status that the program has claimed, except the launch of this process.
func (tr *taskTracker) claimed(launch string, selected func(TaskStatus) bool) (ids []string) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	for id, t := range tr.assigned {
		if t.claimed && selected(t.status) && !t.launch && id != launch {
			ids = append(ids, id)
		}
	}
	return ids
}
