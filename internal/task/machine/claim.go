package machine

import (
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// claim handles CLAIM. A worker takes a task that is queued for it or its pool, or begins one that
// it was assigned. An orchestrator confirms a launch.
func (c *Change) claim(a Actor) error {
	t := &c.Task
	if c.m.Roles(a, t) == 0 && !Claimable(a, t) {
		return NoTask()
	}
	switch {
	case Launching(t) && a.is(t.Holder):
		return c.confirmLaunch()
	case t.State == store.TaskQueued && Claimable(a, t):
		if err := c.endDelay(); err != nil {
			return err
		}
		if err := c.assignReplay(AssignWorker{}); err != nil {
			return err
		}
		if err := c.move(Assign, ""); err != nil {
			return err
		}
		t.Launch = ""
	case t.State == store.TaskAssigned && a.is(t.AssignedTo):
		if t.Launch != "" {
			return invalidTransition(Run, t.State) // a launched worker begins by connecting
		}
	case t.State == store.TaskRunning && !t.IsCall() && t.AssignedTo == a.Identity && a.Instance != "" && (t.Launch != "" || t.HolderInstance != a.Instance):
		// The task launched the actor, or the actor inherited it.
		c.giveTo(a.Holder)
		return nil
	case t.State == store.TaskAssigned || t.State == store.TaskRunning || t.State == store.TaskStarting:
		return wireerr.New(wireerr.InvalidArgument, "the task is already claimed")
	}
	if err := c.move(Run, ""); err != nil {
		return err
	}
	t.Wait = nil
	c.giveTo(a.Holder)
	return nil
}

// Claimable reports whether an actor may take a queued task: it is the target, a worker of the
// pool, or the creator of a self-assigned task.
func Claimable(a Actor, t *store.Task) bool {
	if !acl.CoversWorkspace(a.Principal, t.Workspace) {
		return false
	}
	switch t.Mode {
	case store.TaskPool:
		switch a.Principal.Kind {
		case acl.Agent, acl.UniqueTask, acl.Task, acl.Service:
			return a.Implementation != "" && a.Implementation == t.Implementation
		}
	case store.TaskTargeted:
		return t.Target == a.Identity
	case store.TaskSelf:
		return a.is(t.Creator)
	}
	return false
}

// Progress is a progress report of a worker. It begins an assigned task, as a claim would.
type Progress struct {
	Identity string
	// Attempt is the one that the report names, or 0.
	Attempt int32
}

func (in Progress) apply(c *Change) error {
	if t := &c.Task; t.AssignedTo != in.Identity || t.State != store.TaskAssigned || t.Launch != "" || !InAttempt(t, in.Attempt) {
		return ErrUnchanged
	}
	return c.move(Run, "")
}

// InAttempt reports whether a report that names an attempt, or 0, counts for a task. A running task also takes a later
// attempt, because a restore of the database may have undone that attempt's start.
func InAttempt(t *store.Task, attempt int32) bool {
	return attempt == 0 || attempt == t.Attempt || attempt > t.Attempt && t.State == store.TaskRunning
}
