package task

import (
	"context"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// cancelsAtOnce is the number of concurrent cancellations, which share their statements.
const cancelsAtOnce = 128

// CancelCalls cancels a page of the open calls that match a filter, newest first, for an operator.
// next is the token of the next page; empty after the last one.
func (s *Service) CancelCalls(ctx context.Context, f store.TaskFilter, token, reason string) (cancelled int, next string, rejected *wireerr.Error) {
	f.Calls, f.Active = true, true
	key := pagetoken.KeyOf(&f)
	after, rejected := pagetoken.Decode(token, key)
	if rejected != nil {
		return 0, "", rejected
	}
	calls, err := s.o.Store.Tasks(ctx, f, after, MaxPage)
	if err != nil {
		return 0, "", s.filterError(err)
	}
	if len(calls) == MaxPage {
		next = pagetoken.Encode(pageAfter(calls), key)
	}
	calls = slices.DeleteFunc(calls, func(t store.Task) bool { return machine.IsCleanup(&t) && !namesCleanup(&f, &t) })
	cancelled, err = s.cancelAll(ctx, calls, f.States, reason)
	return cancelled, next, s.rejection(err)
}

// namesCleanup reports whether a filter means a clean-up that it matches: by its id, or by an agent that is not also
// its parent's. Any other cancellation must leave it to undo the parent's steps.
func namesCleanup(f *store.TaskFilter, cleanup *store.Task) bool {
	parent, _ := address.Parse(cleanup.Creator) // a worker has an address
	return len(f.IDs) > 0 || f.Target+f.Implementation != "" && parent.Implementation() != cleanup.Implementation
}

// pageAfter returns the position after the last of some tasks.
func pageAfter(tasks []store.Task) store.TaskPage {
	last := &tasks[len(tasks)-1]
	return store.TaskPage{CreatedAt: last.CreatedAt, ID: last.ID}
}

// cancelAll cancels those of the calls that are still open, and in one of the states if any are given.
// It also counts a call that its parent's cancellation has reached first.
func (s *Service) cancelAll(ctx context.Context, calls []store.Task, states []store.TaskState, reason string) (int, error) {
	input := func(t *store.Task) (machine.Input, error) {
		if t.State.Over() || len(states) > 0 && !slices.Contains(states, t.State) {
			return nil, machine.ErrUnchanged
		}
		return machine.Command{Event: machine.Cancel, Reason: reason}, nil
	}
	var cancelled atomic.Int64
	var group errgroup.Group
	group.SetLimit(cancelsAtOnce)
	for i := range calls {
		group.Go(func() error {
			t, err := s.update(ctx, calls[i].ID, update{input: input, cached: &calls[i]})
			if t.State == store.TaskCancelled {
				cancelled.Add(1)
			} else if !machine.LostRace(err) {
				return err
			}
			return nil
		})
	}
	err := group.Wait()
	return int(cancelled.Load()), err
}
