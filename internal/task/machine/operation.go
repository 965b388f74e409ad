package machine

import (
	"cmp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// TypeA2A is the type of the calls that came by A2A. Their end is final.
const TypeA2A = "a2a"

// ErrFinal is the result of a permitted retry of a task whose end is final. The caller creates a
// successor instead.
var ErrFinal = wireerr.New(wireerr.InvalidArgument, "the end of an A2A task is final")

// Operation is a client's request to change a task.
type Operation struct {
	By      Actor
	Request *aetherv1.TaskOperation
	// Wait is the condition of a WAIT_FOR, from [WaitOf].
	Wait *store.Wait
	// Text is the question of the child that Wait names. Overtaken reports that it is closed.
	Text      string
	Overtaken bool
	// Questions must be set for a RESUME. It must have been read after the task: every question
	// and every reply changes the task's revision, so the write fails if it is out of date.
	Questions Questions
	// WroteState reports that the call has changed its conversation's state. It is needed for a COMPLETE
	// unless the actor [Role.Finishes] calls.
	WroteState bool
	// Handler is the sender's [HandlerMark], and OthersHeld counts the held calls of the pool. A hold needs both.
	Handler    string
	OthersHeld int
	// Version is that of the call's journal, or 0. Misrouted reports that the sender of a hold has got the call
	// only because its row had another version.
	Version   int32
	Misrouted bool
	// Selection is set by the machine when it accepts a reply to a question with choices.
	Selection *Selection
	// Interjected is set by the machine when it accepts an input that is no reply.
	Interjected bool
	// Approver is set by the machine: the name under which the question has accepted the reply, or empty.
	Approver string
	// Answered is set by the machine: the question that the reply has met, or nil.
	Answered *store.Question
}

func (o *Operation) apply(c *Change) error {
	digest := o.Digest()
	if err := c.checkFences(o, digest); err != nil {
		return err
	}
	c.Task.Operations = appendWord(c.Task.Operations, digest, maxOperations)
	op := o.Request.GetOp()
	if op == aetherv1.TaskOperation_OP_TYPE_CLAIM {
		return c.claim(o.By)
	}
	if c.byApprover(o) {
		return c.asCreator(c.resume(o, ""))
	}
	if c.withdraws(o) {
		return c.asCreator(c.move(Resume, ""))
	}
	before := c.Before
	has := c.m.RolesOrViewer(o.By, before)
	if denied := has.Permits(op); denied != nil {
		return denied
	}
	c.Task.Replay.Version = cmp.Or(o.Version, before.Replay.Version)
	err := c.transition(o, has)
	isWorker := has&Assignee != 0 && !before.State.Over() // a worker needs no permission to send to itself
	if permissions[op].sends && !isWorker && c.staysOpen(err) {
		if denied := c.maySend(o.By.Principal, has&Creator != 0); denied != nil {
			return denied
		}
	}
	if err != nil {
		return err
	}
	attemptEnded := c.Task.State == store.TaskCompleted || c.Task.State == store.TaskFailed || c.Task.Attempt != before.Attempt
	if attemptEnded && c.hadWorker() && !o.By.is(before.AssignedTo) && !o.By.is(before.Holder) {
		c.extra |= StopWorker
	}
	return c.mayAddEvents(o, has)
}

// transition makes the transition that an operation asks for. The actor has the given roles.
func (c *Change) transition(o *Operation, has Role) error {
	t, r := &c.Task, o.Request
	why := diagnostic.Clean(r.GetReason(), diagnostic.MaxReason)
	switch r.GetOp() {
	case aetherv1.TaskOperation_OP_TYPE_RETRY:
		return c.retry(why)
	case aetherv1.TaskOperation_OP_TYPE_CANCEL:
		// A client cannot know whether the task has just ended. Only a client of the base protocol gets an error for that.
		if t.State.Over() && o.By.Instance != "" {
			return ErrUnchanged
		}
		return c.move(Cancel, why)
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE:
		if denied := mayComplete(t, has, o.WroteState); denied != nil {
			return denied
		}
		return c.move(Complete, why)
	case aetherv1.TaskOperation_OP_TYPE_FAIL:
		if !r.GetFinal() && why == reasonNotRunning && has&Assignee != 0 {
			return c.loseWorker(why)
		}
		c.endHold()
		why = c.recordFailure(r, cmp.Or(why, "it failed"))
		if r.GetFinal() {
			return c.move(Fail, why)
		}
		if r.GetFailure().GetUnhandled() && has&Assignee != 0 && mayPassOn(t) {
			return c.passOn(why)
		}
		return c.failAttemptAfter(why, r.GetRetryAfterMs())
	case aetherv1.TaskOperation_OP_TYPE_PAUSE:
		if t.Launch != "" && t.State == store.TaskAssigned {
			return invalidTransition(Pause, t.State) // an orchestrator is launching its worker
		}
		if t.IsCall() && t.AssignedTo != "" && !t.State.Over() {
			return wireerr.New(wireerr.InvalidArgument, "a call that has a worker cannot be paused")
		}
		return c.move(Pause, why)
	case aetherv1.TaskOperation_OP_TYPE_RESUME:
		return c.resume(o, why)
	case aetherv1.TaskOperation_OP_TYPE_WAIT_FOR:
		if err := c.mayAsk(o); err != nil {
			return err
		}
		if r.GetWaitSpec().GetHold() != nil {
			return c.hold(o)
		}
		c.endHold()
		if o.Overtaken {
			return c.move(Interrupt, "")
		}
		if o.Wait.Child != nil {
			why = o.Text
		}
		return c.await(o.Wait, why)
	case aetherv1.TaskOperation_OP_TYPE_REJECT:
		return c.reject(o, has, why)
	}
	return invalidTransition(0, t.State)
}

// retry begins a new attempt of an ended task.
func (c *Change) retry(why string) error {
	t := &c.Task
	if t.State.Over() && t.Grant.GrantID != "" {
		return wireerr.New(wireerr.GrantInvalid, "the task ran under a grant that ended with it: create a new task under a grant")
	}
	clearMissed(t)
	if err := c.move(Retry, why); err != nil || !t.IsCall() {
		return err
	}
	c.delayRetry()
	if err := c.restartTime(); err != nil || t.Type != TypeA2A {
		return err
	}
	return ErrFinal
}

// maxMissed bounds the identities in [store.Task.Missed]. The oldest is dropped, and may get the
// task again.
const maxMissed = 32

// reject handles REJECT. A worker returns a call to its queue, or ends it as rejected. A launch
// that its orchestrator declines is retried, and a pool task goes to another worker. Any other
// task ends as rejected, as does every such task that a manager rejects.
func (c *Change) reject(o *Operation, has Role, why string) error {
	t := &c.Task
	switch {
	case t.IsCall() && o.Request.GetFinal() && t.State == store.TaskRunning:
		err := c.move(Fail, why)
		t.State = store.TaskRejected
		return err
	case t.Replay.Required && o.Request.GetTurn() != 0 && t.State == store.TaskRunning:
		return c.move(Interrupt, why)
	case t.IsCall() && o.Request.GetTurn() != 0:
		return c.move(Requeue, why)
	case has&Manager == 0 && t.Launch != "" && !o.By.is(t.Target):
		return c.failLaunch(cmp.Or(why, "the orchestrator declined to launch it"))
	case has&Manager == 0 && t.Mode == store.TaskPool:
		c.avoid(o.By.Identity)
		return c.move(Requeue, why)
	}
	return c.move(Reject, why)
}

// Command is an operator's request to apply an event to any task. If the task stays open, its
// creator must still be allowed to send to the worker.
type Command struct {
	Event  Event
	Reason string
	// Exclusive makes a retried call exclusive.
	Exclusive bool
}

func (in Command) apply(c *Change) (err error) {
	why := diagnostic.Clean(in.Reason, diagnostic.MaxReason)
	switch w := c.Task.Wait; {
	case in.Event == Retry:
		c.Task.Exclusive = c.Task.Exclusive || in.Exclusive
		err = c.retry(why)
	case in.Event == Resume && (w.Journaled() || QuestionOf(c.Task.Wait).Restricted()):
		return wireerr.New(wireerr.InvalidArgument, "only a reply or its time ends the call's question or sleep")
	default:
		err = c.move(in.Event, why)
	}
	if c.staysOpen(err) {
		if denied := c.creatorMaySend(); denied != nil {
			return denied
		}
	}
	return err
}
