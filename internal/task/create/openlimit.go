package create

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// MaxOpen returns the limit on a workspace's open tasks.
func (s *Service) MaxOpen() int { return s.o.MaxOpen }

// fewCalls is how many queued or waiting calls a root caller may have in a full workspace.
func (s *Service) fewCalls() int { return max(s.o.MaxOpen/100, 1) }

// MostOpen bounds the open tasks of a workspace, including the children of triggers' calls and the calls of callers with few.
func MostOpen(maxOpen int) int { return overflowFactor*maxOpen + maxOpen/2 }

// CountEnded takes a task that has ended out of its workspace's count of open tasks.
func (s *Service) CountEnded(t *store.Task) { s.open.drop(t.Workspace) }

// admitOpen is checkOpenLimit, but accepts the retry of a request whose task exists. After a rejection, its
// creator would take that task for one that never runs.
func (s *Service) admitOpen(ctx context.Context, t *store.Task) *wireerr.Error {
	rejected := s.checkOpenLimit(ctx, t)
	if rejected == nil || t.IdempotencyKey == "" {
		return rejected
	}
	_, exists, err := s.o.Store.ExistingTask(ctx, &store.Task{Owner: t.Owner, Creator: t.Creator, Workspace: t.Workspace, IdempotencyKey: t.IdempotencyKey})
	if err != nil || exists {
		return s.o.Errors.Rejection(err)
	}
	return rejected
}

// checkOpenLimit rejects a new task if its workspace has MaxOpen open tasks. Up to twice as many, it
// admits the call of a root caller with few, so that one caller cannot lock out the others.
func (s *Service) checkOpenLimit(ctx context.Context, t *store.Task) *wireerr.Error {
	n, rejected := s.countOpen(ctx, t.Workspace)
	if rejected != nil || n < s.o.MaxOpen {
		return rejected
	}
	if t.IsChild() {
		if admitted, rejected := s.mayOverflow(ctx, t, n); admitted || rejected != nil {
			return rejected
		}
	}
	ceiling := 2 * s.o.MaxOpen
	if t.IsCall() && n >= ceiling {
		excess, rejected := s.excessOfTriggers(ctx, t.Workspace)
		if rejected != nil {
			return rejected
		}
		ceiling = min(ceiling+excess, MostOpen(s.o.MaxOpen))
	}
	if !t.IsCall() || n >= ceiling {
		return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d open tasks", s.o.MaxOpen)
	}
	// Only a count that rejects is cached, so a caller that keeps trying costs no further count.
	key := t.Workspace + " " + t.RootCaller
	if !s.fullCallers.get(key).isRecent(s.o.Now()) {
		own, err := s.o.Store.IdleCalls(ctx, t.Workspace, t.RootCaller, s.fewCalls())
		if err != nil {
			return s.o.Errors.StoreError(err)
		}
		if own < s.fewCalls() {
			return nil
		}
		s.fullCallers.set(key, openCount{n: own, at: s.o.Now()})
	}
	return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d open tasks, and the caller has %d or more queued or waiting calls",
		s.o.MaxOpen, s.fewCalls())
}
