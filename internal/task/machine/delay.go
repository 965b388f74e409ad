package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A delayed task is queued with its start time as its deadline, which keeps it out of the queues as a backoff does.
// It stays [store.Task.Delayed] until its creator's permissions have been checked at that time.

// MaxStartDelay is how far ahead a start time may be.
const MaxStartDelay = 366 * 24 * time.Hour

// Delay makes a new task wait for its [store.Spec.StartAtMS], unless that has passed. It rejects a task that would fail the
// check at that time already. That check is stricter than a send, because it counts only the task's workspace.
type Delay struct{}

func (Delay) apply(c *Change) error {
	if !ready(&c.Task) || c.Task.Launch != "" {
		return ErrUnchanged
	}
	c.delay()
	if !c.Task.Delayed() {
		return nil
	}
	if denied := c.creatorMaySend(); denied != nil {
		return wireerr.New(denied.Code, "start_at: the task could not start in workspace %q: %s", c.Task.Workspace, denied.Message)
	}
	return nil
}

func (c *Change) delay() {
	if ms := c.Task.Spec.StartAtMS; ms > c.now.UnixMilli() {
		c.Task.DelayedUntil = time.UnixMilli(ms)
	}
}

// ensureDelay keeps the start time across a pause, a failed attempt and a retry.
func (c *Change) ensureDelay() {
	t := &c.Task
	switch {
	case t.State.Over():
		t.DelayedUntil = time.Time{}
	case c.Before.State.Over():
		c.delay()
	}
	if t.Delayed() && t.State == store.TaskQueued {
		t.DueAt = t.DelayedUntil
	}
}

// StartText describes the start time of a delayed task.
func StartText(t *store.Task) string {
	return "it starts at " + t.DelayedUntil.UTC().Format(time.RFC3339)
}

// endDelay makes a delayed task due. It returns an error before the start time, and if the creator may no longer
// create the task. It does nothing for any other task.
func (c *Change) endDelay() error {
	t := &c.Task
	switch {
	case !t.Delayed():
		return nil
	case c.now.Before(t.DelayedUntil):
		return wireerr.New(wireerr.InvalidArgument, "the task is not due: %s", StartText(t))
	}
	if denied := c.creatorMaySend(); denied != nil {
		return denied
	}
	t.DelayedUntil = time.Time{}
	return nil
}

// decideDelayed corrects the decision on whether a delayed task may be sent, in two cases. A creator needs no
// permission to create a task for itself, so it needs none when that task starts. And the membership of a target user
// expires merely because she stays offline, so only a rule can then deny the task.
func (c *Change) decideDelayed(p *acl.Principal, d acl.Decision) acl.Decision {
	allowed := acl.Decision{Allowed: true}
	switch t := &c.Task; {
	case t.Target == t.Creator && p.Address.String() == t.Creator:
		return allowed
	case d.Reason == acl.ReasonExpired:
		worker, _ := WorkerAddress(t)
		return acl.Permit(p, acl.ActionSend, worker, allowed, c.m.Rules)
	}
	return d
}

// StartDenied fails a delayed task whose [Deadline] was denied.
type StartDenied struct {
	// Rev is the revision that was denied.
	Rev   int64
	Cause *wireerr.Error
}

func (in StartDenied) apply(c *Change) error {
	if c.Task.Rev != in.Rev || !c.Task.Delayed() {
		return ErrUnchanged
	}
	return c.move(Fail, in.Cause.Message)
}
