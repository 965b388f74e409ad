package orchestrator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// relaunchBackoff applies to one identity of a pattern or a host, from its second fruitless launch in a row.
var relaunchBackoff = delay.Exponential{First: 250 * time.Millisecond, Max: 30 * time.Second}

const (
	// backoffLaunches is the number of fruitless launches after which relaunchBackoff stops growing.
	backoffLaunches = 9
	// firstTasks is the number of an identity's queued tasks that decide whether all its work is delayed.
	firstTasks = 4
	// maxCrashBackoff bounds the backoff after a process that had connected. A request may have crashed it,
	// for which the next ones must not wait.
	maxCrashBackoff = 2 * time.Second
)

// need says whether an identity of a pattern or a host needs a launch.
type need struct {
	address address.Address
	// hosted means that hosts run the identity. awaitsHost is its launch if that is queued for one.
	hosted     bool
	awaitsHost *store.Task
	// vacant means that the identity is offline and has no launch, and that no other launcher takes precedence.
	vacant bool
	// work is empty if no stored work waits. It changes whenever a process makes progress, and a launch
	// stores it as its [store.Spec.For].
	work string
	// sender is that of its first queued task, or empty.
	sender string
	// wait is the rest of its backoff, and failure the cause of that, if a process has failed.
	wait    time.Duration
	failure string
	// failedLaunches counts the recent ones.
	failedLaunches int
	// delayed means that all its work is tasks with a start time.
	delayed bool
}

func hasStartTime(t *store.Task) bool { return t.Spec.StartAtMS != 0 }

// awaitsPattern reports whether an identity is certainly offline, and the launcher of a pattern serves it.
func (s *Service) awaitsPattern(identity string) bool {
	held, certain := s.o.Presence.Held(identity)
	return !held && certain && s.servedByPattern(identity)
}

// needOf looks up an identity in the directory and the store.
func (s *Service) needOf(ctx context.Context, identity string) (n need, err error) {
	n.hosted = s.hosted(identity)
	if held, certain := s.o.Presence.Held(identity); held || !certain || !n.hosted && !s.servedByPattern(identity) {
		return n, nil
	}
	n.address, err = address.Parse(identity)
	if err != nil {
		return n, err
	}
	active, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: identity, Active: true}, store.TaskPage{}, 1)
	if err != nil || len(active) > 0 && active[0].State != store.TaskQueued { // a report withdraws a queued launch
		return n, err
	}
	if n.hosted && len(active) > 0 {
		n.awaitsHost = &active[0]
		return n, nil
	}
	n.vacant = true
	d, err := s.queued(ctx, n.address, maxReported)
	if err != nil || d.QueuedCalls+d.QueuedTasks+d.QueuedJobs == 0 {
		return n, err
	}
	progress, _, err := s.o.Backlog.ReadAt(ctx, identity)
	if err != nil {
		return n, err
	}
	n.work = fmt.Sprintf("%d+%d", progress, d.QueuedJobs)
	if d.QueuedCalls+d.QueuedTasks > 0 {
		first, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}}, firstTasks)
		if err != nil {
			return n, err
		}
		if len(first) > 0 {
			t := &first[0]
			n.work, n.sender = fmt.Sprintf("%s/%d/%d/%d", t.ID, t.Attempt, t.Turn, progress), cmp.Or(t.RootCaller, t.Creator)
			n.delayed = d.QueuedJobs+d.QueuedCalls == 0 && !slices.ContainsFunc(first, func(t store.Task) bool { return !hasStartTime(&t) })
		}
	}
	recent, err := s.recentLaunches(ctx, identity, backoffLaunches)
	n.backOff(recent, s.o.Now())
	return n, err
}

// backOff sets the backoff from the identity's launches, the newest first. A launch was fruitless if it failed, or
// if its process left the same work waiting. Messages that an agent keeps ignoring begin the cooldown,
// unless the agent is hosted: its launch costs too little to make its messages wait that long. An agent that was
// closed during a retry has not ignored its messages.
func (n *need) backOff(launches []store.Task, now time.Time) {
	for i := range launches {
		if launches[i].State == store.TaskFailed {
			n.failedLaunches++
		}
	}
	fruitless, ignored := 0, 0
	for i := range launches {
		t := &launches[i]
		leftWork := t.State == store.TaskCompleted && t.Spec.For == n.work
		if !leftWork && t.State != store.TaskFailed {
			break
		}
		if leftWork && !machine.ClosedWhileRetrying(t) {
			ignored++
		}
		fruitless++
	}
	if fruitless < 2 {
		return
	}
	last, wait := &launches[0], relaunchBackoff.Delay(fruitless-2)
	switch {
	case last.State == store.TaskFailed && !last.StartedAt.IsZero(), machine.ClosedWhileRetrying(last):
		wait = min(wait, maxCrashBackoff)
	case last.State == store.TaskCompleted && ignored >= cooldownLaunches && n.sender == "" && !n.hosted:
		wait = cooldownPeriod
	}
	n.wait = last.ChangedAt.Add(wait).Sub(now)
	if last.State == store.TaskFailed {
		n.failure = machine.PublicReason(last)
	}
}

// findWaiter returns the waiter of an identity that needs a process, or nil. wait is the rest of its backoff.
func (s *Service) findWaiter(ctx context.Context, identity string) (w *waiter, wait time.Duration, err error) {
	n, err := s.needOf(ctx, identity)
	if err != nil || n.work == "" {
		return nil, 0, err
	}
	return new(s.firstWaiter(ctx, n)), n.wait, nil
}

// firstWaiter returns the waiter for the oldest work of a vacant identity.
func (s *Service) firstWaiter(ctx context.Context, n need) waiter {
	return waiterOf(n.address.String(), s.firstSender(ctx, n)) // unknown senders share a turn
}

// firstSender returns the sender of that work, or "" if it is unknown.
func (s *Service) firstSender(ctx context.Context, n need) string {
	if n.sender == "" && n.wait <= 0 {
		n.sender, _ = s.o.Messages.FirstSender(ctx, n.address)
	}
	return n.sender
}

// checkPattern is [Service.runCheck] for an identity of a pattern.
func (s *Service) checkPattern(k check) time.Duration {
	ctx, cancel := s.storeContext()
	defer cancel()
	w, wait, err := s.findWaiter(ctx, k.identity)
	if err != nil || w == nil {
		return 0 // after an error, the scan finds it
	}
	if wait <= 0 {
		s.offer(*w)
	}
	return max(wait, 0)
}

// Crowded implements [dispatch.Launcher].
func (s *Service) Crowded(identity string) string {
	if !s.servedByPattern(identity) {
		return ""
	}
	processes := uint32(0)
	for _, l := range s.Launchers(patternOf(identity)) {
		if l.Replicas < l.Max {
			return ""
		}
		processes += l.Replicas
	}
	return fmt.Sprintf("%s waits for its turn: the launchers of %s are at their limit of processes (%d)", identity, patternOf(identity), processes)
}

// WhyOffline implements [dispatch.Launcher].
func (s *Service) WhyOffline(ctx context.Context, identity string) (string, error) {
	if _, supervised := s.Supervised(identity); !supervised && !s.hosted(identity) {
		return "", nil
	}
	n, err := s.needOf(ctx, identity)
	switch {
	case err != nil:
		return "", err
	case n.awaitsHost != nil:
		return identity + " waits for its launch, because " + dispatch.WhyNoHost(n.awaitsHost), nil
	case !n.vacant:
		return identity + " is launching", nil
	case n.wait > 0 && n.failure != "":
		return identity + " waits for its next launch, because the last ones failed: " + n.failure, nil
	case n.wait > 0:
		return identity + " waits for its next launch, because its last processes did not take their work", nil
	}
	if crowded := s.Crowded(identity); crowded != "" {
		return crowded, nil
	}
	n.sender = s.firstSender(ctx, n)
	err = s.checkAll(ctx, s.budgetsOf(n)...)
	switch {
	case errors.Is(err, errBudget):
		return identity + " waits for its turn: a tasks.starts_per_* setting limits the rate of launches", nil
	case n.hosted:
		return identity + " is launching", err
	}
	return identity + " waits for its turn at the launchers of " + patternOf(identity), err
}
