package writer

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// cancelsAtOnce is the number of concurrent cancellations, which share their statements.
const cancelsAtOnce = 128

// CancelAll cancels those of the calls that are still open, and in one of the states if any are given. It returns
// how many are now cancelled. That includes a call which the cancellation of its parent has reached first.
func (s *Service) CancelAll(ctx context.Context, calls []store.Task, states []store.TaskState, reason string) (int, error) {
	input := func(t *store.Task) (machine.Input, error) {
		if len(states) > 0 && !slices.Contains(states, t.State) {
			return nil, machine.ErrUnchanged
		}
		return machine.Command{Event: machine.Cancel, Reason: reason}, nil
	}
	var cancelled atomic.Int64
	var group errgroup.Group
	group.SetLimit(cancelsAtOnce)
	for i := range calls {
		group.Go(func() error {
			t, err := s.Update(ctx, calls[i].ID, Update{Input: input, Cached: &calls[i]})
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

// maxConcurrentEnds bounds the calls that one job ends at once. Their writes share statements.
const maxConcurrentEnds = 32

// EndAll applies an input to calls that were just read, and returns those that have ended. The queued
// ones come first, so that none is assigned to a slot that another one frees.
func (s *Service) EndAll(ctx context.Context, calls []store.Task, in machine.Input) (ended []string, err error) {
	ended = make([]string, len(calls))
	for _, queued := range []bool{true, false} {
		var group errgroup.Group
		group.SetLimit(maxConcurrentEnds)
		for i := range calls {
			if (calls[i].State == store.TaskQueued) != queued {
				continue
			}
			group.Go(func() error {
				t, err := s.Update(ctx, calls[i].ID, Update{Input: Always(in), Cached: &calls[i]})
				if t.State.Over() {
					ended[i] = t.ID
				}
				if machine.LostRace(err) {
					return nil
				}
				return err
			})
		}
		err = errors.Join(err, group.Wait())
	}
	return slices.DeleteFunc(ended, func(id string) bool { return id == "" }), err
}
