package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Holder is a session to which tasks can be assigned.
type Holder struct {
	Identity, Session string
	// Gateway is the instance id of the session's gateway.
	Gateway string
	// Instance identifies the client process across its sessions. It is empty unless the client
	// negotiated the tasks extension.
	Instance string
}

// setHolder records the session that has the task.
func (c *Change) setHolder(h Holder) {
	c.Task.Holder, c.Task.HolderSession, c.Task.HolderGateway = h.Identity, h.Session, h.Gateway
}

// adopt makes a worker's session the holder, and ends the wait for an absent one.
func (c *Change) adopt(h Holder) {
	if left := c.Task.HolderGateway; left != "" && left != h.Gateway {
		c.leaveSilent(true) // that gateway has not recorded the end of the session, so it has probably failed
	}
	c.setHolder(h)
	c.Task.AssignedTo, c.Task.DisconnectedAt, c.Task.DueAt = h.Identity, time.Time{}, wakeAt(&c.Task, c.now)
}

// giveTo is adopt for the process that will work on the attempt.
func (c *Change) giveTo(h Holder) {
	c.adopt(h)
	c.Task.HolderInstance = h.Instance
}

// AssignedTo reports whether an open task has an identity as its worker.
func AssignedTo(t *store.Task, identity string) bool {
	return t.AssignedTo == identity && !t.State.Over() && t.State != store.TaskQueued
}

// ready reports whether a task is queued and its backoff has ended.
func ready(t *store.Task) bool { return t.State == store.TaskQueued && t.DueAt.IsZero() }

// AssignWorker gives a queued task to a worker.
type AssignWorker struct {
	To Holder
	// CallAttempts is the worker's default for a call whose caller has set no retry policy.
	CallAttempts int32
	// WhenBusy is the worker's default. A call that was queued without it is blocked instead of assigned.
	WhenBusy store.Gate
	// Exclusive makes the call exclusive, whatever its caller has asked for.
	Exclusive bool
	// Resumable reports that the worker's handler of calls is resumable, and Journal that it has the ordered journal.
	Resumable, Journal bool
	// KeepsState is the worker's ServeCalls.keep_state.
	KeepsState bool
	Versions   Versions
}

func (in AssignWorker) apply(c *Change) error {
	t := &c.Task
	if !ready(t) || t.Mode == store.TaskStart || c.m.AwaitsMembership(t) {
		return invalidTransition(Assign, t.State)
	}
	t.Exclusive = t.Exclusive || in.Exclusive && t.InConversation()
	if gate := lateGate(t, in.WhenBusy); gate != "" {
		t.Gate = gate
		return nil
	}
	if err := c.assignReplay(in); err != nil {
		return err
	}
	if t.IsCall() && in.CallAttempts > t.MaxAttempts && t.Spec.Retry == nil {
		t.MaxAttempts = in.CallAttempts
	}
	err := c.move(Assign, "")
	t.Launch = ""
	c.giveTo(in.To)
	return err
}

// AssignCreator returns a requeued self-assigned task to its creator. The task has no holder until
// a session of the creator adopts it.
type AssignCreator struct {
	// Exited reports that the [AwaitedProcess] has exited. The task then goes to a queue instead.
	Exited bool
}

func (in AssignCreator) apply(c *Change) error {
	t := &c.Task
	if t.Mode != store.TaskSelf || !ready(t) {
		return ErrUnchanged
	}
	if in.Exited && AwaitedProcess(t) != nil {
		return c.leaveProcess()
	}
	t.AssignedTo = t.Creator
	return c.move(Assign, t.Reason)
}

// Undelivered reports that a session could not take its assignment. It uses up no attempt.
type Undelivered struct {
	Session string
	// Closing reports that the session has announced its drain.
	Closing bool
}

func (in Undelivered) apply(c *Change) error {
	switch t := &c.Task; {
	case t.HolderSession != in.Session || t.State != store.TaskAssigned:
		return ErrUnchanged
	case t.Launch != "":
		return c.move(Requeue, "its orchestrator disconnected")
	case in.Closing:
		return c.move(Requeue, "its worker is closing")
	}
	return c.move(Requeue, "its worker could not be reached")
}

// Reconnected offers a task to a new session of the identity that has it.
type Reconnected struct{ Holder }

func (in Reconnected) apply(c *Change) error {
	t := &c.Task
	switch {
	case WithOrchestrator(t) && t.Holder == in.Identity && t.HolderSession != in.Session:
		if IsHosted(t) { // the assignment may be lost, and a new launch is faster than the start deadline
			return c.move(Cancel, "its host has reconnected")
		}
		c.setHolder(in.Holder) // the start deadline stays
		return nil
	case !AssignedTo(t, in.Identity):
		return ErrUnchanged
	case t.Launch != "" && t.HolderSession != in.Session:
		return ErrUnchanged // only Arrived gives a launch to its worker
	case t.IsCall() && t.HolderInstance != in.Instance && t.State == store.TaskRunning:
		return c.loseWorker("a new process took over the worker's identity")
	case t.IsCall() && t.HolderInstance != in.Instance: // the new process may not serve calls
		return c.move(Requeue, "its worker disconnected")
	case t.HolderSession == in.Session && t.HolderGateway != "":
		return ErrUnchanged
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf:
		t.HolderInstance = in.Instance // the attempt has not begun
	}
	c.adopt(in.Holder)
	return nil
}

// SessionEnded reports the end of a session to which the task may be assigned.
//
// A task that has not begun returns to the queue, at once if no reconnect is expected. A running
// task gets the grace window, and a waiting task keeps waiting. A launched worker completes its
// task by a clean close; see [Change.closeLaunch]. The attempt of a launch fails with its orchestrator.
type SessionEnded struct {
	Session string
	// Clean means that the client closed the session itself.
	Clean bool
	// Cancelled means that the stream was cancelled by a client that may close in that way. A proxy does
	// the same, so a launch gets the grace window before it completes.
	Cancelled bool
	// Retrying means that the client was retrying a message in place when it closed; see [ClosedWhileRetrying].
	Retrying bool
	// HadToken means that the session's credential was the token of this attempt.
	HadToken bool
	// GatewayDown means that the session ended with its gateway.
	GatewayDown bool
	// Outage means that the gateway was down, draining or unable to accept connections.
	Outage bool
	// Holder is the presence of the holder's identity. It is needed if the task is [Launching].
	Holder Presence
}

func (in SessionEnded) apply(c *Change) error {
	t := &c.Task
	switch {
	case t.HolderSession != in.Session, t.State.Over(), t.State == store.TaskQueued:
		return ErrUnchanged
	case Launching(t):
		return c.loseOrchestrator(in)
	case in.Clean && (t.Launch != "" || t.Mode == store.TaskStart || in.HadToken) && !Suspended(t.State):
		return c.closeLaunch(in.Retrying)
	case t.HolderGateway == "":
		return ErrUnchanged
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf && (in.Clean || t.HolderInstance == ""):
		return c.move(Requeue, "its worker disconnected")
	case in.Clean && Suspended(t.State):
		t.Launch = ""
	case in.Cancelled && t.Mode == store.TaskStart && t.State == store.TaskRunning:
		t.HolderSession = ""
	}
	t.HolderGateway = ""
	c.leaveSilent(in.Outage)
	return nil
}
