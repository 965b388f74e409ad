package client

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// waitWindow is the number of tasks that one [Client.WaitTasks] reads at a time.
const waitWindow = 16

// waitPolls spaces the reads of a task whose end brings no notice, such as a task of another replica.
var waitPolls = delay.Exponential{First: 100 * time.Millisecond, Max: 5 * time.Second}

// WaitTasks waits until all the tasks have ended, also across reconnects. It returns them in the order of ids, with
// their results. A task that has failed or was cancelled is no error, so check each Status. CodeNotFound: one of the
// tasks does not exist or belongs to another principal. The end of ctx cancels no task.
func (c *Client) WaitTasks(ctx context.Context, ids ...string) ([]*TaskInfo, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var (
		tasks   = make([]*TaskInfo, len(ids))
		taken   atomic.Int64
		waiters sync.WaitGroup
		first   sync.Once
		failure error
	)
	for range min(len(ids), waitWindow) {
		waiters.Go(func() {
			for i := int(taken.Add(1)) - 1; i < len(ids); i = int(taken.Add(1)) - 1 {
				task, err := c.waitTask(ctx, ids[i])
				if err != nil {
					first.Do(func() { failure = err })
					cancel()
					return
				}
				tasks[i] = task
			}
		})
	}
	waiters.Wait()
	if failure != nil {
		return nil, failure
	}
	return tasks, nil
}

// waitTask reads a task until it has ended. Notices can be late, repeated or lost, so they only cause the next read.
func (c *Client) waitTask(ctx context.Context, id string) (*TaskInfo, error) {
	noticed := c.taskWaits.add(id)
	defer c.taskWaits.remove(id, noticed)
	for polls := 0; ; polls++ {
		reconnected := c.calls.nextSession()
		task, err := c.Task(ctx, id)
		if err != nil || task.Status.Over() {
			return task, err
		}
		select {
		case <-noticed:
		case <-reconnected:
		case <-time.After(waitPolls.Delay(polls)):
		case <-c.done: // the next read returns the error
		case <-ctx.Done():
			return nil, gaveUp("the task has not ended", ctx.Err())
		}
	}
}

// taskWaits wakes the goroutines that wait for tasks. It is safe for concurrent use. Its lock is a leaf.
type taskWaits struct {
	mu sync.Mutex
	by map[string][]chan struct{}
}

func (w *taskWaits) add(id string) chan struct{} {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.by == nil {
		w.by = map[string][]chan struct{}{}
	}
	noticed := make(chan struct{}, 1)
	w.by[id] = append(w.by[id], noticed)
	return noticed
}

func (w *taskWaits) remove(id string, noticed chan struct{}) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.by[id] = slices.DeleteFunc(w.by[id], func(other chan struct{}) bool { return other == noticed })
	if len(w.by[id]) == 0 {
		delete(w.by, id)
	}
}

// heard takes the gateway's notice about a task. It does not block.
func (w *taskWaits) heard(id string, status TaskStatus) {
	if !status.Over() {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, noticed := range w.by[id] {
		select {
		case noticed <- struct{}{}:
		default:
		}
	}
}
