package agent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

const (
	// firePollEvery is how often FireTimer checks whether its task has ended.
	firePollEvery = 10 * time.Millisecond
	// maxStandInPause bounds the pause before the next attempt of a task that a close has found without a successor.
	// A timer that is moved forward meanwhile can be that late.
	maxStandInPause = 30 * time.Second
)

var timerBackoff = delay.Exponential{First: time.Second, Max: time.Hour}

type timerRoute struct {
	pattern    string
	filter     *subject.Filter
	handle     draftHandler
	isDeadline bool
}

func (config *stateConfig) addTimerRoute(route timerRoute) {
	if slices.ContainsFunc(config.timers, func(other timerRoute) bool { return other.pattern == route.pattern }) {
		panic(fmt.Sprintf("agent: the timer %q already has a handler", route.pattern))
	}
	route.filter = mustCompile(route.pattern)
	config.timers = append(config.timers, route)
}

// timerRoute returns nil if no pattern matches.
func (config *stateConfig) timerRoute(name string) *timerRoute {
	if _, isJoin := groupOfTimer(name); isJoin {
		return &timerRoute{handle: runJoin, isDeadline: true}
	}
	for i := range config.timers {
		if route := &config.timers[i]; route.filter.Match([]byte(name)) {
			return route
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
	id, err := CreateTask(taskkey.Drawn(ctx), c, client.TaskSpec{Type: timerTaskType}, timerOrder{Fire: name})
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

// runTimerTask fires timers until the record no longer names the task. Messages get their turn between two timers.
func (cm *committer) runTimerTask(ctx context.Context, task *client.TaskRun, order timerOrder) error {
	if task.Creator != cm.client.Address() {
		return client.Drop(errors.New("only the agent's own task fires its timers"))
	}
	run := &timerRun{committer: cm, task: task.ID, worn: task.Attempt > timerTaskAttempts/2, suspect: task.Attempt >= suspectAttempt}
	if order.Fire != "" {
		err := cm.transactAndJoin(ctx, run, time.Time{}, func() error { return run.fire(ctx, order.Fire) })
		return cmp.Or(err, run.failure)
	}
	if !run.worn {
		defer count(&cm.quota.resumable)()
	}
	for !run.finished {
		if err := run.pause(ctx); err != nil {
			return err
		}
		if err := cm.transactAndJoin(ctx, run, time.Time{}, func() error { return run.step(ctx) }); err != nil {
			return err
		}
	}
	// The successor retries a failed timer. This task fails only to show the failure to operators.
	return client.Drop(run.failure)
}

// timerRun is one attempt of a timer task.
type timerRun struct {
	*committer
	task string
	// worn means that the task has used half of its attempts. It no longer spends any on giving way to other agents.
	worn      bool
	suspect   bool // earlier attempts may have ended with their process
	inbox     inboxWatch
	notBefore time.Time // of the next step
	failure   error     // of the first timer that has failed
	finished  bool

	// refusal is set if a quota has denied the last step a successor, for a timer that is due at standsInUntil.
	refusal       error
	refusals      int
	standsInUntil time.Time
}

// is reports whether r, which may be nil, runs a task.
func (r *timerRun) is(t timerTask) bool { return r != nil && r.task == t.ID }

// standIn keeps the running task in place of its successor. The next step asks again, or fires the timer that is due.
func (r *timerRun) standIn(due time.Time, refusal error) {
	if r.refusals == 0 {
		r.client.Logger().Warn("the agent cannot create the next task for its timers, so the present one keeps running", "identity", r.client.Address(), "error", refusal)
	}
	r.notBefore = time.Now().Add(min(retryBackoff.Delay(r.refusals), time.Until(due)))
	r.refusal, r.refusals, r.standsInUntil = refusal, r.refusals+1, due
}

// pause waits for the next step. It does not hold the lock, so the agent handles its messages meanwhile.
func (r *timerRun) pause(ctx context.Context) error {
	if r.inbox.wanted {
		r.watchInbox(ctx)
		return ctx.Err()
	}
	if r.refusal == nil {
		if !r.sleep(ctx, time.Until(r.notBefore), nil) {
			return errors.New("the agent closed before its own clock had reached the timer")
		}
		return nil
	}
	defer count(&r.quota.standIns)()
	if r.closing() || !r.sleep(ctx, time.Until(r.notBefore), r.hastened) {
		err := fmt.Errorf("the agent closed before it could create the next task for its timers: %w", r.refusal)
		return client.RetryAfter(err, min(max(time.Until(r.standsInUntil), time.Second), maxStandInPause))
	}
	r.refusal, r.notBefore = nil, time.Time{}
	return nil
}

// step fires a timer that is due, waits for the messages before it, or hands the timers to a successor.
func (r *timerRun) step(ctx context.Context) error {
	now := time.Now().UnixMilli()
	ready, _ := r.record.earliestOf(func(name string, t timer) bool { return t.At <= now && r.mayFire(name, t) })
	switch first, firstAt := r.record.earliestTimer(); {
	case !r.is(r.record.Task):
		r.finished = true
	case now < r.record.Task.At:
		// This machine's clock is behind the gateway's, for which a successor would be due at once too.
		r.notBefore = time.UnixMilli(r.record.Task.At)
	case ready != "":
		return r.fire(ctx, ready)
	case first != "" && firstAt <= now && !r.closing():
		r.awaitMessages(now)
	default:
		return r.reschedule(ctx, r)
	}
	return nil
}

// fire runs a timer of the record.
func (r *timerRun) fire(ctx context.Context, name string) error {
	t, set := r.record.Timers[name]
	if !set {
		return fmt.Errorf("the timer %q is not set", name)
	}
	r.inbox.questions = 0
	failure := r.obstacle(name, t)
	if failure == nil {
		if err := r.countCrash(ctx, name); err != nil {
			return err
		}
	}
	return r.runTimer(ctx, r, name, failure)
}

// runTimer runs a timer's handler unless the timer has failed already, and commits its draft or its failure. run is as
// in commit.
func (cm *committer) runTimer(ctx context.Context, run *timerRun, name string, failure error) error {
	t := cm.record.Timers[name]
	d := &draft{committer: cm, timer: name, key: "timer " + t.ID, next: cm.record.successor(), trace: client.WithTraceOf(ctx)}
	if group, isJoin := groupOfTimer(name); isJoin {
		d.key = "tasks " + cm.record.Groups[group].ID
	}
	delete(d.next.Timers, name)
	if failure == nil {
		failure = cm.callTimerHandler(ctx, d)
	}
	if failure != nil {
		d.next = cm.record.successor()
		postpone(&d.next, name, failure)
	}
	if err := cm.commit(ctx, d.next, run); err != nil {
		return err
	}
	if failure != nil {
		_, retried := d.next.Timers[name]
		cm.client.Logger().Error("a timer failed", "identity", cm.client.Address(), "timer", name, "failures", t.Failures+1, "retried", retried, "error", failure)
		if run != nil {
			run.failure = cmp.Or(run.failure, fmt.Errorf("the timer %q failed: %w", name, failure))
		}
	}
	return cm.flush(ctx)
}

// obstacle returns why a timer fails without a run of its handler, or nil.
func (r *timerRun) obstacle(name string, t timer) error {
	switch {
	case r.config.timerRoute(name) == nil:
		return errNoTimerHandler(name)
	case t.Crashes >= maxCrashes:
		return errCrashes
	}
	return nil
}

// callTimerHandler turns a panic into an error, because the other timers must still fire.
func (cm *committer) callTimerHandler(ctx context.Context, d *draft) (err error) {
	defer func() {
		if recovered := recover(); recovered != nil {
			// The value may hold secrets, so only the log gets it.
			cm.client.Logger().Error("a timer's handler panicked", "identity", cm.client.Address(), "panic", fmt.Sprint(recovered), "stack", string(debug.Stack()))
			err = errors.New("the handler panicked")
		}
	}()
	run := taskkey.BeginAutomatic(ctx, taskkey.Name(d.key), 0)
	defer run.End()
	if err := cm.config.timerRoute(d.timer).handle(run, d); err != nil {
		return err
	}
	return d.check()
}

// postpone moves a failed timer to its next try, or removes it if its handler wants none.
func postpone(next *record, name string, failure error) {
	if client.IsDrop(failure) || client.IsDeadLetter(failure) {
		delete(next.Timers, name)
		if group, isJoin := groupOfTimer(name); isJoin {
			next.closeGroup(group, keepTasks)
		}
		return
	}
	t := next.Timers[name]
	t.Crashes = 0
	if errors.Is(failure, errCrashes) {
		t.Crashes, t.Failures = maxCrashes-1, max(t.Failures, crashFailures)
	}
	t.At = time.Now().Add(cmp.Or(client.RetryAfterOf(failure), timerBackoff.Delay(t.Failures))).UnixMilli()
	t.Failures++
	next.Timers[name] = t
}
