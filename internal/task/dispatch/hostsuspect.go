package dispatch

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A message or a task that crashes a host takes the work of all its agents with it. They would return together, and
// all reach their limit of crashes. So the launch of an agent whose work has lost two hosts in a row is a suspect
// ([machine.Spec.Suspicion]), and a host has only one suspect on trial at a time. The others stay queued, where a
// further crash does not count against them. Launches without a suspicion never wait.

const (
	// A suspect may be waiting for another one, so a trial ends after suspectPatience. If the suspect has lost
	// lastChanceLosses hosts, one more loss would make its message a dead letter, so it has lastChancePatience.
	lastChanceLosses   = 3
	lastChancePatience = 5 * time.Minute
	// guiltyLosses is the number of losses that explains those of the other suspects.
	guiltyLosses = 4
)

// trialBackoff spaces the dispatcher's questions whether a suspect has finished its work.
var trialBackoff = delay.Exponential{First: 20 * time.Millisecond, Max: 500 * time.Millisecond}

// trials is what a host's worker knows about suspects. workers.mu guards it.
type trials struct {
	current *store.Task // the launch of the suspect that is on trial, or nil
	until   time.Time   // the end of the patience with it
	// acquittedAt is when the last trial of a guilty suspect has ended.
	acquittedAt time.Time
}

// lossesOf returns 0 for a launch that is no suspect.
func lossesOf(launch *store.Task) int {
	if suspicion := machine.SpecOf(launch).Suspicion; suspicion != nil {
		return suspicion.Losses
	}
	return 0
}

// needsTrial reports whether a launch may share the host with no other suspect. An acquittal does not cover a
// suspect's last chance, because there may be a second guilty one.
func (ts *trials) needsTrial(launch *store.Task, losses int) bool {
	return losses >= lastChanceLosses || losses > 0 && launch.CreatedAt.After(ts.acquittedAt)
}

func (ts *trials) running() bool { return ts.current != nil && time.Now().Before(ts.until) }

// beginTrial keeps further suspects from a host until the agent has finished its suspected work. The caller holds workers.mu.
func (w *Worker) beginTrial(launch *store.Task, losses int) {
	patience := suspectPatience
	if losses >= lastChanceLosses {
		patience = lastChancePatience
	}
	w.trials.current, w.trials.until = launch, time.Now().Add(patience)
	w.d.planCheck(trial{host: w, launch: launch})
}

type trial struct {
	host   *Worker
	launch *store.Task
	checks int
}

func (d *Dispatcher) planCheck(t trial) {
	wait := trialBackoff.Delay(t.checks)
	t.checks++
	time.AfterFunc(wait, func() { d.later.checkTrial(t) })
}

// checkTrial ends a trial, or plans its next check.
func (d *Dispatcher) checkTrial(ctx context.Context, t trial) {
	suspected, err := d.Launcher().Suspected(ctx, t.launch)
	d.o.LogFailure("reading the work of a suspect failed; retrying", err)
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	switch ts := &t.host.trials; {
	case t.host.left || ts.current != t.launch:
	case (suspected || err != nil) && ts.running():
		d.planCheck(t)
	default:
		if ts.current = nil; !suspected && lossesOf(t.launch) >= guiltyLosses {
			ts.acquittedAt = d.o.Now()
		}
		d.later.serveLaunches()
	}
}
