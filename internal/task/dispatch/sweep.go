package dispatch

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	// sweepPage is the number of tasks or queues that one query of a sweep reads. maxPages bounds
	// the pages of queues.
	sweepPage = 200
	maxPages  = 20
	// repairEvery is the interval of the jobs that make up for lost notices and dead gateways.
	repairEvery = 3 * time.Second
	// overdueAfter is when every gateway handles a due task, because the elected one may be unable
	// to accept connections.
	overdueAfter = 10 * time.Second
)

// Jobs returns the periodic work of the dispatcher. It repairs whatever a lost notice, a failed write or
// a dead gateway leaves behind.
func (d *Dispatcher) Jobs() []maintenance.Job {
	jobs := []maintenance.Job{
		{Name: "track uptime", Every: time.Second, Run: maintenance.Func(func() { d.accepting() })},
		{Name: "adopt the tasks of new workers", Every: time.Second, Run: maintenance.Func(d.later.adoptNew)},
		{Name: "assign queued launches", Every: time.Second, Run: maintenance.Func(d.later.serveLaunches)},
		{Name: "announce hosts", Every: time.Second, Run: maintenance.Func(d.later.announceHosts)},
		{Name: "withdraw unclaimed calls", Every: time.Second, Run: maintenance.Func(d.withdrawUnclaimed)},
		{Name: "release idle parents", Every: time.Second, Run: d.releaseIdleParents},
		{Name: "offer held calls", Every: time.Second, Run: d.sweepHeld},
		{Name: "revoke task tokens", Every: time.Second, Run: d.revokeTokens},
		{Name: "reconcile the tasks of this gateway", Every: repairEvery, Run: d.repairLocal},
		{Name: "handle task deadlines", Every: time.Second, Wake: d.timers.sweepNow, Elected: true, Run: func(ctx context.Context) error {
			return d.sweepDue(ctx, timerLookahead)
		}},
		{Name: "dispatch queued tasks", Every: repairEvery, Elected: true, Run: d.repairCluster},
		{Name: "explain queued launches", Every: explainAfter, Elected: true, Run: d.explainQueuedLaunches},
	}
	for i := range jobs {
		jobs[i].Timeout = storeTimeout
	}
	return jobs
}

// repairLocal is the part of the repair that every gateway does.
func (d *Dispatcher) repairLocal(ctx context.Context) error {
	d.announcePins()
	d.reconcile(ctx)
	return errors.Join(d.servePools(ctx), d.sweepWaits(ctx), d.sweepDue(ctx, -overdueAfter))
}

// repairCluster is the part of the repair that the elected gateway does.
func (d *Dispatcher) repairCluster(ctx context.Context) error {
	d.releaseOrphans(ctx)
	return errors.Join(d.endAbandoned(ctx), d.sweepTargets(ctx), d.launchPools(ctx), d.sweepSelfAssigned(ctx), d.failLongQueued(ctx))
}

// sweepDue handles the tasks whose deadline is at most some time ahead, which may be negative. A task that is not
// due yet may get a timer.
//
// A gateway that accepts no connections cannot judge an absent worker, and may not have loaded the permissions that a
// delayed task needs. It leaves those tasks to the others. It may be the elected one, so it still ends sleeps and backoffs.
func (d *Dispatcher) sweepDue(ctx context.Context, ahead time.Duration) error {
	// A late page would run into the job's timeout, with its writes in flight. The next run continues.
	for began := time.Now(); ctx.Err() == nil && time.Since(began) < storeTimeout/2; {
		since, accepting := d.accepting()
		now := d.o.Now()
		due, err := d.o.Store.DueTasks(ctx, now.Add(ahead), sweepPage)
		if err != nil {
			d.uptime.interrupt(d.o.Now())
			return err
		}
		var wakes sync.WaitGroup // concurrent writes of calls share a statement
		remaining := 0           // the next query would return these tasks again
		for i := range due {
			switch t := &due[i]; {
			case t.DueAt.After(now):
				remaining++
				if !isShortWait(t) {
					d.setTimer(t)
				}
			case t.Delayed() && !accepting:
				remaining++
			case t.Delayed():
				wakes.Go(func() { d.endDelay(ctx, t) })
			case t.IsCall() && machine.OnlyTimeDecides(t, now):
				wakes.Go(func() { d.due(ctx, t, since) })
			case accepting || machine.OnlyTimeDecides(t, now):
				d.due(ctx, t, since)
			default:
				remaining++
			}
		}
		wakes.Wait()
		if len(due) < sweepPage {
			break
		}
		if last := due[sweepPage-1].DueAt; last.After(now) { // the tasks beyond this page have no timers
			d.timers.sweepAfter(last.Sub(d.o.Now()))
		}
		if remaining > 0 {
			break
		}
		d.yieldToChores(ctx)
	}
	return nil
}

// yieldToChores waits until the chores that are queued now have begun. A woken call can need a chore for its
// conversation, and thousands of those would hold up the assignment of all other calls.
func (d *Dispatcher) yieldToChores(ctx context.Context) {
	reached := make(chan struct{})
	d.later.signal(reached)
	select {
	case <-reached:
	case <-ctx.Done():
	}
}

// due handles a task whose deadline has passed. The gateway has accepted connections since the
// given time.
func (d *Dispatcher) due(ctx context.Context, t *store.Task, since time.Time) {
	in := machine.Deadline{Rev: t.Rev, AcceptingSince: since, Exited: t.State == store.TaskAssigned && d.processExited(ctx, t)}
	if !t.SilentSince.IsZero() {
		in.Silence = d.silenceOf(ctx, t)
	}
	switch {
	case t.Held() && t.State == store.TaskHibernated:
		_, err := d.tasks.Change(ctx, t.ID, d.endOfBackoff(ctx, t))
		d.o.LogFailure("offering a held call failed", err)
		return
	case t.Spared != "" && t.State.Over():
		d.o.LogFailure("erasing a clean-up failed", d.tasks.EraseTree(ctx, t.ID))
		return
	case machine.AwaitsLingering(t):
		in.Lingers = d.Lingers(ctx, t.AssignedTo)
	case t.Launch != "":
		in.Worker = d.presenceOf(machine.LaunchedIdentity(t))
	case t.DisconnectedAt.IsZero(), machine.Suspended(t.State), !d.o.Machine.Extension(t, since, d.o.Now()).IsZero():
	case d.recall(ctx, t): // its worker is back, and has failed to adopt it
		return
	}
	_, err := d.tasks.Change(ctx, t.ID, in)
	d.o.LogFailure("advancing a due task failed", err)
}

// servePools assigns the queued tasks of the pools that have a local worker with room.
func (d *Dispatcher) servePools(ctx context.Context) error {
	d.workers.mu.Lock()
	idle := len(d.workers.pools) == 0
	d.workers.mu.Unlock()
	if idle {
		return nil
	}
	return eachQueue(ctx, d.o.Store.QueuedPools, func(p store.Pool) {
		for _, calls := range []bool{false, true} {
			if best, _ := d.workers.bestOfPool(candidateRequest{Pool: p, Calls: calls}); best.Identity != "" {
				d.later.servePool(poolQueue{pool: p, calls: calls})
			}
		}
	})
}

// launchPools repeats the launches of pools with queued calls.
func (d *Dispatcher) launchPools(ctx context.Context) error {
	return eachQueue(ctx, d.o.Store.QueuedPools, func(p store.Pool) {
		if d.launchable(p.Workspace, p.Implementation) {
			d.later.servePool(poolQueue{pool: p, calls: true})
		}
	})
}

// sweepTargets serves the queues of the identities that are online or can be launched.
func (d *Dispatcher) sweepTargets(ctx context.Context) error {
	return eachQueue(ctx, d.o.Store.QueuedTargets, func(target string) {
		online, certain := d.o.Presence.Held(target)
		if to, ok := addressOf(target); online || ok && certain && d.launchable(to.Workspace(), to.Implementation()) {
			d.later.serveBothQueues(target)
		}
	})
}

// eachQueue calls f for the queues that list returns, page by page.
func eachQueue[Q any](ctx context.Context, list func(ctx context.Context, after Q, limit int) ([]Q, error), f func(Q)) error {
	var after Q
	for range maxPages {
		queues, err := list(ctx, after, sweepPage)
		for _, after = range queues {
			f(after)
		}
		if len(queues) < sweepPage {
			return err
		}
	}
	return nil
}

// sweepSelfAssigned returns queued self-assigned tasks to their creators.
func (d *Dispatcher) sweepSelfAssigned(ctx context.Context) error {
	own, err := d.o.Store.QueuedTasks(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskSelf}}, sweepPage)
	for i := range own {
		d.Dispatch(&own[i])
	}
	return err
}

// failLongQueued fails the tasks that have been queued for longer than Retention.
func (d *Dispatcher) failLongQueued(ctx context.Context) error {
	expired := d.o.Now().Add(-d.o.Machine.Retention)
	if d.interrupted(expired) {
		return nil
	}
	old, err := d.o.Store.TasksQueuedBefore(ctx, expired, sweepPage)
	admitted, heldBack := admittedCalls{}, heldBackQueues{}
	for i := range old {
		ahead, err := d.exclusiveBefore(ctx, &old[i], admitted)
		if err != nil {
			return err
		}
		until, err := d.heldBackUntil(ctx, &old[i], heldBack)
		if err != nil {
			return err
		}
		_, err = d.tasks.Change(ctx, old[i].ID, machine.QueueTimeout{BehindExclusive: ahead != "", HeldBackUntil: until})
		d.o.LogFailure("ending an overdue queued task failed", err)
	}
	return err
}
