package dispatch

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
)

// A message or a task that crashes a host takes the work of all its agents with it. They would return together, and
// all reach their limit of crashes. So the launch of an agent whose work has lost two hosts in a row is a suspect
// ([store.Spec.Suspicion]), and a new host has only one suspect on trial. The others stay queued, where a further
// crash does not count against them. Each trial that the host survives makes room for another one, so the agents
// return quickly if none of them is guilty. Launches without a suspicion never wait.

const (
	// A suspect may be waiting for another one, so a trial ends after suspectPatience. If the suspect has lost
	// lastChanceLosses hosts, one more loss would make its message a dead letter, so it has lastChancePatience.
	lastChanceLosses   = 3
	lastChancePatience = 5 * time.Minute
	// guiltyLosses is the number of losses that explains those of the other suspects.
	guiltyLosses = 4
	// maxTrials bounds the trials of one host, and so the suspects that one crash can bring to their last chance.
	maxTrials = 32
	// lastChanceClaim is how long a waiting last chance keeps further trials from a host. It exceeds the interval at
	// which the dispatcher offers a queued launch again.
	lastChanceClaim = 2 * time.Second
)

// trialBackoff spaces the dispatcher's questions whether a suspect has finished its work.
var trialBackoff = delay.Exponential{First: 20 * time.Millisecond, Max: 500 * time.Millisecond}

// trials is what a host's worker knows about suspects. workers.mu guards it.
type trials struct {
	open     map[string]openTrial // by the id of the launch
	finished int
	// claimedAt is when a last chance has last found no room.
	claimedAt time.Time
	// acquittedAt is when the last trial of a guilty suspect has ended.
	acquittedAt time.Time
}

type openTrial struct {
	until      time.Time // the end of the patience with the suspect
	lastChance bool
}

// lossesOf returns 0 for a launch that is no suspect.
func lossesOf(launch *store.Task) int {
	if suspicion := launch.Spec.Suspicion; suspicion != nil {
		return suspicion.Losses
	}
	return 0
}

// needsTrial reports whether a launch needs room among the host's trials. An acquittal does not cover a
// suspect's last chance, because there may be a second guilty one.
func (ts *trials) needsTrial(launch *store.Task, losses int) bool {
	return losses >= lastChanceLosses || losses > 0 && launch.CreatedAt.After(ts.acquittedAt)
}

// admit reports whether a suspect can begin its trial. A last chance shares the host with no other trial. If it has to
// wait, admit records that, and lets the running trials end without successors.
func (ts *trials) admit(losses int) bool {
	running := 0
	for _, open := range ts.open {
		if !time.Now().Before(open.until) {
			continue
		}
		if open.lastChance {
			return false
		}
		running++
	}
	if losses < lastChanceLosses {
		return running < min(1+ts.finished, maxTrials) && time.Since(ts.claimedAt) >= lastChanceClaim
	}
	if running > 0 {
		ts.claimedAt = time.Now()
	}
	return running == 0
}

// beginTrial takes room from further suspects until the agent has finished its suspected work. The caller holds workers.mu.
func (w *Worker) beginTrial(launch *store.Task, losses int) {
	patience, lastChance := suspectPatience, losses >= lastChanceLosses
	if lastChance {
		patience = lastChancePatience
	}
	if w.trials.open == nil {
		w.trials.open = map[string]openTrial{}
	}
	w.trials.open[launch.ID] = openTrial{until: time.Now().Add(patience), lastChance: lastChance}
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
	ts := &t.host.trials
	switch open, found := ts.open[t.launch.ID]; {
	case t.host.left || !found:
	case (suspected || err != nil) && time.Now().Before(open.until):
		d.planCheck(t)
	default:
		delete(ts.open, t.launch.ID)
		ts.finished++
		if !suspected && lossesOf(t.launch) >= guiltyLosses {
			ts.acquittedAt = d.o.Now()
		}
		d.later.serveLaunches()
	}
}
