package create

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// An event can wait in the log, but a rejected child fails its parent. So a trigger stops before its workspace is
// full, and the children of its calls may go beyond that.

// overflowFactor times MaxOpen is where those children stop. If waiting calls fill the workspace and wake together,
// each has room for three.
const overflowFactor = 4

var (
	// waitingStates are those of a task that waits for a timer, a person or another system, which may take days.
	waitingStates = []store.TaskState{store.TaskHibernated, store.TaskWaitingInput, store.TaskWaitingAuthority}
	openStates    = append([]store.TaskState{store.TaskQueued, store.TaskAssigned, store.TaskStarting, store.TaskRunning, store.TaskWaitingDependency}, waitingStates...)
)

// admitTriggered checks that a trigger's call leaves room. The caller calls done when it has stored the call or given up.
func (s *Service) admitTriggered(ctx context.Context, t *store.Task) (done func(), rejected *wireerr.Error) {
	return s.admit(ctx, "triggers of "+t.Workspace, func() (int, *wireerr.Error) {
		limit, why := max(s.o.MaxOpen/2, 1), "a trigger stops at half of that, to leave room for the children of its calls; calls that wait for a timer or a person count only against the whole limit"
		if machine.Joins(t) {
			limit, why = s.o.MaxOpen, "a trigger with when_busy: join needs room for all its open keys and their next events"
		}
		open, rejected := s.countOpen(ctx, t.Workspace)
		if rejected == nil && open >= limit && open < s.o.MaxOpen {
			var waiting int
			waiting, rejected = s.countWaiting(ctx, t.Workspace)
			limit = min(limit+waiting, s.o.MaxOpen)
		}
		room := limit - open
		if rejected == nil && room <= 0 {
			room, rejected = s.ownRoom(ctx, t)
		}
		if rejected == nil && room <= 0 {
			rejected = wireerr.New(wireerr.QuotaExceeded, "the workspace has %d of its limit of %d open tasks (tasks.max_open); %s", open, s.o.MaxOpen, why)
		}
		return room, rejected
	})
}

// countWaiting counts the tasks of a workspace that are in one of the waitingStates, or delayed.
func (s *Service) countWaiting(ctx context.Context, workspace string) (int, *wireerr.Error) {
	waiting, rejected := s.countSome(ctx, workspace, "waiting", store.TaskFilter{States: waitingStates})
	if rejected != nil {
		return 0, rejected
	}
	delayed, rejected := s.countDelayed(ctx, workspace)
	return waiting + delayed, rejected
}

// ownRoom returns how many further calls a trigger may make although other callers have filled its workspace.
func (s *Service) ownRoom(ctx context.Context, t *store.Task) (int, *wireerr.Error) {
	idle, err := s.o.Store.IdleCalls(ctx, t.Workspace, t.RootCaller, s.fewCalls())
	running := 0
	if err == nil && idle < s.fewCalls() && !machine.Joins(t) {
		running, err = s.o.Store.CountTasks(ctx, store.TaskFilter{
			Workspaces: []string{t.Workspace}, Type: t.Type, States: []store.TaskState{store.TaskAssigned, store.TaskRunning},
		}, s.fewCalls())
	}
	return s.fewCalls() - idle - running, s.o.Errors.Rejection(err)
}

// checkOverflow decides whether a descendant of a trigger's call is admitted to a full workspace. A retry knows no limit,
// so the retried calls alone can exceed any, and only their trees' limits bound their children.
func (s *Service) checkOverflow(root *store.Task, open int) *wireerr.Error {
	if open < overflowFactor*s.o.MaxOpen || root.Attempt > 1 {
		return nil
	}
	return s.errFull()
}

// excessOfTriggers returns how far the open calls of triggers and their descendants exceed half of MaxOpen.
// That excess does not count against other clients, so they keep the other half.
func (s *Service) excessOfTriggers(ctx context.Context, workspace string) (int, *wireerr.Error) {
	n, rejected := s.countSome(ctx, workspace, "triggered", store.TaskFilter{States: openStates, OfTriggers: true})
	return max(n-s.o.MaxOpen/2, 0), rejected
}
