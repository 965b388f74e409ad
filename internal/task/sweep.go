package task

import (
	"context"
	"errors"
	"math"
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
	// renotifyAfter is the delay before an unconfirmed notice to a creator is repeated.
	renotifyAfter = 15 * time.Second
	// overdueAfter is when every gateway handles a due task, because the elected one may be unable
	// to accept connections.
	overdueAfter = 10 * time.Second
)

// jobs returns the periodic work of the service.
func (s *Service) jobs() []maintenance.Job {
	jobs := []maintenance.Job{
		{Name: "track uptime", Every: time.Second, Run: maintenance.Func(func() { s.accepting() })},
		{Name: "store task heartbeats", Every: time.Second, Run: s.flush},
		{Name: "revoke task tokens", Every: time.Second, Run: s.revokeTokens},
		{Name: "reconcile the tasks of this gateway", Every: repairEvery, Run: s.repairLocal},
		{Name: "handle task deadlines", Every: time.Second, Elected: true, Run: func(ctx context.Context) error { return s.sweepDue(ctx, 0) }},
		{Name: "fail overdue calls", Every: time.Second, Elected: true, Run: s.sweepDeadlines},
		{Name: "cancel the children of ended calls", Every: time.Second, Elected: true, Run: s.sweepParents},
		{Name: "dispatch queued tasks", Every: repairEvery, Elected: true, Run: s.repairCluster},
		{Name: "admit blocked calls", Every: repairEvery, Elected: true, Run: s.sweepThreads},
		{Name: "explain queued launches", Every: unclaimedAfter, Elected: true, Run: s.explainUnclaimed},
		{Name: "cancel the calls of removed users", Every: time.Second, Elected: true, Run: s.cancelCallsOfRemoved},
	}
	for i := range jobs {
		jobs[i].Timeout = storeTimeout
	}
	// These work in short transactions until they are done. A limit on a run would let them fall behind the writers.
	return append(jobs,
		maintenance.Job{Name: "pack output", Every: packEvery, Run: s.packOutput},
		maintenance.Job{Name: "pack missed output", Every: missedAfter, Elected: true, Run: s.packMissed},
		maintenance.Job{Name: "expire tasks", Every: time.Minute, AtStart: true, Elected: true, Run: s.expireTasks},
		maintenance.Job{Name: "delete the events of deleted tasks", Every: repairEvery, Elected: true, Run: s.purgeEvents},
	)
}

// flush writes and publishes what the last second has buffered, and repeats the chores that a
// failure or a lost notice can leave undone.
func (s *Service) flush(ctx context.Context) error {
	s.publishReports()
	s.chores.add(chore{kind: choreAdopt})
	s.chores.add(chore{kind: choreLaunches})
	s.writeHeartbeats(ctx)
	s.writeNotified(ctx)
	return nil
}

// repairLocal is the part of the repair that every gateway does.
func (s *Service) repairLocal(ctx context.Context) error {
	s.reconcile(ctx)
	return errors.Join(s.servePools(ctx), s.sweepWaits(ctx), s.sweepDue(ctx, overdueAfter))
}

// repairCluster is the part of the repair that the elected gateway does.
func (s *Service) repairCluster(ctx context.Context) error {
	s.releaseOrphans(ctx)
	return errors.Join(s.sweepTargets(ctx), s.launchPools(ctx), s.sweepSelfAssigned(ctx), s.renotifyAll(ctx), s.failLongQueued(ctx))
}

// sweepDue handles the tasks whose deadline passed at least overdue ago.
func (s *Service) sweepDue(ctx context.Context, overdue time.Duration) error {
	for ctx.Err() == nil {
		since, ok := s.accepting()
		if !ok {
			break
		}
		due, err := s.o.Store.DueTasks(ctx, s.o.Now().Add(-overdue), sweepPage)
		if err != nil {
			s.uptime.interrupt(s.o.Now())
			return err
		}
		for i := range due {
			s.due(ctx, &due[i], since)
		}
		if len(due) < sweepPage {
			break
		}
	}
	return nil
}

// due handles a task whose deadline has passed. The gateway has accepted connections since the
// given time.
func (s *Service) due(ctx context.Context, t *store.Task, since time.Time) {
	in := machine.Deadline{Rev: t.Rev, AcceptingSince: since}
	switch {
	case t.Launch != "":
		in.Worker = s.presenceOf(machine.LaunchedIdentity(t))
	case t.DisconnectedAt.IsZero(), machine.Suspended(t.State), !s.machine.Extension(t, since, s.o.Now()).IsZero():
	case s.recall(ctx, t): // its worker is back, and has failed to adopt it
		return
	}
	_, err := s.Change(ctx, t.ID, in)
	s.logFailure("advancing a due task failed", err)
}

// servePools assigns the queued tasks of the pools that have a local worker with room.
func (s *Service) servePools(ctx context.Context) error {
	s.workers.mu.Lock()
	idle := len(s.workers.pools) == 0
	s.workers.mu.Unlock()
	if idle {
		return nil
	}
	return eachQueue(ctx, s.o.Store.QueuedPools, func(p store.Pool) {
		for _, calls := range []bool{false, true} {
			if best, _ := s.workers.bestOfPool(candidateRequest{Pool: p, Calls: calls}); best.Identity != "" {
				s.chores.add(chore{kind: chorePool, pool: p, calls: calls})
			}
		}
	})
}

// launchPools repeats the launches of pools with queued calls.
func (s *Service) launchPools(ctx context.Context) error {
	return eachQueue(ctx, s.o.Store.QueuedPools, func(p store.Pool) {
		if s.launchable(p.Workspace, p.Implementation) {
			s.chores.add(chore{kind: chorePool, pool: p, calls: true})
		}
	})
}

// sweepTargets serves the queues of the identities that are online or can be launched.
func (s *Service) sweepTargets(ctx context.Context) error {
	return eachQueue(ctx, s.o.Store.QueuedTargets, func(target string) {
		held, certain := s.o.Presence.Held(target)
		if to, ok := addressOf(target); held || ok && certain && s.launchable(to.Workspace(), to.Implementation()) {
			s.chores.addForBothQueues(chore{kind: choreTarget, id: target})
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
func (s *Service) sweepSelfAssigned(ctx context.Context) error {
	own, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskSelf}}, sweepPage)
	for i := range own {
		s.dispatch(&own[i])
	}
	return err
}

// renotifyAll repeats the notices to creators that the log has not confirmed.
func (s *Service) renotifyAll(ctx context.Context) error {
	unnotified, err := s.o.Store.UnnotifiedTasks(ctx, s.o.Now().Add(-renotifyAfter), sweepPage)
	for i := range unnotified {
		s.renotify(&unnotified[i])
	}
	return err
}

// failLongQueued fails the tasks that have been queued for longer than Retention.
func (s *Service) failLongQueued(ctx context.Context) error {
	expired := s.o.Now().Add(-s.o.Retention)
	if s.interrupted(expired) {
		return nil
	}
	old, err := s.o.Store.TasksQueuedBefore(ctx, expired, sweepPage)
	for i := range old {
		_, err := s.Change(ctx, old[i].ID, machine.QueueTimeout{})
		s.logFailure("ending an overdue queued task failed", err)
	}
	return err
}

func (s *Service) purgeEvents(ctx context.Context) error {
	_, err := s.o.Store.PurgeTaskEvents(ctx, math.MaxInt64)
	return err
}

func (s *Service) expireTasks(ctx context.Context) error {
	_, err := s.o.Store.ExpireTasks(ctx, s.o.Now().Add(-s.o.Retention), max(s.o.MaxAge-s.o.Retention, 0))
	return err
}
