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
	// serveEvery, gatewaysEvery and expireEvery are in sweeps.
	serveEvery    = 3
	gatewaysEvery = 3
	expireEvery   = 60
	// untoldAfter is when a creator is told once more whose notice is not known to
	// have been stored.
	untoldAfter = 15 * time.Second
	// overdueAfter is when every gateway handles a due task, because the elected
	// one may be unable to accept connections.
	overdueAfter = 10 * time.Second
)

// tick looks after what is due, until the service ends.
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
	s.writeBeats(ctx)
	s.writeTold(ctx)
	s.tellReported()
	s.chores.add(chore{kind: choreHello})
	s.pollSubscribed(ctx)
	if n%serveEvery == 0 {
		s.reconcile(ctx)
		s.serve(ctx)
	}
	switch {
	case s.elected():
		s.sweep(ctx, n)
	case n%serveEvery == 0:
		s.sweepDue(ctx, overdueAfter)
	}
}

// elected reports whether this is the gateway that sweeps: of those that live
// the one with the lowest id. While that is not certain there may be several, or
// none for a moment; transitions are guarded all the same.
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

// sweep is what one gateway does for all.
func (s *Service) sweep(ctx context.Context, n int) {
	if !s.sweepDue(ctx, 0) {
		return
	}
	if n%gatewaysEvery == 0 {
		s.orphans(ctx)
	}
	if n%serveEvery == 0 {
		s.makeUp(ctx)
		s.launchPools(ctx)
		_, err := s.o.Store.PurgeTaskEvents(ctx, maxPurged)
		s.troubled("deleting the events of expired tasks failed", err)
	}
	if n%expireEvery == 1 {
		_, err := s.o.Store.ExpireTasks(ctx, s.o.Now().Add(-s.o.Retention))
		s.troubled("old tasks could not be removed", err)
	}
}

// sweepDue handles the tasks that have been due for some time. It reports false
// if the store failed.
func (s *Service) sweepDue(ctx context.Context, overdue time.Duration) bool {
	for ctx.Err() == nil {
		since, ok := s.accepting()
		if !ok {
			break
		}
		due, err := s.o.Store.DueTasks(ctx, s.o.Now().Add(-overdue), maxDue)
		if err != nil {
			s.uptime.interrupt(s.o.Now())
			s.troubled("due tasks could not be read", err)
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

// due handles a task whose time has come. The gateway has accepted connections
// since the given time.
func (s *Service) due(ctx context.Context, due *store.Task, since time.Time) {
	until := s.extension(due, since, s.o.Now())
	if until.IsZero() && !Suspended(due.State) {
		if due.Launch != "" && s.starter() != nil {
			s.starter().Due(ctx, *due)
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
	s.troubled("advancing a due task failed", err)
	if err == nil && due.State == store.TaskQueued && stored.State == store.TaskQueued && stored.DueAt.IsZero() {
		s.queue(&stored)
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
		return s.awaited(t, now)
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf && t.Launch == "":
		return Move(t, Back, "its worker disconnected", now)
	}
	return s.fail(t, "its worker did not reconnect in time")
}

// orphans looks after tasks that gateways held which live no longer.
func (s *Service) orphans(ctx context.Context) {
	held, err := s.o.Store.TaskGateways(ctx)
	if err != nil {
		s.troubled("gateways that hold tasks could not be read", err)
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
			s.orphansOf(ctx, gateway)
		}
	}
}

func (s *Service) orphansOf(ctx context.Context, gateway string) {
	var page store.TaskPage
	for {
		tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{HolderGateway: gateway, Active: true}, page, maxDue)
		if err != nil {
			s.troubled("reading the tasks of a dead gateway failed", err)
			return
		}
		for i := range tasks {
			t := &tasks[i]
			page = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
			s.orphan(ctx, t)
		}
		if len(tasks) < maxDue || ctx.Err() != nil {
			return
		}
	}
}

// serve hands out what waits for workers of this gateway and was not handed out
// when it came, because a notice was lost or something was away.
func (s *Service) serve(ctx context.Context) {
	s.workers.mu.Lock()
	idle := len(s.workers.pools) == 0
	s.workers.mu.Unlock()
	if idle {
		return
	}
	s.eachQueuedPool(ctx, func(p store.Pool) {
		for _, calls := range []bool{false, true} {
			if w, _, _ := s.workers.willing(p, calls, nil); w != nil {
				s.chores.add(chore{kind: chorePool, pool: p, calls: calls})
			}
		}
	})
}

// eachQueuedPool calls f for the pools that have queued tasks.
func (s *Service) eachQueuedPool(ctx context.Context, f func(store.Pool)) {
	var after store.Pool
	for range maxRounds {
		pools, err := s.o.Store.QueuedPools(ctx, after, maxDue)
		if err != nil {
			s.troubled("queues of pools could not be read", err)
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

// maxRounds bounds how many pages of queues one sweep reads.
const maxRounds = 20

// makeUp hands out, or has started, what is queued for identities, tells
// creators who may not have been told, and ends what has waited too long.
func (s *Service) makeUp(ctx context.Context) {
	after := ""
	for range maxRounds {
		targets, err := s.o.Store.QueuedTargets(ctx, after, maxDue)
		if err != nil {
			s.troubled("queues of identities could not be read", err)
			return
		}
		for _, target := range targets {
			after = target
			held, certain := s.o.Presence.Held(target)
			to, ok := addressOf(target)
			if held || ok && certain && s.starter() != nil && s.starter().Launchable(to.Workspace(), to.Implementation()) {
				s.chores.addQueues(chore{kind: choreTarget, id: target})
			}
		}
		if len(targets) < maxDue {
			break
		}
	}
	own, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskSelf}}, maxDue)
	s.troubled("reading the queued tasks of creators failed", err)
	for i := range own {
		s.queue(&own[i])
	}
	untold, err := s.o.Store.UntoldTasks(ctx, s.o.Now().Add(-untoldAfter), maxDue)
	s.troubled("reading pending creator notifications failed", err)
	for i := range untold {
		s.tellAgain(&untold[i])
	}
	expired := s.o.Now().Add(-s.o.Retention)
	if s.Interrupted(expired) {
		return
	}
	old, err := s.o.Store.TasksQueuedBefore(ctx, expired, maxDue)
	s.troubled("reading overdue queued tasks failed", err)
	for i := range old {
		_, err := s.Change(ctx, old[i].ID, func(t *store.Task) error {
			if t.State != store.TaskQueued || !t.DueAt.IsZero() || s.o.Now().Sub(t.ChangedAt) < s.o.Retention {
				return ErrUnchanged
			}
			return Move(t, Fail, "no worker claimed it in time", s.o.Now())
		})
		s.troubled("failing an overdue queued task did not succeed", err)
	}
}
