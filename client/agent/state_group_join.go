package agent

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

// A join is the handler of a timer that is named after its group. Normally that timer is never set: the message or the
// task that has completed the group fires it at once, and stays open until the join is stored. The agent sets the timer
// to retry a join that has failed, and to wait for the messages about tasks that have left no end.

// joinTimerPrefix and a group's name are the name of its timer.
const joinTimerPrefix = "aether.join/"

func groupOfTimer(timer string) (name string, ok bool) {
	return strings.CutPrefix(timer, joinTimerPrefix)
}

// transactAndJoin is transact for a function that settles a message, or takes a step of the timer task run. It then
// joins the groups that have ended. heardUntil is the time of the message, or zero.
func (cm *committer) transactAndJoin(ctx context.Context, run *timerRun, heardUntil time.Time, work func() error) error {
	var result error
	settled := false
	err := cm.transact(ctx, func() error {
		if !settled { // a conflict of the join must not repeat the work
			err := work()
			if err != nil && !client.IsDeadLetter(err) { // a request whose reply is denied has stored its changes
				return err
			}
			result, settled = err, true
		}
		return cm.joinEnded(ctx, run, heardUntil)
	})
	return cmp.Or(err, result)
}

// endedGroups returns the sorted names of the groups without an open task whose tallies meet a condition.
func (cm *committer) endedGroups(selects func(*tally) bool) (names []string) {
	for name, g := range cm.record.Groups {
		if t := cm.tallies[g.ID]; t.ended() >= g.Size && selects(t) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// joinEnded does not let a join overtake the messages that were stored before its group's last end. A group that a join
// leaves complete gets a timer, so that joins which start empty groups cannot keep the lock.
func (cm *committer) joinEnded(ctx context.Context, run *timerRun, heardUntil time.Time) error {
	isDue := func(t *tally) bool {
		return len(t.gone) == 0 && (len(t.unheard) == 0 || !t.lastUnheard.After(heardUntil))
	}
	for _, name := range cm.endedGroups(isDue) {
		if t := cm.record.Timers[joinTimerPrefix+name]; t.Failures+t.Crashes > 0 { // it waits for its next try
			continue
		}
		err := cm.runTimer(ctx, run, joinTimerPrefix+name, nil)
		if err != nil {
			return err
		}
	}
	return cm.scheduleJoins(ctx, run, func(t *tally) bool { return len(t.gone) > 0 || len(t.unheard) == 0 })
}

// scheduleJoins sets the timers of some groups that have ended.
func (cm *committer) scheduleJoins(ctx context.Context, run *timerRun, selects func(*tally) bool) error {
	names := slices.DeleteFunc(cm.endedGroups(selects), func(name string) bool {
		_, set := cm.record.Timers[joinTimerPrefix+name]
		return set
	})
	if len(names) == 0 {
		return nil
	}
	next := cm.record.successor()
	for _, name := range names {
		next.Timers[joinTimerPrefix+name] = timer{At: time.Now().UnixMilli(), ID: uuid.NewString()}
	}
	return cm.commit(ctx, next, run)
}

// resumeJoins schedules the joins of the groups that had ended when the session began, if no waiting message joins them.
func (cm *committer) resumeJoins(ctx context.Context) error {
	began := time.Now().UnixMilli()
	for questions := 0; cm.askInbox(ctx, inboxBackoff.Delay(questions)) < began; questions++ {
		if ctx.Err() != nil || cm.closing() {
			return ctx.Err()
		}
	}
	return cm.transact(ctx, func() error { return cm.scheduleJoins(ctx, nil, anyTally) })
}

func anyTally(*tally) bool { return true }

// runJoin is the handler of a group's timer. It does nothing if the group is gone, or has an open task again.
func runJoin(ctx context.Context, d *draft) error {
	cm := d.committer
	name, _ := groupOfTimer(d.timer)
	g, open := d.next.Groups[name]
	if !open {
		return nil
	}
	route := cm.config.groupRoute(name)
	if route == nil {
		return errNoGroupHandler(name)
	}
	ends, err := cm.readEnds(ctx, g)
	if err != nil {
		return err
	}
	if index := slices.IndexFunc(ends, func(end endNotice) bool { return !end.Status.Over() }); index >= 0 {
		cm.tallies[g.ID].reopen(index)
		return nil
	}
	d.timer, d.group = "", name
	d.next.closeGroup(name, keepTasks)
	return route.handle(ends)(ctx, d)
}
