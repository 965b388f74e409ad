package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A task that a launched process creates for itself is in no queue, so it would launch nothing after that process has
// exited. If it has [store.Spec.Outlives], it then becomes an ordinary task of its creator's identity or pool.

// exitPoll is how often the gateway checks whether the absent process of such a task has exited. Only a launcher
// reports an exit; any other launch just ends.
const exitPoll = 5 * time.Second

// AwaitedProcess returns the process whose exit moves an own task to a queue, or nil.
func AwaitedProcess(t *store.Task) *store.Process {
	if t.Mode != store.TaskSelf {
		return nil
	}
	return t.Spec.Outlives
}

// leaveProcess moves an own task to the queue of its creator's identity. The address of a pool's worker ends with
// its process, so its task goes to the pool.
func (c *Change) leaveProcess() error {
	t := &c.Task
	creator, err := address.Parse(t.Creator)
	if err != nil {
		return ErrUnchanged // unreachable: a launched process has an address
	}
	t.Mode, t.Target, t.Implementation = store.TaskTargeted, t.Creator, creator.Implementation()
	if creator.Prefix() == address.PrefixTask {
		t.Mode, t.Target = store.TaskPool, ""
	}
	return nil
}

// expireExitPoll handles the deadline of an own task that its absent process has not begun.
func (c *Change) expireExitPoll(exited bool) error {
	if !exited {
		c.Task.DueAt = c.now.Add(exitPoll)
		return nil
	}
	if err := c.leaveProcess(); err != nil {
		return err
	}
	return c.move(Requeue, "its worker exited")
}
