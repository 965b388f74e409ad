package machine

import (
	"cmp"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a resumable call.
const (
	// maxLosses is the number of lost workers after which it fails, unless it has stored a step or
	// begun a wait in between.
	maxLosses = 5
	// maxRepeated bounds the output that it repeats after resets, in bytes.
	maxRepeated = 256 << 20
)

// assignReplay decides whether the next turn of a call runs as resumable. A call that another kind of
// handler has begun continues as it began.
func (c *Change) assignReplay(worker AssignWorker) error {
	r := &c.Task.Replay
	switch {
	case !r.Required:
		r.Resumable = worker.Resumable && c.Task.IsCall() && c.Task.StartedAt.IsZero() && !r.Plain
		r.Journal = r.Resumable && worker.Journal
	case !worker.Resumable:
		return fmt.Errorf("%w: the call needs a resumable handler", ErrInvalidTransition)
	case r.NeedsJournal() && !worker.Journal:
		return fmt.Errorf("%w: the call needs a worker with the ordered journal", ErrInvalidTransition)
	case r.NeedsJournal() && !worker.Versions.Takes(r.Version):
		return fmt.Errorf("%w: the handler does not take version %d", ErrInvalidTransition, r.Version)
	default:
		r.Resumable = true
	}
	if !r.Required || r.Version == store.AnyVersion {
		r.Version = worker.Versions.Current
	}
	r.KeepsState = r.Required && r.KeepsState || r.Resumable && worker.KeepsState
	return nil
}

// beginReplay binds a call to the kind of handler that has claimed it.
func beginReplay(r *store.Replay) {
	r.Required = r.Resumable
	if r.Journal {
		r.Steps = max(r.Steps, 1) // so that not even its first record changes the task
	}
}

// loseWorker ends the turn of a worker that is gone. That fails the attempt, unless the call is
// resumable.
func (c *Change) loseWorker(why string) error {
	t := &c.Task
	switch {
	case t.State != store.TaskRunning, t.IsTimer(), t.IsCall() && !t.Replay.Required:
		return c.failAttempt(why)
	case !t.IsCall():
		return c.loseTaskWorker(why)
	}
	if t.Replay.Losses++; t.Replay.Losses >= maxLosses {
		c.extra |= AcquitSuspects
		return c.move(Fail, fmt.Sprintf("%s; it has lost %d workers in a row without a new step", why, maxLosses))
	}
	return c.move(Interrupt, why)
}

// loseTaskWorker fails the attempt of a running task that is no call. The next attempt keeps the count of the lost
// workers, which any other failure resets. The timers of an agent count their crashes themselves.
func (c *Change) loseTaskWorker(why string) error {
	err := c.failAttempt(why)
	c.Task.Replay.Losses = c.Before.Replay.Losses + 1
	if c.Task.State.Over() && c.Before.Suspect() {
		c.extra |= AcquitSuspects
	}
	return err
}

// OnLastAttempt reports whether one more lost worker would fail a task that is no call.
func OnLastAttempt(t *store.Task) bool { return !t.IsCall() && t.Attempt >= t.MaxAttempts }

// Acquitted reports that other work has probably crashed the workers of a queued suspect. One more loss makes
// it a suspect again. Work that has also lost a worker as its only suspect stays one. So does a task on its last
// attempt, because there may be a second guilty one.
type Acquitted struct{}

func (Acquitted) apply(c *Change) error {
	if !ready(&c.Task) || c.Task.Replay.Losses != store.SuspectLosses || OnLastAttempt(&c.Task) {
		return ErrUnchanged
	}
	c.Task.Replay.Losses--
	c.extra |= Dispatch
	return nil
}

// Record is a worker's change of a running call that is no transition: it stores a step, voids
// output, or both.
type Record struct {
	By   Actor
	Turn uint64
	// Step reports that a step is stored, and NewStep that its name has had no result.
	Step, NewStep bool
	// MaxSteps bounds the steps of the call.
	MaxSteps int
	// Ordered reports a record of the ordered journal, which counts its own steps. The task counts that whole
	// journal as one step.
	Ordered bool
	// Version is the one that such a record gives the call, or 0.
	Version int32
	// Repeated is the size of the reset and of the output that follows it again.
	Repeated int64
}

func (in Record) apply(c *Change) error {
	r := &c.Task.Replay
	if err := c.m.MayWrite(in.By, c.Before, in.Turn); err != nil {
		return err
	}
	switch {
	case in.Step && !r.Required:
		return notResumable()
	case in.Ordered:
		r.Steps, r.Version = max(r.Steps, 1), cmp.Or(in.Version, r.Version)
	case in.NewStep && int(r.Steps) >= in.MaxSteps:
		return TooManySteps(in.MaxSteps)
	case in.NewStep:
		r.Steps++
	}
	if in.Step {
		r.Losses = 0
	}
	return c.Repeat(in.Repeated)
}

// TooManySteps returns the rejection of a step beyond the limit.
func TooManySteps(limit int) *wireerr.Error {
	return wireerr.New(wireerr.CallLimit, "the call has reached its limit of %d steps (tasks.max_steps)", limit)
}

// Repeat exempts repeated output from the limit of the call's events.
func (c *Change) Repeat(bytes int64) error {
	if c.Task.Replay.Repeated += bytes; c.Task.Replay.Repeated > maxRepeated {
		return wireerr.New(wireerr.OutputTooLarge, "the call has repeated more than %d bytes of output after resets", maxRepeated)
	}
	return nil
}

// MayReplay rejects any process but the one that runs a resumable turn.
func (m *Machine) MayReplay(a Actor, t *store.Task, turn uint64) error {
	if err := m.MayWrite(a, t, turn); err != nil || t.Replay.Required {
		return err
	}
	return notResumable()
}

func notResumable() error {
	return wireerr.New(wireerr.InvalidArgument, "the call does not run in a resumable handler")
}
