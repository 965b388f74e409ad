package machine

import (
	"cmp"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A launch is a task whose Launch field names the identity to start. An orchestrator has it from
// [AssignOrchestrator] until the worker has [Arrived]. An attempt fails if the orchestrator declines
// it or is lost, or if the worker misses a [Deadline].

// Launching reports whether a launch waits for its worker to connect.
func Launching(t *store.Task) bool {
	return t.Launch != "" && (t.State == store.TaskAssigned || t.State == store.TaskStarting)
}

// WithOrchestrator reports whether a launch in progress is assigned to an orchestrator. It is false if the
// creator starts the worker itself ([IssueToken]).
func WithOrchestrator(t *store.Task) bool { return Launching(t) && t.Profile != "" }

// LaunchedIdentity returns the identity that a task's token is valid for. The launch of a pool
// starts a non-unique task with the launch's id; the result is empty if that address is too long.
func LaunchedIdentity(t *store.Task) string {
	if to, err := address.Parse(t.Target); t.Mode == store.TaskStart && err == nil && to.Prefix() == address.PrefixTaskBroadcast {
		worker, err := address.Task(t.Workspace, t.Implementation, t.ID)
		if err != nil {
			return ""
		}
		return worker.String()
	}
	return cmp.Or(t.Launch, t.Spec.TokenFor, t.AssignedTo)
}

// BecomeLaunch makes a queued task the launch of its offline target.
type BecomeLaunch struct{}

func (BecomeLaunch) apply(c *Change) error {
	t := &c.Task
	if t.State != store.TaskQueued || t.Launch != "" || t.Delayed() {
		return ErrUnchanged
	}
	t.Launch = t.Target
	return nil
}

// AssignOrchestrator gives a queued launch to an orchestrator.
type AssignOrchestrator struct {
	To Holder
	// TokenHash is that of the worker's new token. Profile is the implementation's.
	TokenHash, Profile string
}

func (in AssignOrchestrator) apply(c *Change) error {
	t := &c.Task
	if !ready(t) || t.Launch == "" {
		return invalidTransition(Assign, t.State)
	}
	t.Profile = in.Profile
	if IsHosted(t) {
		t.Profile = in.To.Identity
	}
	return c.beginLaunch(in.To, in.TokenHash)
}

// IssueToken makes a new task the launch of its target, and its creator the one who starts it.
type IssueToken struct {
	Creator   Holder
	TokenHash string
}

func (in IssueToken) apply(c *Change) error {
	t := &c.Task
	if t.State != store.TaskQueued && t.State != store.TaskAssigned {
		return invalidTransition(Assign, t.State)
	}
	t.Launch = t.Target
	return c.beginLaunch(in.Creator, in.TokenHash)
}

// beginLaunch sets the worker, the token and the start deadline of an attempt.
func (c *Change) beginLaunch(starter Holder, tokenHash string) error {
	t := &c.Task
	if t.State == store.TaskQueued {
		if err := c.move(Assign, ""); err != nil {
			return err
		}
	}
	c.setHolder(starter)
	t.AssignedTo, t.TokenHash, t.DueAt = LaunchedIdentity(t), tokenHash, c.now.Add(c.m.StartDeadline)
	return nil
}

// confirmLaunch records that the orchestrator has claimed a launch. The start deadline stays.
func (c *Change) confirmLaunch() error {
	if c.Task.State == store.TaskStarting {
		return ErrUnchanged
	}
	err := c.move(Launch, "")
	c.Task.DueAt = c.Before.DueAt
	return err
}

// ErrToken means that the attempt for which a task token was issued has ended.
var ErrToken = errors.New("task: the token's attempt has ended")

// Arrived makes a connected worker the holder of its launch.
type Arrived struct {
	Worker Holder
	// TokenAttempt is the attempt of the worker's token, or 0 if it has a credential of its own.
	TokenAttempt int32
}

func (in Arrived) apply(c *Change) error {
	t := &c.Task
	switch byToken := in.TokenAttempt != 0; {
	case byToken && (t.Attempt != in.TokenAttempt || t.TokenHash == "" || LaunchedIdentity(t) != in.Worker.Identity):
		return ErrToken // an ended or queued task has no token
	case !byToken && (t.Launch != in.Worker.Identity || t.State.Over() || awaitsExit(t)):
		return ErrUnchanged
	case t.State == store.TaskQueued: // the worker connected without an orchestrator
		if err := c.move(Assign, ""); err != nil {
			return err
		}
	}
	if t.State == store.TaskAssigned || t.State == store.TaskStarting {
		if err := c.move(Run, ""); err != nil {
			return err
		}
		t.HolderInstance = in.Worker.Instance
	}
	clearMissed(t)
	c.adopt(in.Worker)
	return nil
}

// loseOrchestrator fails the attempt of a launch whose orchestrator is offline. The next attempt
// needs no backoff, because the worker was not at fault.
func (c *Change) loseOrchestrator(in SessionEnded) error {
	if in.Holder != Offline {
		return ErrUnchanged // its new session adopts the launch
	}
	why := "the orchestrator disconnected"
	if in.GatewayDown {
		why = "the orchestrator's gateway is down"
	}
	err := c.failLaunch(why)
	c.Task.DueAt = time.Time{}
	return err
}

// failLaunch fails an attempt and adds the holder to Missed. If the holder is an orchestrator, the
// next attempt prefers another one.
func (c *Change) failLaunch(why string) error {
	c.avoid(c.Task.Holder)
	return c.failAttempt(why)
}

// minPoll is the minimum time between two presence checks of an unconfirmed worker.
const minPoll = 250 * time.Millisecond

// expireLaunch handles the start deadline of a launch, or the grace window of its worker.
func (c *Change) expireLaunch(worker Presence) error {
	t := &c.Task
	switch {
	case awaitsExit(t):
		return c.expireExitWait()
	case worker == Unknown:
		return ErrUnchanged // a later sweep decides
	case worker == Online:
		return c.runUnconfirmed()
	case t.State != store.TaskRunning:
		return c.failLaunch("the worker did not connect in time")
	case t.DisconnectedAt.IsZero():
		t.DueAt = time.Time{}
		return nil
	case untracked(t): // assume a clean end
		c.extra |= CheckBacklog
		return c.move(Complete, "")
	}
	return c.failLaunch("the worker disconnected and did not reconnect")
}

// untracked reports whether a running launch has no session that will report its worker's end. Either the worker was
// found online without having [Arrived], or it has cancelled its stream.
func untracked(t *store.Task) bool { return t.State == store.TaskRunning && t.HolderSession == "" }

// runUnconfirmed marks a launch as running because its identity is online, although no session has
// arrived. No session will report the end either, so the deadline repeats until the identity is
// offline.
func (c *Change) runUnconfirmed() error {
	t := &c.Task
	if t.State != store.TaskRunning {
		if err := c.move(Run, ""); err != nil {
			return err
		}
	}
	t.AssignedTo = LaunchedIdentity(t)
	c.setHolder(Holder{Identity: t.AssignedTo})
	t.DisconnectedAt, t.DueAt = c.now, c.now.Add(max(c.m.Grace, minPoll))
	return nil
}

// TargetFailed fails a queued task because the launch of its target has failed. The task of an agent's timers waits
// for the next launch instead.
type TargetFailed struct{ Why string }

func (in TargetFailed) apply(c *Change) error {
	if c.Task.State != store.TaskQueued || c.Task.Delayed() || c.Task.IsTimer() {
		return ErrUnchanged
	}
	return c.move(Fail, cmp.Or(in.Why, "its worker could not be launched"))
}

// Explain stores why a task is still queued. It is no transition.
type Explain struct {
	// Rev is the revision that the reason is true for.
	Rev int64
	Why string
}

func (in Explain) apply(c *Change) error {
	if c.Task.Rev != in.Rev || c.Task.State != store.TaskQueued || c.Task.Reason == in.Why {
		return ErrUnchanged
	}
	c.Task.Reason = in.Why
	return nil
}

// Relaunches reports whether the change queues a launch that had released its identity. The store
// rejects the change if the identity has another launch now. The caller then calls
// [Change.CancelRelaunch].
func (c *Change) Relaunches() bool {
	return c.Task.Mode == store.TaskStart && c.Before.Launch == "" && c.Task.Launch != ""
}

// CancelRelaunch makes the change cancel the launch instead of queuing it.
func (c *Change) CancelRelaunch() error {
	return c.endInstead(Cancel, "another launch of the identity is active")
}
