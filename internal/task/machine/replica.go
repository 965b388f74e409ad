package machine

import (
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// TypeReplica is the type of a launch that a launcher has asked for, or that is meant for a host. It has one
// attempt, because each restart is a new launch. Its failure leaves the work of its address queued.
const TypeReplica = "replica"

// IsReplica reports whether a task is such a launch.
func IsReplica(t *store.Task) bool { return t.Mode == store.TaskStart && t.Type == TypeReplica }

// IsHosted reports whether a replica is an agent in a host. The gateway creates it, so it has no creator, and assigns
// it like any other launch.
func IsHosted(t *store.Task) bool { return IsReplica(t) && t.Creator == "" }

// LauncherOf returns the identity of the launcher or host that runs a replica, or "" if it has none.
func LauncherOf(t *store.Task) string {
	if IsHosted(t) && t.State != store.TaskQueued {
		return t.Profile
	}
	return t.Creator
}

// Cause returns the first line of a replica's failure. The other lines are output, which may hold secrets.
func Cause(failure string) string {
	cause, _, _ := strings.Cut(failure, "\n")
	return cause
}

// LoggedReason returns a task's reason for logs and the audit. That of a call may quote its user, and
// would outlive an erasure there.
func LoggedReason(t *store.Task) string {
	if t.IsCall() {
		return ""
	}
	return PublicReason(t)
}

// PublicReason returns a task's reason for clients. Only operators may see a replica's output.
func PublicReason(t *store.Task) string {
	if IsReplica(t) {
		return Cause(t.Reason)
	}
	return t.Reason
}

// StartReplica gives a new replica its token. Each replica of a pool launches an identity of its own, so a
// pool can have several.
type StartReplica struct {
	Launcher  Holder
	TokenHash string
}

func (in StartReplica) apply(c *Change) error {
	c.Task.Launch = LaunchedIdentity(&c.Task)
	return c.beginLaunch(in.Launcher, in.TokenHash)
}

// maxExitWait bounds the wait for a launcher that stays online, but never reports the exit of a replica.
const maxExitWait = time.Hour

// reasonRetrying is the reason of a launch that has [ClosedWhileRetrying]. It is stored, so do not reword it.
const reasonRetrying = "its worker closed while it was retrying a message"

// ClosedWhileRetrying reports whether a close, as in a deploy, has ended a launch during the retries of a message.
// Its worker has consumed nothing, but has not ignored its work.
func ClosedWhileRetrying(t *store.Task) bool { return t.Reason == reasonRetrying }

// closeLaunch completes the task of a launched worker that has closed its session. The replica of an ag or tu identity
// only loses its token. Its process may still be saving its state, so it keeps the identity until [ReplicaExited].
// A hosted agent has no process of its own to wait for.
func (c *Change) closeLaunch(retrying bool) error {
	t := &c.Task
	if retrying && t.Mode == store.TaskStart {
		t.Reason = reasonRetrying
	}
	if !IsReplica(t) || IsHosted(t) || t.Launch != t.Target {
		return c.completeLaunch()
	}
	t.TokenHash, t.HolderSession, t.HolderGateway = "", "", ""
	return nil
}

// completeLaunch keeps the reason that [Change.closeLaunch] has set.
func (c *Change) completeLaunch() error {
	if ClosedWhileRetrying(&c.Task) {
		return c.move(Complete, reasonRetrying)
	}
	return c.move(Complete, "")
}

// awaitsExit reports whether a replica has closed its session, and its launcher has yet to report its exit.
func awaitsExit(t *store.Task) bool {
	return IsReplica(t) && !IsHosted(t) && untracked(t) && t.TokenHash == ""
}

// expireExitWait handles the deadline of such a replica. The dispatcher ends it earlier if its launcher is offline.
func (c *Change) expireExitWait() error {
	if end := c.Task.DisconnectedAt.Add(maxExitWait); end.After(c.now) {
		c.Task.DueAt = end
		return nil
	}
	return c.completeLaunch()
}

// ReplicaExited ends a replica. One that has ended already only gets the failure as its reason.
// The transition has only the [Cause], because clients can read its status event.
type ReplicaExited struct{ Failure string }

func (in ReplicaExited) apply(c *Change) error {
	switch t := &c.Task; {
	case t.State.Over() && (in.Failure == "" || in.Failure == t.Reason):
		return ErrUnchanged
	case t.State.Over():
		t.Reason = in.Failure
		return nil
	case in.Failure != "" && !awaitsExit(t):
		return c.move(Fail, Cause(in.Failure))
	case t.State == store.TaskRunning:
		return c.completeLaunch()
	}
	return c.move(Cancel, "its launcher stopped it")
}

// ForgetOutput removes the standard error from a replica's reason.
type ForgetOutput struct{}

func (ForgetOutput) apply(c *Change) error {
	if c.Task.Reason == PublicReason(&c.Task) {
		return ErrUnchanged
	}
	c.Task.Reason = PublicReason(&c.Task)
	return nil
}

// WorkerExited takes a task from a process that has exited, without the grace window.
type WorkerExited struct {
	Identity string
	// Session is the last session of the process. A task of another live session stays, because
	// a new process may have the identity.
	Session string
	Why     string
}

func (in WorkerExited) apply(c *Change) error {
	t := &c.Task
	if !AssignedTo(t, in.Identity) || t.Launch != "" || Suspended(t.State) || t.HolderGateway != "" && t.HolderSession != in.Session {
		return ErrUnchanged
	}
	if AwaitedProcess(t) != nil {
		if err := c.leaveProcess(); err != nil {
			return err
		}
	}
	switch {
	case t.State != store.TaskAssigned:
		return c.loseWorker(in.Why)
	case t.Mode == store.TaskSelf:
		return ErrUnchanged
	}
	return c.move(Requeue, in.Why)
}

// YieldLaunch withdraws a launch that no orchestrator has taken, because a launcher serves its address, or its
// implementation has become hosted or ceased to be.
type YieldLaunch struct {
	// Outranked means instead that a launch with a higher priority will replace it.
	Outranked bool
}

func (in YieldLaunch) apply(c *Change) error {
	switch t := &c.Task; {
	case t.State != store.TaskQueued || t.Launch == "":
		return ErrUnchanged
	case t.Mode == store.TaskStart && in.Outranked:
		return c.move(Cancel, "a launch with a higher priority replaces it")
	case t.Mode == store.TaskStart:
		return c.move(Cancel, "a launcher serves the address")
	}
	c.Task.Launch = ""
	return nil
}
