package task

import (
	"context"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// prepareHold completes the operation with which a worker holds a call.
func (s *Service) prepareHold(ctx context.Context, c *Caller, t *store.Task, in *machine.Operation) (err error) {
	version, err := s.journals.Version(ctx, t)
	if err != nil {
		return err
	}
	in.Handler, in.Version = c.Worker.HandlerMark(), max(version, 0)
	in.Misrouted = version != t.Replay.Version && !c.Worker.Versions().Takes(version)
	in.OthersHeld, err = s.dispatcher.CountHeld(ctx, t.Pool())
	return err
}

// endHold precedes each write of a worker that has a record or output. A strict handler writes nothing until it fits the journal.
// It also ends the status of a call that polls.
func (s *Service) endHold(ctx context.Context, c *Caller, r turnRequest) error {
	if t := s.dispatcher.Assigned(r.GetTaskId()); t == nil || !t.Held() && !t.Polls() {
		return nil
	}
	_, err := s.Change(ctx, r.GetTaskId(), machine.Fits{By: s.actor(c), Turn: r.GetTurn()})
	return err
}

// Continue lets a held call go on without the operations that its handler has not repeated, for an operator.
// missing and version must be those of the last report, so that the operator forgives nothing unseen.
func (s *Service) Continue(ctx context.Context, id string, missing []string, version uint32) *wireerr.Error {
	if _, rejected := s.anyCall(ctx, id); rejected != nil {
		return rejected
	}
	u := update{input: always(machine.Forgive{Version: int32(min(version, math.MaxInt32))}), record: &store.JournalRecord{}}
	// A worker changes the call's revision before it changes the report or the journal, so the write then fails.
	u.events = func(t *store.Task) ([]store.TaskEvent, error) {
		stored, err := s.o.Store.LastHold(ctx, id)
		if err != nil {
			return nil, err
		}
		last := machine.DecodeHoldReport(stored)
		if last == nil || last.Version != version || !slices.Equal(last.Missing, missing) {
			return nil, wireerr.New(wireerr.InvalidArgument, "another handler has held the call since, for another cause; look at the call again")
		}
		if last.UntilRetry {
			return nil, wireerr.New(wireerr.InvalidArgument, "a step has failed, so only `gateway calls retry` continues the call")
		}
		*u.record, err = s.journals.Forgiving(ctx, t, missing, version)
		return nil, err
	}
	_, err := s.update(ctx, id, u)
	return s.rejection(err)
}

// spreadHold follows a change, and passes a hold or its end on towards the root's caller. Each later change of a
// call that shows a hold repeats that, which repairs a race between two gateways.
func (s *Service) spreadHold(before, after *store.Task) {
	if after.Link == store.LinkChild && (before.ShowsHold() || after.ShowsHold()) {
		s.reviewChildrenLater(after.ParentID)
	}
	if before.HeldBelow || after.HeldBelow {
		s.reviewChildrenLater(after.ID)
	}
}

// reviewChildren brings the [store.Task.HeldBelow] of a call up to date.
func (s *Service) reviewChildren(ctx context.Context, id string) {
	_, err := s.update(ctx, id, update{input: func(*store.Task) (machine.Input, error) {
		held, err := s.o.Store.CountTasks(ctx, store.TaskFilter{ChildrenOf: []string{id}, Attached: true, ShowsHold: true}, 1)
		return machine.ChildrenRead{ShowHold: held > 0}, err
	}})
	s.logFailure("showing the hold of a child failed", err)
}
