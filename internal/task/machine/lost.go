package machine

import "github.com/aether-gateway/gateway/internal/store"

// reasonNotRunning is the reason of the FAIL with which every SDK answers a RunningTasks that lists a turn
// which it does not have.
const reasonNotRunning = "its worker no longer runs it"

// LostCommits reports that the database has lost writes of a call.
type LostCommits struct {
	// Turn is the latest turn whose worker relies on those writes, or 0. A resumable call leaves that turn
	// as after a lost worker, and never uses its number again.
	Turn int64
	// Reset reports that the change is stored with a reset, which repeats output of the size Repeated.
	Reset    bool
	Repeated int64
}

func (in LostCommits) apply(c *Change) error {
	t := &c.Task
	endsTurn := in.Turn != 0 && in.Turn >= t.Turn && !t.State.Over()
	if !endsTurn && !in.Reset {
		return ErrUnchanged
	}
	if in.Reset {
		t.RepeatStatus() // readers take the call's state from its last event
		if t.Phase() == store.PhaseAsking {
			c.extra |= WakeDependents // the question has a new id
		}
	}
	if err := c.Repeat(in.Repeated); err != nil || !endsTurn {
		return err
	}
	const why = "the database has lost its latest writes"
	t.Turn = in.Turn
	switch {
	case t.State == store.TaskRunning:
		return c.loseWorker(why)
	case t.State == store.TaskAssigned && t.Launch == "":
		return c.move(Requeue, why)
	}
	return nil
}
