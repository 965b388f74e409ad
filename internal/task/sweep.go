package task

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// maxDue is how many due tasks one round handles.
	maxDue = 200
	// maxPurged is how many events of expired tasks one round deletes.
	maxPurged = 30_000
	// serveEvery, gatewaysEvery and expireEvery count ticks.
	serveEvery    = 3
	gatewaysEvery = 3
	expireEvery   = 60
	// renotifyAfter is the delay before an unconfirmed notice to a creator is repeated.
	renotifyAfter = 15 * time.Second
	// overdueAfter is when every gateway handles a due task, because the elected
	// one may be unable to accept connections.
	overdueAfter = 10 * time.Second
)

// tick runs the periodic work until the service closes.
func (s *Service) tick() {
	tick := time.NewTicker(s.o.Sweep)
	defer tick.Stop()
	for n, last := 1, time.Now(); ; n++ {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
		}
		if time.Since(last) > s.o.Sweep+2*storeTimeout { // the process was suspended
			s.uptime.interrupt(s.o.Now())
		}
		last = time.Now()
		s.round(n)
	}
}

// round is the work of the nth tick.
func (s *Service) round(n int) {
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	s.accepting()
	s.writeHeartbeats(ctx)
	s.writeNotified(ctx)
	s.publishReports()
	s.chores.add(chore{kind: choreAdopt})
	if n%serveEvery == 0 {
		s.reconcile(ctx)
		s.servePools(ctx)
	}
	switch {
	case s.elected():
		s.sweep(ctx, n)
	case n%serveEvery == 0:
		s.sweepDue(ctx, overdueAfter)
	}
}

// elected reports whether this gateway has the lowest id, and so sweeps for the cluster. It is
// true while presence is uncertain. Several gateways may then sweep, which is safe because
// revisions guard every change.
func (s *Service) elected() bool {
	self := s.o.Presence.Self().ID
	list, certain := s.o.Presence.Instances()
	if !certain {
		return true
	}
	for _, i := range list {
		if i.ID < self {
			return false
		}
	}
	return true
}

// sweep is the elected gateway's part of the nth tick.
func (s *Service) sweep(ctx context.Context, n int) {
	if !s.sweepDue(ctx, 0) {
		return
	}
	if n%gatewaysEvery == 0 {
		s.releaseOrphans(ctx)
	}
	if n%serveEvery == 0 {
		s.sweepQueues(ctx)
		s.launchPools(ctx)
		_, err := s.o.Store.PurgeTaskEvents(ctx, maxPurged)
		s.logFailure("deleting the events of expired tasks failed", err)
	}
	if n%expireEvery == 1 {
		_, err := s.o.Store.ExpireTasks(ctx, s.o.Now().Add(-s.o.Retention))
		s.logFailure("deleting expired tasks failed", err)
	}
}

// sweepDue handles the tasks whose deadline passed at least overdue ago. It returns false if
// the store failed.
func (s *Service) sweepDue(ctx context.Context, overdue time.Duration) bool {
	for ctx.Err() == nil {
		since, ok := s.accepting()
		if !ok {
			break
		}
		due, err := s.o.Store.DueTasks(ctx, s.o.Now().Add(-overdue), maxDue)
		if err != nil {
			s.uptime.interrupt(s.o.Now())
			s.logFailure("reading due tasks failed", err)
			return false
		}
		for i := range due {
			s.due(ctx, &due[i], since)
		}
		if len(due) < maxDue {
			break
		}
	}
	return true
}

// due handles a task whose deadline has passed. The gateway has accepted connections since the
// given time.
func (s *Service) due(ctx context.Context, due *store.Task, since time.Time) {
	until := s.extension(due, since, s.o.Now())
	if until.IsZero() && !Suspended(due.State) {
		if due.Launch != "" && s.launcher() != nil {
			s.launcher().Due(ctx, *due)
			return
		}
		if due.Launch == "" && !due.DisconnectedAt.IsZero() && s.recall(ctx, due) {
			return
		}
	}
	stored, err := s.Change(ctx, due.ID, func(t *store.Task) error {
		switch {
		case t.Rev != due.Rev:
			return ErrUnchanged // the next sweep decides again
		case !until.IsZero():
			t.DueAt = until
			return nil
		}
		return s.expire(t, s.o.Now())
	})
	s.logFailure("advancing a due task failed", err)
	if err == nil && due.State == store.TaskQueued && stored.State == store.TaskQueued && stored.DueAt.IsZero() {
		s.dispatch(&stored)
	}
}

// expire is the change of a task whose deadline has passed.
func (s *Service) expire(t *store.Task, now time.Time) error {
	switch {
	case t.State == store.TaskQueued, t.State.Over(): // a backoff is over
		t.DueAt = time.Time{}
		return nil
	case Suspended(t.State):
		if !t.DisconnectedAt.IsZero() {
			t.Launch = ""
		}
		return s.expireWait(t, now)
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf && t.Launch == "":
		return Move(t, Requeue, "its worker disconnected", now)
	}
	return s.fail(t, "its worker did not reconnect in time")
}

// releaseOrphans releases the tasks that dead gateways held.
func (s *Service) releaseOrphans(ctx context.Context) {
	held, err := s.o.Store.TaskGateways(ctx)
	if err != nil {
		s.logFailure("reading the gateways that hold tasks failed", err)
		return
	}
	list, certain := s.o.Presence.Instances()
	if !certain {
		return
	}
	live := map[string]bool{}
	for _, i := range list {
		live[i.ID] = true
	}
	for _, gateway := range held {
		if !live[gateway] {
			s.releaseOrphansOf(ctx, gateway)
		}
	}
}

func (s *Service) releaseOrphansOf(ctx context.Context, gateway string) {
	var page store.TaskPage
	for {
		tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{HolderGateway: gateway, Active: true}, page, maxDue)
		if err != nil {
			s.logFailure("reading the tasks of a dead gateway failed", err)
			return
		}
		for i := range tasks {
			t := &tasks[i]
			page = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
			s.releaseOrphan(ctx, t)
		}
		if len(tasks) < maxDue || ctx.Err() != nil {
			return
		}
	}
}

// servePools assigns the queued tasks of the pools that have a local worker with room. It
// covers lost notices and failed assignments.
func (s *Service) servePools(ctx context.Context) {
	s.workers.mu.Lock()
	idle := len(s.workers.pools) == 0
	s.workers.mu.Unlock()
	if idle {
		return
	}
	s.eachQueuedPool(ctx, func(p store.Pool) {
		for _, calls := range []bool{false, true} {
			if w, _, _ := s.workers.bestOfPool(p, calls, nil); w != nil {
				s.chores.add(chore{kind: chorePool, pool: p, calls: calls})
			}
		}
	})
}

// eachQueuedPool calls f for the pools that have queued tasks.
func (s *Service) eachQueuedPool(ctx context.Context, f func(store.Pool)) {
	var after store.Pool
	for range maxPages {
		pools, err := s.o.Store.QueuedPools(ctx, after, maxDue)
		if err != nil {
			s.logFailure("reading the pools with queued tasks failed", err)
			return
		}
		for _, p := range pools {
			f(p)
			after = p
		}
		if len(pools) < maxDue {
			return
		}
	}
}

// maxPages bounds the pages of queues that one sweep reads.
const maxPages = 20

// sweepQueues dispatches the tasks that are queued for identities, repeats unconfirmed notices
// to creators, and fails the tasks that have been queued for longer than Retention.
func (s *Service) sweepQueues(ctx context.Context) {
	after := ""
	for range maxPages {
		targets, err := s.o.Store.QueuedTargets(ctx, after, maxDue)
		if err != nil {
			s.logFailure("reading the identities with queued tasks failed", err)
			return
		}
		for _, target := range targets {
			after = target
			held, certain := s.o.Presence.Held(target)
			to, ok := addressOf(target)
			if held || ok && certain && s.launcher() != nil && s.launcher().Launchable(to.Workspace(), to.Implementation()) {
				s.chores.addQueues(chore{kind: choreTarget, id: target})
			}
		}
		if len(targets) < maxDue {
			break
		}
	}
	own, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskSelf}}, maxDue)
	s.logFailure("reading the queued tasks of creators failed", err)
	for i := range own {
		s.dispatch(&own[i])
	}
	unnotified, err := s.o.Store.UnnotifiedTasks(ctx, s.o.Now().Add(-renotifyAfter), maxDue)
	s.logFailure("reading pending creator notifications failed", err)
	for i := range unnotified {
		s.renotify(&unnotified[i])
	}
	expired := s.o.Now().Add(-s.o.Retention)
	if s.Interrupted(expired) {
		return
	}
	old, err := s.o.Store.TasksQueuedBefore(ctx, expired, maxDue)
	s.logFailure("reading overdue queued tasks failed", err)
	for i := range old {
		_, err := s.Change(ctx, old[i].ID, func(t *store.Task) error {
			if t.State != store.TaskQueued || !t.DueAt.IsZero() || s.o.Now().Sub(t.ChangedAt) < s.o.Retention {
				return ErrUnchanged
			}
			return Move(t, Fail, "no worker claimed it in time", s.o.Now())
		})
		s.logFailure("ending an overdue queued task failed", err)
	}
}
