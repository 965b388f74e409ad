package orchestrator

import (
	"context"
	"errors"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
)

const (
	// maxSkipped bounds the waiters that one report finds to need no process.
	maxSkipped = 32
	// proposalTTL covers a launcher's round trip between a status and its request for a process.
	proposalTTL = 100 * time.Millisecond
)

// proposal is the need of a waiter at a time.
type proposal struct {
	waiter waiter
	need   need
	at     time.Time
}

// needOfFirst is [Service.needOf] for the first waiter. The request for a process reuses the lookup that has prompted it.
func (s *Service) needOfFirst(ctx context.Context, q *patternQueue, w waiter, start bool) (need, error) {
	if p := q.proposed.Swap(nil); start && p != nil && p.waiter == w && s.o.Now().Sub(p.at) < proposalTTL && s.awaitsPattern(w.Identity) {
		return p.need, nil
	}
	return s.needOf(ctx, w.Identity)
}

// fullyBusy reports whether a launcher has no room, and no idle replica that could give way.
func fullyBusy(r *aetherv1.LauncherReport, status *aetherv1.LauncherStatus) bool {
	idle := func(replica *aetherv1.LauncherStatus_Replica) bool { return replica.GetLoad() == 0 }
	return r.GetMaxReplicas() > 0 && len(status.GetReplicas()) >= int(r.GetMaxReplicas()) && !slices.ContainsFunc(status.GetReplicas(), idle)
}

// reportPattern completes the status for the launcher of a pattern. Its queue is the number of waiting identities.
// own has the replicas whose processes have not exited.
func (s *Service) reportPattern(ctx context.Context, c *access.Caller, scope Scope, r *aetherv1.LauncherReport, status *aetherv1.LauncherStatus, own []store.Task, review bool) error {
	q := s.patterns.reported(scope.String(), s.o.Now())
	if review || r.GetStart() {
		active, err := s.reviewLaunches(ctx, c, scope, r, status)
		status.StartingElsewhere = false // that process serves another identity
		if err != nil || active >= maxAllReplicas {
			return err
		}
	} else if fullyBusy(r, status) { // it cannot act on the first waiter, whose lookup can wait for the next review
		status.QueuedTasks = uint32(min(q.identities(), maxReported))
		return nil
	}
	for range maxSkipped {
		w, ok := q.first()
		if !ok {
			break
		}
		if slices.ContainsFunc(own, func(t store.Task) bool { return t.Target == w.Identity && t.State.Over() }) {
			q.take(w) // the report of that process's exit brings the identity back
			continue
		}
		n, err := s.needOfFirst(ctx, q, w, r.GetStart())
		if err != nil {
			return err
		}
		if !n.vacant || n.wait > 0 || n.work == "" && !w.HTTP {
			q.take(w)
			s.CheckBacklog(w.Identity) // its message may not have reached this gateway's tail yet
			continue
		}
		err = s.checkAll(ctx, s.budgets(n.delayed).ofWaiter(n.address.Workspace(), w))
		if errors.Is(err, errBudget) {
			s.stats.OverBudget.Add(1)
			q.dropSender(w.Sender) // a later scan finds its identities again
			continue
		}
		if err != nil {
			return err
		}
		if !r.GetStart() {
			q.proposed.Store(&proposal{w, n, s.o.Now()})
			status.QueuedTasks = uint32(min(q.identities(), maxReported))
			return nil
		}
		err = s.checkBudgets(ctx, s.budgets(n.delayed), n.address, "")
		if err != nil {
			return s.deferStart(err)
		}
		if !q.take(w) {
			continue // another launcher was faster
		}
		s.notify(kindTaken, w)
		status.Start, err = s.startReplica(ctx, c, n.address, store.Spec{For: n.work}, w.correlationID())
		if err != nil || status.GetStart() != nil {
			return err
		}
	}
	return nil
}
