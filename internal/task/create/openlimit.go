package create

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// MaxOpen returns the limit on a workspace's open tasks.
func (s *Service) MaxOpen() int { return s.o.MaxOpen }

// fewCalls is how many queued or waiting calls a root caller may have in a full workspace, and tasks a customer.
func (s *Service) fewCalls() int { return max(s.o.MaxOpen/100, 1) }

// MostOpen bounds the open tasks of a workspace, including the children of triggers' calls and the calls of callers with few.
func MostOpen(maxOpen int) int { return overflowFactor*maxOpen + maxOpen/2 }

// CountEnded takes a task that has ended out of its workspace's count of open tasks.
func (s *Service) CountEnded(t *store.Task) { s.open.drop(t.Workspace) }

// LaunchesCrowd reports whether a workspace has a quarter of its open tasks, and more than a few launches of the
// identities with a prefix wait for their workers. Further launches would then only take the room of other tasks.
func (s *Service) LaunchesCrowd(ctx context.Context, workspace, prefix string) (bool, error) {
	open, rejected := s.countOpen(ctx, workspace)
	waiting := 0
	if rejected == nil && open >= s.o.MaxOpen/4 {
		f := store.TaskFilter{Launch: prefix, Active: true, NotStates: []store.TaskState{store.TaskRunning}}
		waiting, rejected = s.countSome(ctx, workspace, "launches "+prefix, f)
	}
	if rejected != nil {
		return false, rejected
	}
	return waiting > s.fewCalls(), nil
}

// admitOpen is checkOpenLimit, but accepts the retry of a request whose task exists.
func (s *Service) admitOpen(ctx context.Context, t *store.Task) *wireerr.Error {
	rejected := s.checkOpenLimit(ctx, t)
	return s.unlessStored(ctx, t, rejected)
}

// unlessStored returns the rejection by a limit, or nil if the request is a retry and its task exists. After a
// rejection, the creator would take that task for one that never runs.
func (s *Service) unlessStored(ctx context.Context, t *store.Task, rejected *wireerr.Error) *wireerr.Error {
	if rejected == nil || t.IdempotencyKey == "" {
		return rejected
	}
	keys := store.Task{Owner: t.Owner, Creator: t.Creator, Workspace: t.Workspace, IdempotencyKey: t.IdempotencyKey, SharedKey: t.SharedKey}
	_, exists, err := s.o.Store.ExistingTask(ctx, &keys)
	if err != nil || exists {
		return s.o.Errors.Rejection(err)
	}
	return rejected
}

// checkOpenLimit rejects a new task for which its workspace has no room.
func (s *Service) checkOpenLimit(ctx context.Context, t *store.Task) *wireerr.Error {
	open, rejected := s.countOpen(ctx, t.Workspace)
	if rejected != nil || open < s.o.MaxOpen {
		return rejected
	}
	if t.IsChild() {
		root, _, err := s.o.Store.Task(ctx, t.TreeID)
		if err != nil {
			return s.o.Errors.Rejection(err)
		}
		if machine.Triggered(&root) {
			return s.checkOverflow(&root, open)
		}
	}
	rejected = s.checkRoom(ctx, t, open)
	if rejected == nil || rejected.Code != wireerr.QuotaExceeded || open >= MostOpen(s.o.MaxOpen) {
		return rejected
	}
	// This count is the most expensive one, so it comes last.
	excess, rejected := s.excessOfTriggers(ctx, t.Workspace)
	if rejected != nil {
		return rejected
	}
	return s.checkRoom(ctx, t, open-excess)
}

func (s *Service) errFull() *wireerr.Error {
	return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d open tasks", s.o.MaxOpen)
}

// checkRoom rejects a new task if MaxOpen tasks are open. Up to twice as many, it admits the call of a
// root caller with few, and the task of a customer with few, so that one of them cannot lock out the others.
func (s *Service) checkRoom(ctx context.Context, t *store.Task, open int) *wireerr.Error {
	if open < s.o.MaxOpen {
		return nil
	}
	if t.QueuedFor() == "" || open >= 2*s.o.MaxOpen {
		return s.errFull()
	}
	countIdle, who, work := s.o.Store.IdleCalls, "caller", "calls"
	if !t.IsCall() {
		countIdle, who, work = s.o.Store.IdleTasks, "customer", "tasks"
	}
	// Only a count that rejects is cached, so a caller that keeps trying costs no further count.
	key := t.Workspace + " " + work + " " + t.QueuedFor()
	if !s.fullCallers.get(key).isRecent(s.o.Now()) {
		own, err := countIdle(ctx, t.Workspace, t.QueuedFor(), s.fewCalls())
		if err != nil {
			return s.o.Errors.StoreError(err)
		}
		if own < s.fewCalls() {
			return nil
		}
		s.fullCallers.set(key, openCount{n: own, at: s.o.Now()})
	}
	return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d open tasks, and the %s has %d or more queued or waiting %s",
		s.o.MaxOpen, who, s.fewCalls(), work)
}
