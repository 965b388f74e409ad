package agent

import (
	"context"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/internal/taskkey"
)

// One delayed task, which the record names, stands for all timers of an agent. It is due no later than the earliest
// timer, so postponing a timer needs no new task. Its handler fires the due timers, and leaves a successor for the
// others. Any other task of the type is surplus, and fires nothing.
//
// A workspace has a limit of delayed tasks, and only an agent's first timer waits for it. At the limit, the agent
// replaces its task with one that starts at once, which is not a delayed task. A running task that gets no successor
// stands in for it: it keeps running, fires the timers at their times, and asks again with a backoff.

const (
	timerTaskType = "aether.timer"
	// timerTaskAttempts is the most that the gateway allows. A crash uses one, but a timer's failure does not.
	timerTaskAttempts = 100
	// maxTaskDelay is within the gateway's limit of a year. A later timer takes several tasks.
	maxTaskDelay = 360 * 24 * time.Hour
	// overdueAfter is how long after its time a timer task is assumed to be still open.
	overdueAfter = time.Minute
)

// scheduleTask makes the record's task fit its timers. The task that it creates is surplus until the record is stored.
func (cm *committer) scheduleTask(ctx context.Context, next *record, run *timerRun) error {
	name, earliest := next.earliestTimer()
	if name == "" {
		next.Task = timerTask{}
		return nil
	}
	now := time.Now()
	due := min(max(earliest, now.UnixMilli()), now.Add(maxTaskDelay).UnixMilli())
	switch {
	case next.Task.ID == "":
	case run.is(next.Task):
		if earliest <= now.UnixMilli() && !cm.closing() {
			return nil // it continues with that timer
		}
	case next.Task.At <= due:
		open, err := cm.isOpen(ctx, next.Task)
		if open || err != nil {
			return err
		}
	}
	return cm.replaceTask(ctx, next, time.UnixMilli(due), run)
}

// replaceTask gives a record a task that runs no later than due.
func (cm *committer) replaceTask(ctx context.Context, next *record, due time.Time, run *timerRun) error {
	create := func(spec client.TaskSpec, at time.Time) error {
		spec.Type, spec.Attempts = timerTaskType, timerTaskAttempts
		id, err := CreateTask(taskkey.Drawn(ctx), cm.client, spec, timerOrder{})
		if err == nil {
			next.Task, cm.openTask = timerTask{ID: id, At: at.UnixMilli()}, id
		}
		return err
	}
	delayed := client.TaskSpec{StartAt: due, Key: uuid.NewString()}
	immediate := client.TaskSpec{For: cm.client.Address(), SeparateLaunch: true, Key: uuid.NewString()}
	return cm.persist(ctx, "creating the task for the timers", func() error {
		err := create(delayed, due)
		switch {
		case !atQuota(err) || next.Task.ID == "":
		case run.is(next.Task) && !run.worn:
			run.standIn(due, err)
			return nil
		case create(immediate, time.Now()) == nil:
			return nil
		}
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

// reschedule stores the record with another task, if its timers need one. run is as in commit.
func (cm *committer) reschedule(ctx context.Context, run *timerRun) error {
	next := cm.record.successor()
	err := cm.scheduleTask(ctx, &next, run)
	if err != nil || next.Task == cm.record.Task {
		return err
	}
	return cm.store(ctx, next, run)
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
