package orchestrator

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
)

// TaskType is the type of tasks that start somebody.
const TaskType = task.TypeStart

const (
	// firstRetry is after how long something is tried again that could not be
	// found out or stored, maxRetry after how long at most; each pause is twice
	// the last.
	firstRetry = time.Second
	maxRetry   = 30 * time.Second
	// budgetRetry is when a start that was beyond a budget is tried again.
	budgetRetry = 10 * time.Second
	// maxUnknown is how often it is looked for mail that was not found in time,
	// before it is taken for there.
	maxUnknown = 3
	// restAfter is for how long an identity whose start has failed, or that keeps
	// leaving its mail, is not started again for old mail; a new message starts it
	// at once.
	restAfter = 10 * time.Minute
	// restStarts is after how many starts within that time that have not moved its
	// read position: who reads its mail and leaves is healthy.
	restStarts = 3
	// leftDelay lets the directory learn that a session has ended.
	leftDelay = 50 * time.Millisecond
	// settles is when the last message may be stored that was sent while the
	// directory of some gateway still had the receiver as held.
	settles = presence.Staleness + 6*time.Second
)

// Armed reports whether anything can be started at all. It costs nothing.
func (s *Service) Armed() bool { return !s.o.Registry.Empty() }

// Waits says that a message for an address has been stored, and that nobody
// here reads it. For a durable pool it says that the pool has no worker and may
// have a backlog. An empty sender means that no new message has come. It does not
// block.
func (s *Service) Waits(to, sender, workspace string) {
	if _, _, ok := s.startable(to); !ok {
		return
	}
	s.stats.Triggered.Add(1)
	s.looks.add(to, sender, workspace, s.o.Now(), time.Time{})
}

// Left says that the session of an identity has ended and its lease is free. A
// message may have been stored while it was still taken for there (delivery rule
// L6): by this gateway, or, for a while longer, by another one.
func (s *Service) Left(identity string) {
	if _, _, ok := s.startable(identity); !ok {
		return
	}
	now := s.o.Now()
	s.looks.add(identity, "", "", now.Add(leftDelay), now.Add(settles))
}

// startable returns an identity that can be started, and how.
func (s *Service) startable(identity string) (a address.Address, i *store.Implementation, ok bool) {
	if !s.Armed() {
		return a, nil, false
	}
	a, err := address.Parse(identity)
	if err != nil || a.Prefix() != address.PrefixAgent && a.Prefix() != address.PrefixUniqueTask && a.Prefix() != address.PrefixTaskBroadcast {
		return a, nil, false
	}
	i, ok = s.o.Registry.Find(a.Implementation(), a.Workspace())
	return a, i, ok
}

// runLooks looks at whoever is due.
func (s *Service) runLooks() {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-timer.C:
		case <-s.looks.wake:
		}
		for {
			list, after := s.looks.take(s.o.Now())
			if len(list) == 0 {
				timer.Reset(min(max(after, 5*time.Millisecond), time.Second))
				break
			}
			s.lookAt(list)
			if s.ctx.Err() != nil {
				return
			}
		}
		if s.looks.overflowed() {
			s.Sweep()
		}
	}
}

// lookAt looks at some.
func (s *Service) lookAt(list []look) {
	for i := range list {
		// Only Unread knows whether a pool has a worker on any gateway.
		list[i].waits = list[i].waits && !isPool(list[i].identity)
	}
	mail := s.mailOf(list)
	next := make(chan look, len(list))
	for _, k := range list {
		next <- k
	}
	close(next)
	var all sync.WaitGroup
	for range min(lookers, len(list)) {
		all.Go(func() {
			for k := range next {
				s.looks.done(k.identity, s.o.Now(), s.consider(k, mail))
			}
		})
	}
	all.Wait()
}

// found is what is known of mail.
type found struct {
	asOf            time.Time
	unread, unknown map[string]bool
	err             error
}

// mailOf finds out whose mail waits, of those of whom that is not known.
func (s *Service) mailOf(list []look) (f found) {
	var ask []string
	for _, k := range list {
		if k.waits {
			continue
		}
		if held, certain := s.o.Presence.Held(k.identity); !held || !certain {
			ask = append(ask, k.identity)
		}
	}
	if len(ask) == 0 {
		return found{}
	}
	ctx, cancel := s.call()
	defer cancel()
	f.asOf = s.o.Now()
	f.unread, f.unknown, f.err = s.o.Mail.Unread(ctx, ask)
	return f
}

// consider starts an identity if it has to be, and returns after how long it is
// to be looked at again; 0: it is not.
func (s *Service) consider(k look, mail found) time.Duration {
	a, _, ok := s.startable(k.identity)
	if !ok {
		return 0
	}
	held, certain := s.o.Presence.Held(k.identity)
	switch {
	case held && certain:
		return 0 // the end of its session is looked at
	case !certain:
		return backoff(k.tries)
	}
	ctx, cancel := s.call()
	defer cancel()
	read, err := s.readAt(ctx, k.identity)
	if err != nil {
		return backoff(k.tries)
	}
	if !k.waits {
		switch {
		case mail.err != nil:
			return backoff(k.tries)
		case mail.unknown[k.identity] && k.tries < maxUnknown:
			return budgetRetry
		case !mail.unread[k.identity] && !mail.unknown[k.identity]:
			return 0
		}
		switch rest, err := s.rest(ctx, k, read, mail.asOf); {
		case errors.Is(err, errLaunched):
			return 0
		case err != nil:
			return backoff(k.tries)
		case rest > 0:
			return rest
		}
	}
	_, err = s.start(ctx, a, k.sender, task.Spec{ReadAt: read})
	switch {
	case err == nil:
		return 0
	case errors.Is(err, errBudget):
		s.stats.OverBudget.Add(1)
		return budgetRetry
	case s.ctx.Err() == nil:
		s.o.Logger.Warn("storing a launch failed; retrying", "identity", k.identity, "error", err)
	}
	return backoff(k.tries)
}

func backoff(tries int) time.Duration {
	return min(firstRetry<<min(tries, 10), maxRetry)
}

// readAt is up to where an identity has read its mail, nil if nowhere.
func (s *Service) readAt(ctx context.Context, identity string) (*uint64, error) {
	position, ok, err := s.o.Mail.ReadAt(ctx, identity)
	if err != nil || !ok {
		return nil, err
	}
	return &position, nil
}

// errLaunched reports that a launch is in progress. A second one must not be tried: the
// first may consume the backlog and end before the second is stored.
var errLaunched = errors.New("orchestrator: a launch is in progress")

// rest is how long an identity that has read so far, and whose mail was looked
// for at a time, is not yet started for old mail.
func (s *Service) rest(ctx context.Context, k look, read *uint64, asOf time.Time) (time.Duration, error) {
	now := s.o.Now()
	list, err := s.recentLaunches(ctx, k.identity, now)
	if err != nil || len(list) == 0 {
		return 0, err
	}
	last := list[0]
	switch {
	case !last.State.Over() && last.Launch == k.identity:
		return 0, errLaunched
	case !last.State.Over():
		return 0, nil
	case !last.ChangedAt.Before(asOf.Truncate(time.Millisecond)): // as the store keeps times
		return firstRetry, nil // it may have read meanwhile what was found
	case k.sender != "":
		return 0, nil
	}
	// A poison message fails launches too, and needs more of them to be dead-lettered.
	if n := inVain(list, read); n == 0 || last.State != store.TaskFailed && n < restStarts {
		return 0, nil
	}
	return list[0].ChangedAt.Add(restAfter).Sub(now), nil
}

// recentLaunches returns the launches of an address that decide its cooldown, the
// newest first.
func (s *Service) recentLaunches(ctx context.Context, target string, now time.Time) ([]store.Task, error) {
	f := store.TaskFilter{Target: target, Modes: []store.TaskMode{store.TaskStart}, ChangedAfter: now.Add(-restAfter)}
	return s.o.Rows.Tasks(ctx, f, store.TaskPage{}, restStarts)
}

// inVain counts the newest starts since which nothing was read.
func inVain(list []store.Task, read *uint64) (n int) {
	for i := range list {
		spec, err := task.DecodeSpec(list[i].Spec)
		if err == nil && (spec.ReadAt == nil) != (read == nil) || err == nil && read != nil && *spec.ReadAt != *read {
			break
		}
		n++
	}
	return n
}

// start makes the task of a start, if there is none that has not ended. The one
// who has sent the message is its creator: who is told what becomes of it.
func (s *Service) start(ctx context.Context, a address.Address, sender string, spec task.Spec) (created bool, err error) {
	if err := s.within(ctx, a, sender); err != nil {
		return false, err
	}
	id, err := uuid.NewV7()
	if err != nil {
		return false, err
	}
	now := s.o.Now()
	t := store.Task{
		ID: id.String(), Type: TaskType, Workspace: a.Workspace(), Creator: sender, Target: a.String(), Implementation: a.Implementation(),
		Mode: store.TaskStart, RootID: id.String(), MaxAttempts: s.o.MaxAttempts, Spec: spec.Encode(), CreatedAt: now,
		State: store.TaskQueued, Attempt: 1, Launch: a.String(), ChangedAt: now,
	}
	t.AssignedTo = workerOf(&t)
	_, created, err = s.o.Tasks.Create(ctx, t)
	if created {
		s.stats.Started.Add(1)
		s.starter.queued()
	}
	return created, err
}

// errBudget says that there were enough starts for now.
var errBudget = errors.New("orchestrator: launch rate limit reached")

const budgetWindow = time.Minute

// within returns errBudget if a start is beyond a budget.
func (s *Service) within(ctx context.Context, a address.Address, creator string) error {
	since := s.o.Now().Add(-budgetWindow)
	for _, b := range []struct {
		limit int
		f     store.TaskFilter
	}{
		{s.o.Budgets.Sender, store.TaskFilter{Creator: creator}},
		{s.o.Budgets.Workspace, store.TaskFilter{Workspaces: []string{a.Workspace()}}},
		{s.o.Budgets.Implementation, store.TaskFilter{Workspaces: []string{a.Workspace()}, Implementation: a.Implementation()}},
	} {
		if b.limit <= 0 || b.f.Creator == "" && len(b.f.Workspaces) == 0 {
			continue
		}
		b.f.Modes, b.f.CreatedAfter = []store.TaskMode{store.TaskStart}, since
		n, err := s.o.Rows.CountTasks(ctx, b.f, b.limit)
		if err != nil {
			return err
		}
		if n >= b.limit {
			return errBudget
		}
	}
	return nil
}
