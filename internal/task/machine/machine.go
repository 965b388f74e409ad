package machine

import (
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Machine holds the settings and the access rules that decisions use. Its functions must not block.
type Machine struct {
	// Grace is how long a worker may take to reconnect, and StartDeadline how long a launched
	// worker may take to connect. Retention is how long a task may wait for its first worker.
	Grace, StartDeadline, Retention time.Duration
	// Rules are the access rules, or nil.
	Rules acl.Rules
	// Decide checks whether a principal may send to an address.
	Decide func(p *acl.Principal, to address.Address) acl.Decision
	// Creator returns the principal in whose name an operator retries a task, or why it may no
	// longer act in the workspace; nil: an operator's retry is not checked.
	Creator func(identity, workspace string) (*acl.Principal, *wireerr.Error)
	// WorkspacesOf returns the workspaces of which a user is a member; nil: every user is a member of all.
	WorkspacesOf func(user string) []string
	// HideErrors keeps the errors of handlers from users and end users.
	HideErrors bool
	// Random returns a number in [0, 1) for the jitter of a backoff.
	Random func() float64
}

// Input is something that can happen to a task.
type Input interface {
	apply(c *Change) error
}

// ErrUnchanged means that an input has no effect on the task. It is not a failure: the input is a
// retry, or another change has made it obsolete.
var ErrUnchanged = errors.New("task: nothing to change")

// Obsolete replaces an input whose reason has passed. It changes nothing.
type Obsolete struct{}

func (Obsolete) apply(*Change) error { return ErrUnchanged }

// Change is the result of an input. The caller stores Task if the revision of Before is still
// current, and then runs the effects.
type Change struct {
	Before *store.Task
	Task   store.Task
	// GrantCheck is not nil if the change is allowed only while the task's grant is valid. The
	// grant's subject must also be allowed to send to that address, unless it is zero.
	GrantCheck *address.Address
	// Rejection is not nil if the input came too late, and the change ends or delays the call instead. The caller
	// stores the change without the input's events, and then returns this error.
	Rejection error
	// Failure is stored with the change, unless it is nil.
	Failure *store.CallFailure
	// Restart is nil, except after [Change.StartAgain].
	Restart *store.TaskRestart
	// OutOfAttempts reports that the task fails only because it has no attempt left.
	OutOfAttempts bool

	m     *Machine
	now   time.Time
	extra Effects // those that a comparison of Before and Task does not show
}

// Step applies an input to a task, which it does not modify. After an error nothing may be stored.
// The error is [ErrUnchanged], [ErrFinal] or a [*wireerr.Error], or it wraps [ErrInvalidTransition].
func (m *Machine) Step(t *store.Task, in Input, now time.Time) (*Change, error) {
	c := &Change{Before: t, Task: *t, m: m, now: now}
	if !t.Held() {
		c.endHold() // a stored row may still have the marks of a hold that has ended
	}
	if err := in.apply(c); err != nil {
		return nil, err
	}
	if err := c.endLapsed(in); err != nil {
		return nil, err
	}
	if err := c.ensureGate(); err != nil {
		return nil, err
	}
	c.settle()
	return c, nil
}

// settle derives the deadlines and the keys of a task from the state that the change has given it.
func (c *Change) settle() {
	c.ensureDelay()
	c.ensureLingerDeadline()
	c.ensureDeadline()
	c.ensureReportDeadline()
	c.ensureErasure()
	if c.Task.Mode == store.TaskStart && c.Task.State == store.TaskQueued {
		c.Task.Launch = c.Task.Target // it may have released its identity while it waited
	}
	c.Task.QueueChanged = c.Task.Mode != c.Before.Mode || c.Task.Delayed() != c.Before.Delayed()
}

// endInstead ends the task of a change that [Machine.Step] has returned, and that cannot be stored as it is.
func (c *Change) endInstead(e Event, why string) error {
	err := c.move(e, why)
	c.settle()
	return err
}

func (c *Change) move(e Event, why string) error { return move(&c.Task, e, why, c.now) }

// Presence is what the gateway knows of an identity's connection.
type Presence uint8

// The values of Presence.
const (
	Unknown Presence = iota
	Offline
	Online
)

// StepUnstored applies an input to a task that is not stored yet, and modifies that task.
func (m *Machine) StepUnstored(t *store.Task, in Input, now time.Time) error {
	c, err := m.Step(t, in, now)
	if err != nil {
		return err
	}
	if c.Rejection == nil {
		*t = c.Task
	}
	return c.Rejection
}

// LostRace reports whether a change failed because another one came first.
func LostRace(err error) bool {
	return errors.Is(err, ErrInvalidTransition) || errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrActive)
}
