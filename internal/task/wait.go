package task

import (
	"context"
	"math"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits of a wait.
const (
	maxDependsOn = 64
	maxWait      = 30 * 24 * time.Hour
	// maxCycleSearch bounds the tasks that the search for a dependency cycle reads.
	maxCycleSearch = 1000
)

// waitEvents maps each reason to wait to its event.
var waitEvents = map[aetherv1.WaitReason]Event{
	aetherv1.WaitReason_WAIT_REASON_INPUT:       AwaitInput,
	aetherv1.WaitReason_WAIT_REASON_AUTHORITY:   AwaitAuthority,
	aetherv1.WaitReason_WAIT_REASON_DEPENDENCY:  AwaitDependency,
	aetherv1.WaitReason_WAIT_REASON_HIBERNATION: Hibernate,
}

// pauseAsWait returns the WAIT_FOR that a worker means by a PAUSE with a reason to wait. It returns
// any other operation unchanged.
func (s *Service) pauseAsWait(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) (*aetherv1.TaskOperation, *wireerr.Error) {
	if op.GetOp() != aetherv1.TaskOperation_OP_TYPE_PAUSE || op.GetWaitSpec().GetReason() == aetherv1.WaitReason_WAIT_REASON_UNSPECIFIED {
		return op, nil
	}
	t, ok, err := s.o.Store.Task(ctx, op.GetTaskId())
	if err != nil {
		return nil, s.storeError(err)
	}
	wait := proto.CloneOf(op)
	wait.Op = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR
	// A wait can release the worker, which may then retry it.
	if ok && (s.roles(c, &t)&assignee != 0 || applied(&t, digestOf(c, wait))) {
		return wait, nil
	}
	return op, nil
}

// prepareWait validates a WAIT_FOR, and stores the task's dependencies.
func (s *Service) prepareWait(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) (*Wait, *wireerr.Error) {
	w, err := waitOf(op.GetWaitSpec(), s.o.Now())
	if err != nil {
		return nil, err
	}
	t, err := s.visible(ctx, c, op.GetTaskId())
	if err != nil {
		return nil, err
	}
	if s.roles(c, t)&permissions[aetherv1.TaskOperation_OP_TYPE_WAIT_FOR].roles == 0 {
		return nil, wireerr.New(wireerr.PermissionDenied, "only the task's worker can make it wait")
	}
	for _, id := range w.DependsOn {
		if id == t.ID {
			return nil, wireerr.New(wireerr.InvalidArgument, "a task cannot wait for itself")
		}
		if _, err := s.visible(ctx, c, id); err != nil {
			return nil, err
		}
	}
	if err := s.checkCycle(ctx, t.ID, w.DependsOn); err != nil {
		return nil, err
	}
	if len(w.DependsOn) > 0 {
		// The dependencies are stored before the transition, so that no end of one is missed.
		if err := s.o.Store.WaitTask(ctx, t.ID, w.DependsOn); err != nil {
			return nil, s.storeError(err)
		}
	}
	return w, nil
}

// waitOf validates and converts a WaitSpec.
func waitOf(p *aetherv1.WaitSpec, now time.Time) (*Wait, *wireerr.Error) {
	bad := func(format string, args ...any) (*Wait, *wireerr.Error) {
		return nil, wireerr.New(wireerr.InvalidArgument, "wait_spec: "+format, args...)
	}
	if _, ok := waitEvents[p.GetReason()]; !ok {
		return bad("reason is unknown")
	}
	h := p.GetHibernation()
	switch latest := now.Add(maxWait).UnixMilli(); {
	case p.GetTimeoutMs() < 0 || p.GetTimeoutMs() > maxWait.Milliseconds():
		return bad("timeout_ms must be 0 to %d", maxWait.Milliseconds())
	case p.GetScheduledWakeUnixMs() < 0 || p.GetScheduledWakeUnixMs() > latest:
		return bad("scheduled_wake_unix_ms must be at most %d days ahead", int(math.Round(maxWait.Hours()/24)))
	case len(p.GetDependsOn()) > maxDependsOn:
		return bad("depends_on has %d entries; the limit is %d", len(p.GetDependsOn()), maxDependsOn)
	case p.GetReason() == aetherv1.WaitReason_WAIT_REASON_DEPENDENCY && len(p.GetDependsOn()) == 0:
		return bad("depends_on is empty")
	case len(h.GetWakeEventTypes()) > maxDependsOn:
		return bad("hibernation has %d wake_event_types; the limit is %d", len(h.GetWakeEventTypes()), maxDependsOn)
	}
	texts := append([]string{p.GetExpectedPrincipal(), p.GetAuthorityRequestId(), h.GetCheckpointKey(), h.GetResumeSessionId(), h.GetEscalationPolicy()}, p.GetDependsOn()...)
	for _, text := range append(texts, h.GetWakeEventTypes()...) {
		if len(text) > maxText {
			return bad("a string has %d bytes; the limit is %d", len(text), maxText)
		}
	}
	if err := checkMap("wait_spec.input_match", p.GetInputMatch()); err != nil {
		return nil, err
	}
	return &Wait{
		Reason: int32(p.GetReason()), Expected: p.GetExpectedPrincipal(), InputMatch: p.GetInputMatch(), AuthorityID: p.GetAuthorityRequestId(),
		DependsOn: p.GetDependsOn(), Any: p.GetWakeOnAny(), TimeoutMS: timeoutAt(p.GetTimeoutMs(), now), WakeMS: p.GetScheduledWakeUnixMs(),
		CheckpointBy: h.GetCheckpointKey(), Session: h.GetResumeSessionId(), Wakers: h.GetWakeEventTypes(), Escalation: h.GetEscalationPolicy(),
		Timeout: p.GetTimeoutMs(),
	}, nil
}

// checkCycle rejects a wait whose dependencies wait for the task itself, directly or
// indirectly.
func (s *Service) checkCycle(ctx context.Context, id string, on []string) *wireerr.Error {
	seen := map[string]bool{}
	for next := on; len(next) > 0; {
		var level []string
		for _, other := range next {
			if seen[other] {
				continue
			}
			seen[other] = true
			if len(seen) > maxCycleSearch {
				return wireerr.New(wireerr.InvalidArgument, "too many tasks wait for each other")
			}
			t, ok, err := s.o.Store.Task(ctx, other)
			if err != nil {
				return s.storeError(err)
			}
			w := decodeWait(t.Wait)
			if !ok || w == nil || t.State != store.TaskWaitingDependency {
				continue
			}
			for _, awaited := range w.DependsOn {
				if awaited == id {
					return wireerr.New(wireerr.InvalidArgument, "wait_spec: the dependencies form a cycle")
				}
			}
			level = append(level, w.DependsOn...)
		}
		next = level
	}
	return nil
}

// await suspends a task until w is met.
func (s *Service) await(t *store.Task, w *Wait, why string, now time.Time) error {
	if err := Move(t, waitEvents[aetherv1.WaitReason(w.Reason)], why, now); err != nil {
		return err
	}
	t.Wait = w.encode()
	t.DueAt = wakeAt(t, now)
	if len(w.DependsOn) > 0 {
		s.chores.add(chore{kind: choreCheck, id: t.ID}) // a dependency may have ended already
	}
	return nil
}

// recheckEvery is the time between two checks of a task's dependencies. They cover a missed
// end.
const recheckEvery = time.Minute

// wakeAt returns the next deadline of a waiting task: its timeout, its wake time or the next
// recheck. It returns zero if there is none.
func wakeAt(t *store.Task, now time.Time) time.Time {
	w := decodeWait(t.Wait)
	if w == nil || t.State == store.TaskQueued {
		return time.Time{}
	}
	var first time.Time
	for _, ms := range []int64{w.TimeoutMS, w.WakeMS} {
		if at := time.UnixMilli(ms); ms > 0 && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	if at := now.Add(recheckEvery); len(w.DependsOn) > 0 && (first.IsZero() || at.Before(first)) {
		first = at
	}
	return first
}

// timeoutAt returns the end of a wait of ms milliseconds, in Unix ms. 0 means no timeout.
func timeoutAt(ms int64, now time.Time) int64 {
	if ms == 0 {
		return 0
	}
	return now.UnixMilli() + ms
}

// expireWait is the change of a waiting task that is due. The task resumes at its wake time,
// and its attempt fails at its timeout. Otherwise its dependencies are checked.
func (s *Service) expireWait(t *store.Task, now time.Time) error {
	w := decodeWait(t.Wait)
	switch {
	case t.State == store.TaskQueued || t.State.Over() || w == nil:
		t.DueAt = time.Time{}
		return nil
	case w.woken(now):
		return resume(t, "its wake time was reached", now)
	case w.timedOut(now):
		return s.fail(t, "its wait timed out")
	}
	s.chores.add(chore{kind: choreCheck, id: t.ID})
	t.DueAt = wakeAt(t, now)
	return nil
}

// maxWaiters is the number of dependents that one query reads.
const maxWaiters = 200

// wakeWaiters checks the dependents of a task that has ended.
func (s *Service) wakeWaiters(ctx context.Context, id string) {
	after := ""
	for {
		waiters, err := s.o.Store.TaskWaiters(ctx, id, after, maxWaiters)
		if err != nil {
			s.logFailure("reading a task's dependents failed", err)
			return
		}
		for _, waiter := range waiters {
			s.checkWait(ctx, waiter)
			after = waiter
		}
		if len(waiters) < maxWaiters {
			return
		}
	}
}

// checkWait resumes a task if its dependencies have ended: all of them, or one with [Wait.Any].
func (s *Service) checkWait(ctx context.Context, id string) {
	t, ok, err := s.o.Store.Task(ctx, id)
	if err != nil || !ok || !waiting(&t) {
		s.logFailure("reading a waiting task failed", err)
		return
	}
	w := decodeWait(t.Wait)
	if w == nil || len(w.DependsOn) == 0 {
		return
	}
	awaited, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: w.DependsOn, Active: true}, store.TaskPage{}, len(w.DependsOn))
	if err != nil {
		s.logFailure("reading a task's dependencies failed", err)
		return
	}
	// A dependency that no longer exists has ended and expired.
	if len(awaited) > 0 && (!w.Any || len(awaited) == len(w.DependsOn)) {
		return
	}
	rev := t.Rev
	_, err = s.Change(ctx, id, func(t *store.Task) error {
		if t.Rev != rev || !waiting(t) {
			return ErrUnchanged
		}
		return resume(t, "its dependencies have ended", s.o.Now())
	})
	s.logFailure("resuming a waiting task failed", err)
}

func waiting(t *store.Task) bool {
	return t.State == store.TaskWaitingDependency || t.State == store.TaskHibernated
}
