package orchestrator

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
)

const (
	// orphansInterval is the time between two checks for disconnected orchestrators.
	orphansInterval = 100 * time.Millisecond
	// minGrace is the minimum time between two presence checks of a worker.
	minGrace = 250 * time.Millisecond
	// duePage is the number of launches that one query reads.
	duePage = 256
	// resumeWait is how long an orchestrator may take to reconnect before its launches are
	// reassigned.
	resumeWait = time.Second
)

// orphans are the orchestrators that disconnected with launches in flight.
type orphans struct {
	mu sync.Mutex
	by map[string]time.Time // by identity: when to reassign its launches
}

func (o *orphans) add(identity string, due time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.by == nil {
		o.by = map[string]time.Time{}
	}
	o.by[identity] = due
}

// take removes and returns the identities that are due.
func (o *orphans) take(now time.Time) (list []string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for identity, due := range o.by {
		if !now.Before(due) {
			list = append(list, identity)
			delete(o.by, identity)
		}
	}
	return list
}

// runOrphans reassigns the launches of orchestrators that have not reconnected.
func (s *Service) runOrphans() {
	s.every(orphansInterval, nil, func() {
		for _, identity := range s.orphans.take(s.o.Now()) {
			if err := s.reassign(identity); err != nil {
				s.orphans.add(identity, s.o.Now().Add(firstRetry))
			}
		}
	})
}

// reassign requeues the launches of an orchestrator, unless it has reconnected to any gateway.
// After an error the caller must try again.
func (s *Service) reassign(identity string) error {
	held, certain := s.o.Presence.Held(identity)
	switch {
	case held && certain:
		return nil
	case !certain:
		return errors.New("presence is unavailable")
	}
	ctx, cancel := s.storeContext()
	defer cancel()
	list, err := s.o.Store.Tasks(ctx, store.TaskFilter{Holder: identity, Launches: true, States: assignedStates, Active: true}, store.TaskPage{}, duePage)
	if err != nil {
		return err
	}
	for i := range list {
		if s.o.Interrupted(list[i].ChangedAt) {
			return errors.New("the orchestrator has not had time to reconnect")
		}
		if err := s.requeue(ctx, list[i].ID, identity, "the orchestrator disconnected"); err != nil {
			return err
		}
	}
	if len(list) == duePage {
		return errors.New("more work is pending")
	}
	return nil
}

// requeue fails the attempt that holder has. The next attempt needs no backoff, because the
// worker was not at fault.
func (s *Service) requeue(ctx context.Context, id, holder, why string) error {
	_, err := s.o.Tasks.Change(ctx, id, func(t *store.Task) error {
		if t.Holder != holder || !slices.Contains(assignedStates, t.State) {
			return task.ErrUnchanged
		}
		missed := addMissed(t)
		if err := task.FailOrRetry(t, why, s.o.Now(), 0); err != nil {
			return err
		}
		if t.State == store.TaskQueued {
			t.DueAt, t.Missed = time.Time{}, missed
		}
		return nil
	})
	return s.afterRequeue(id, err)
}

// afterRequeue frees the launch's slot and wakes the assignment loop. It returns the error of
// the change, unless the change was stale.
func (s *Service) afterRequeue(id string, err error) error {
	s.orchestrators.untrack(id)
	s.orchestrators.queued()
	if isStale(err) {
		return nil
	}
	return err
}

// addMissed returns [store.Task.Missed] with the current holder added.
func addMissed(t *store.Task) string {
	list := strings.Fields(t.Missed)
	if t.Holder != "" && !slices.Contains(list, t.Holder) && !strings.Contains(t.Holder, " ") {
		list = append(list, t.Holder)
	}
	if len(list) > maxMissed {
		list = list[len(list)-maxMissed:]
	}
	return strings.Join(list, " ")
}

// Due handles a launch whose deadline has passed. A queued launch has finished its backoff and
// can be assigned again. Otherwise the attempt fails, unless presence shows that the worker is
// connected. It implements [task.Launcher], whose sweep repeats the call while the launch is
// due.
func (s *Service) Due(ctx context.Context, due store.Task) {
	t, err := s.o.Tasks.Change(ctx, due.ID, func(t *store.Task) error {
		now := s.o.Now()
		if t.Launch == "" || t.State.Over() || task.Suspended(t.State) || t.DueAt.IsZero() || now.Before(t.DueAt) {
			return task.ErrUnchanged
		}
		held, certain := s.o.Presence.Held(workerOf(t))
		switch {
		case t.State == store.TaskQueued:
			t.DueAt = time.Time{}
			return nil
		case !certain:
			return task.ErrUnchanged // a later sweep decides
		case held:
			return s.runUnconfirmed(t, now)
		case t.State == store.TaskRunning && t.DisconnectedAt.IsZero():
			t.DueAt = time.Time{}
			return nil
		case t.State == store.TaskRunning && t.HolderSession == "":
			return task.Move(t, task.Complete, "", now) // only presence saw this worker (runUnconfirmed), so assume a clean end
		}
		why := "the worker did not connect in time"
		if t.State == store.TaskRunning {
			why = "the worker disconnected and did not reconnect"
		}
		missed := addMissed(t)
		if err := task.FailOrRetry(t, why, now, rand.Float64()); err != nil {
			return err
		}
		if t.State == store.TaskQueued {
			t.Missed = missed
		}
		return nil
	})
	if err == nil {
		switch t.State {
		case store.TaskFailed:
			s.stats.Failed.Add(1)
			s.SessionEnded(t.Launch)
		case store.TaskQueued:
			s.stats.Retried.Add(1)
		}
	}
	_ = s.afterRequeue(due.ID, err)
}

// runUnconfirmed marks a launch as running because its identity is online, although no session
// has claimed the launch. No session will report the end either, so the deadline makes
// [Service.Due] poll presence until the identity is offline.
func (s *Service) runUnconfirmed(t *store.Task, now time.Time) error {
	if t.State != store.TaskRunning {
		if err := task.Move(t, task.Run, "", now); err != nil {
			return err
		}
	}
	t.AssignedTo, t.Holder, t.HolderSession, t.HolderGateway = workerOf(t), workerOf(t), "", ""
	t.DisconnectedAt, t.DueAt = now, now.Add(max(s.o.GraceWindow, minGrace))
	return nil
}

// Lost handles a launch whose holder's session or gateway ended without releasing it. The
// holder is the orchestrator before the worker connects, and the worker afterwards. It
// implements [task.Launcher].
func (s *Service) Lost(ctx context.Context, lost store.Task) {
	if slices.Contains(assignedStates, lost.State) {
		if held, certain := s.o.Presence.Held(lost.Holder); certain && !held {
			_ = s.requeue(ctx, lost.ID, lost.Holder, "the orchestrator's gateway is down")
		}
		return
	}
	_, _ = s.o.Tasks.Change(ctx, lost.ID, func(t *store.Task) error {
		if t.HolderGateway != lost.HolderGateway || t.HolderSession != lost.HolderSession {
			return task.ErrUnchanged
		}
		return s.abandon(t, false, s.o.Now())
	})
}

// Launch wakes the assignment loop for a queued launch. It implements [task.Launcher].
func (s *Service) Launch(store.Task) { s.orchestrators.queued() }

// Launchable reports whether an implementation is registered for a workspace. It implements
// [task.Launcher].
func (s *Service) Launchable(workspace, implementation string) bool {
	_, ok := s.o.Registry.Find(implementation, workspace)
	return ok
}

// CheckOverrides rejects launch parameters that are not overridable. It implements
// [task.Launcher].
func (s *Service) CheckOverrides(workspace, implementation string, overrides map[string]string) error {
	i, ok := s.o.Registry.Find(implementation, workspace)
	if !ok {
		if len(overrides) == 0 {
			return nil
		}
		return fmt.Errorf("%w: implementation %q is not registered", ErrEntry, implementation)
	}
	return CheckOverrides(i, overrides)
}

var _ task.Launcher = (*Service)(nil)
