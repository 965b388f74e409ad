package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// One delayed task, which the record names, stands for all timers of an agent. It is due no later than the earliest
// timer, so postponing a timer needs no new task. Its handler fires the due timers, and leaves a successor for the
// others. Any other task of the type is surplus, and fires nothing.

const (
	timerTaskType = "aether.timer"
	// timerTaskAttempts is the most that the gateway allows. A crash uses one, but a timer's failure does not.
	timerTaskAttempts = 100
	// maxTaskDelay is within the gateway's limit of a year. A later timer takes several tasks.
	maxTaskDelay = 360 * 24 * time.Hour
	// overdueAfter is how long after its time a timer task is assumed to be still open.
	overdueAfter = time.Minute
	// firePollEvery is how often FireTimer checks whether its task has ended.
	firePollEvery = 10 * time.Millisecond
)

var timerBackoff = delay.Exponential{First: time.Second, Max: time.Hour}

type timerRoute struct {
	pattern string
	filter  *subject.Filter
	handle  draftHandler
}

// timerHandler returns nil if no pattern matches.
func (config *stateConfig) timerHandler(name string) draftHandler {
	for _, route := range config.timers {
		if route.filter.Match([]byte(name)) {
			return route.handle
		}
	}
	return nil
}

func errNoTimerHandler(name string) error {
	return invalid(`no handler takes the timer %q; in a pattern of OnTimer, "*" is one segment between dots, and a final "#" is all the rest`, name)
}

// timerOrder is the payload of a timer task.
type timerOrder struct {
	// Fire is set only by FireTimer.
	Fire string `json:"fire,omitempty"`
}

// FireTimer fires a timer now instead of at its time, so that a test need not wait. c is the agent's own client.
// FireTimer returns when the handler's changes are stored and its messages are sent. The error has
// [client.CodeInvalidArgument] if the timer is not set, or its handler fails. Do not call it in a handler of the state.
func FireTimer(ctx context.Context, c *client.Client, name string) error {
	if name == "" {
		return invalid("the timer's name is empty")
	}
	id, err := CreateTask(ctx, c, client.TaskSpec{Type: timerTaskType}, timerOrder{Fire: name})
	if err != nil {
		return err
	}
	for {
		task, err := c.Task(ctx, id)
		switch {
		case err != nil:
			return err
		case task.Status == client.TaskCompleted:
			return nil
		case task.Status.Over():
			return invalid("%s", task.Reason)
		}
		delay.Sleep(ctx, firePollEvery) // the next request reports the end of ctx
	}
}

// scheduleTask makes the record's task fit its timers. The task that it creates is surplus until the record is stored.
func (cm *committer) scheduleTask(ctx context.Context, next *record, running string) error {
	name, earliest := next.earliestTimer()
	if name == "" {
		next.Task = timerTask{}
		return nil
	}
	now := time.Now()
	due := min(max(earliest, now.UnixMilli()), now.Add(maxTaskDelay).UnixMilli())
	switch {
	case next.Task.ID == "":
	case next.Task.ID == running:
		if earliest <= now.UnixMilli() && !cm.closing() {
			return nil // it continues with that timer
		}
	case next.Task.At <= due:
		open, err := cm.isOpen(ctx, next.Task)
		if open || err != nil {
			return err
		}
	}
	spec := client.TaskSpec{Type: timerTaskType, StartAt: time.UnixMilli(due), Attempts: timerTaskAttempts, Key: uuid.NewString()}
	return cm.persist(ctx, "creating the task for the timers", func() error {
		id, err := CreateTask(ctx, cm.client, spec, timerOrder{})
		next.Task, cm.openTask = timerTask{ID: id, At: due}, id
		return err
	})
}

// isOpen asks the gateway once in each session, and each time while the task is overdue. The task may have been
// cancelled, have used all its attempts, or have failed without a worker.
func (cm *committer) isOpen(ctx context.Context, t timerTask) (bool, error) {
	if t.ID == cm.openTask && time.Since(time.UnixMilli(t.At)) < overdueAfter {
		return true, nil
	}
	var task *client.TaskInfo
	err := cm.persist(ctx, "reading the task for the timers", func() (err error) {
		task, err = cm.client.Task(ctx, t.ID)
		return err
	})
	switch {
	case client.CodeOf(err) == client.CodeNotFound, err == nil && task.Status.Over():
		return false, nil
	case err != nil:
		return false, err
	}
	cm.openTask = t.ID
	return true, nil
}

// repairTask replaces the record's task if that has ended.
func (cm *committer) repairTask(ctx context.Context) error {
	if cm.record.Task.ID == "" {
		return nil
	}
	open, err := cm.isOpen(ctx, cm.record.Task)
	if open || err != nil {
		return err
	}
	next := cm.record.successor()
	next.Task = timerTask{}
	return cm.commit(ctx, next, "")
}

// cancelTask ignores a failure, which only leaves a surplus task. id may be "".
func (cm *committer) cancelTask(ctx context.Context, id string) {
	if id == "" {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, tidyTimeout)
	defer cancel()
	_, _ = cm.client.CancelTask(ctx, id, "the agent's timers have changed")
}

// runTimerTask fires timers until the record no longer names the task. Messages get their turn between two timers.
func (cm *committer) runTimerTask(ctx context.Context, task *client.TaskRun, order timerOrder) error {
	if task.Creator != cm.client.Address() {
		return client.Drop(errors.New("only the agent's own task fires its timers"))
	}
	run := &timerRun{committer: cm, task: task.ID}
	if order.Fire != "" {
		err := cm.transact(ctx, func() error { return run.fire(ctx, order.Fire) })
		return cmp.Or(err, run.failure)
	}
	for !run.finished {
		if !cm.sleep(ctx, time.Until(run.notBefore)) {
			return errors.New("the agent closed before its own clock had reached the timer")
		}
		if err := cm.transact(ctx, func() error { return run.step(ctx) }); err != nil {
			return err
		}
	}
	// The successor retries a failed timer. This task fails only to show the failure to operators.
	return client.Drop(run.failure)
}

// timerRun is one attempt of a timer task.
type timerRun struct {
	*committer
	task      string
	notBefore time.Time // of the next step
	failure   error     // of the first timer that has failed
	finished  bool
}

// step fires the earliest timer if it is due, and otherwise hands the timers to a successor.
func (r *timerRun) step(ctx context.Context) error {
	name, at := r.record.earliestTimer()
	switch now := time.Now().UnixMilli(); {
	case r.record.Task.ID != r.task:
		r.finished = true
	case now < r.record.Task.At:
		// This machine's clock is behind the gateway's, for which a successor would be due at once too.
		r.notBefore = time.UnixMilli(r.record.Task.At)
	case name != "" && at <= now:
		return r.fire(ctx, name)
	default:
		return r.commit(ctx, r.record.successor(), r.task)
	}
	return nil
}

// fire runs a timer's handler, and commits its draft or its failure.
func (r *timerRun) fire(ctx context.Context, name string) error {
	t, set := r.record.Timers[name]
	if !set {
		return fmt.Errorf("the timer %q is not set", name)
	}
	d := &draft{committer: r.committer, timer: name, key: "timer " + t.ID, next: r.record.successor(), trace: client.WithTraceOf(ctx)}
	delete(d.next.Timers, name)
	failure := r.callTimerHandler(ctx, d)
	if failure != nil {
		d.next = r.record.successor()
		postpone(&d.next, name, failure)
	}
	if err := r.commit(ctx, d.next, r.task); err != nil {
		return err
	}
	if failure != nil {
		_, retried := d.next.Timers[name]
		r.client.Logger().Error("a timer failed", "identity", r.client.Address(), "timer", name, "failures", t.Failures+1, "retried", retried, "error", failure)
		r.failure = cmp.Or(r.failure, fmt.Errorf("the timer %q failed: %w", name, failure))
	}
	return r.flush(ctx)
}

// callTimerHandler turns a panic into an error, because the other timers must still fire.
func (cm *committer) callTimerHandler(ctx context.Context, d *draft) (err error) {
	handle := cm.config.timerHandler(d.timer)
	if handle == nil {
		return errNoTimerHandler(d.timer)
	}
	defer func() {
		if recovered := recover(); recovered != nil {
			// The value may hold secrets, so only the log gets it.
			cm.client.Logger().Error("a timer's handler panicked", "identity", cm.client.Address(), "panic", fmt.Sprint(recovered), "stack", string(debug.Stack()))
			err = errors.New("the handler panicked")
		}
	}()
	if err := handle(ctx, d); err != nil {
		return err
	}
	return d.check()
}

// postpone moves a failed timer to its next try, or removes it if its handler wants none.
func postpone(next *record, name string, failure error) {
	if client.IsDrop(failure) || client.IsDeadLetter(failure) {
		delete(next.Timers, name)
		return
	}
	t := next.Timers[name]
	t.At = time.Now().Add(cmp.Or(client.RetryAfterOf(failure), timerBackoff.Delay(t.Failures))).UnixMilli()
	t.Failures++
	next.Timers[name] = t
}
