package writer

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A failover to a replica that lags loses the database's last commits. The rows that remain are consistent,
// but a running handler relies on the lost ones. So the gateway ends that turn before it stores anything
// more, and a replay continues the call from what remains. There are three signs of a loss:
//
//   - The task is older than the gateway's own last write of it (witness.go).
//   - The turn has fewer events than its worker has written.
//   - A child that the turn has made does not exist.
//
// A reader finds a loss by itself; see [taskevent.Service.Superseding].

// Loss describes the lost writes of a call.
type Loss struct {
	// Turn is the latest turn that relies on them, or 0 if only a reader does.
	Turn int64
	// seq is the last event that a reader may have, or 0.
	seq int64
}

// ContinueAfterLoss queues a resumable call again, and returns the error for the worker of the lost turn.
func (s *Service) ContinueAfterLoss(ctx context.Context, id string, lost Loss) error {
	if err := s.repairLoss(ctx, id, lost); err != nil {
		return err
	}
	return wireerr.New(wireerr.TurnEnded, "the database has lost writes of turn %d; the call continues in another turn", lost.Turn)
}

// ContinueAfterHole handles the error of a write. If that shows that the database has lost earlier events of the
// turn (a [*taskevent.HoleError]), it queues the call again, and returns the error for its worker. It returns any
// other error unchanged.
func (s *Service) ContinueAfterHole(ctx context.Context, id string, err error) error {
	if hole, ok := errors.AsType[*taskevent.HoleError](err); ok {
		return s.ContinueAfterLoss(ctx, id, Loss{hole.Turn, hole.Seq})
	}
	return err
}

// repairLoss ends a turn that relies on lost writes, and gives readers a reset if events are lost.
func (s *Service) repairLoss(ctx context.Context, id string, lost Loss) error {
	if known := s.witnesses.of(id); known.turn == lost.Turn {
		lost.seq = max(lost.seq, known.seq)
	}
	if assigned := s.o.Dispatcher.Assigned(id); assigned != nil && assigned.Turn <= lost.Turn {
		// The worker's slot may know a lost revision. The next writes reuse lower numbers, which the slot would ignore
		// as outdated. So this frees the slot first.
		s.o.Dispatcher.Observe(&store.Task{ID: id, Rev: assigned.Rev, State: store.TaskQueued})
	}
	var events []store.TaskEvent
	_, err := s.Update(ctx, id, Update{
		Input: func(t *store.Task) (machine.Input, error) {
			in := machine.LostCommits{Turn: lost.Turn}
			last, err := s.o.Events.Last(ctx, id)
			events = nil
			if err == nil && last.Seq < lost.seq {
				events, err = s.superseding(ctx, t, lost.seq, &in)
			}
			if err != nil && taskwire.IsRejection(err) {
				return machine.LostCommits{Turn: lost.Turn}, nil // a limit leaves no room for the reset, but the turn must still end
			}
			return in, err
		},
		Events:  func(*store.Task) ([]store.TaskEvent, error) { return events, nil },
		repairs: true,
	})
	if err != nil {
		return err
	}
	s.witnesses.forget(callTurn{id, lost.Turn})
	s.o.Events.Invalidate(id)
	s.o.Logger.Warn("the database has lost writes of a call; it continues from the stored ones", "task", id, "turn", lost.Turn)
	return nil
}

// Supersede repairs the stream of a reader that has seen events up to seq, which the database has since lost. It
// stores a reset, and repeats the output that remains. It leaves the turn alone, which may have begun after the
// loss.
func (s *Service) Supersede(ctx context.Context, id string, seq int64) error {
	unlock, err := s.o.Events.Lock(ctx, id)
	if err != nil {
		return err
	}
	defer unlock()
	defer s.o.Events.Invalidate(id)
	var events []store.TaskEvent
	_, err = s.Update(ctx, id, Update{
		Input: func(t *store.Task) (machine.Input, error) {
			if !t.IsCall() {
				return nil, wireerr.New(wireerr.OutOfRange, "only a call repeats its output")
			}
			var in machine.LostCommits
			events, err = s.superseding(ctx, t, seq, &in)
			return in, err
		},
		Events: func(*store.Task) ([]store.TaskEvent, error) { return events, nil },
	})
	return err
}

// superseding returns the events that supersede lost ones up to a seq, and describes them in an input.
func (s *Service) superseding(ctx context.Context, t *store.Task, seq int64, in *machine.LostCommits) ([]store.TaskEvent, error) {
	defer permit.Yield(ctx)() // Superseding bounds its own reads
	events, repeated, err := s.o.Events.Superseding(ctx, t, seq)
	if err != nil {
		return nil, err
	}
	in.Reset, in.Repeated = len(events) > 0, repeated
	return events, nil
}

// ReadRepaired reads a task. It first repairs a loss that this gateway can prove.
func (s *Service) ReadRepaired(ctx context.Context, id string) (store.Task, error) {
	known := s.witnesses.of(id)
	t, err := s.Read(ctx, id)
	if errors.Is(err, store.ErrNotFound) {
		if failed := s.NoteMissing(ctx, id); failed != nil {
			return t, failed
		}
	}
	if err != nil || !known.isAheadOf(&t) {
		return t, err
	}
	if err := s.repairLoss(ctx, id, Loss{Turn: known.turn}); err != nil {
		return t, err
	}
	return s.Read(ctx, id)
}

// NoteMissing takes the id of a task that does not exist. If a turn that still runs has made that call, it
// ends the turn, so that the handler cannot act on the error. The replay makes the call again.
func (s *Service) NoteMissing(ctx context.Context, id string) error {
	at, ok := s.witnesses.parentOf(id)
	if !ok {
		return nil
	}
	parent, err := s.ReadRepaired(ctx, at.id)
	if err == nil && parent.State == store.TaskRunning && parent.Turn == at.turn {
		err = s.repairLoss(ctx, at.id, Loss{Turn: at.turn})
	}
	return taskwire.IgnoreNotFound(err)
}

// CheckDetached ends the turn of a call that is about to complete, if the database has lost one of its detached
// children. The replay then makes the child again. Nothing else would find that loss, because no handler reads such
// a child.
func (s *Service) CheckDetached(ctx context.Context, id string) error {
	_, err := s.ReadAll(ctx, s.witnesses.of(id).detached)
	return err
}

// WrittenBefore returns how many events a turn must have for its worker's next write. That is the higher of the
// gateway's count and offset, which is the worker's count or 0.
func (s *Service) WrittenBefore(r TurnRequest, offset uint64) int64 {
	written := int64(min(offset, 1<<60))
	if known := s.witnesses.of(r.GetTaskId()); uint64(known.turn) == r.GetTurn() {
		return max(written, known.written)
	}
	return written
}

// WrittenBeforeEnd returns how many events a turn must have before an operation may end it. It returns 0 for any
// other operation.
func (s *Service) WrittenBeforeEnd(op *aetherv1.TaskOperation) int64 {
	switch kind := op.GetOp(); {
	case op.GetTurn() == 0:
	case kind == aetherv1.TaskOperation_OP_TYPE_COMPLETE, kind == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR:
		return s.WrittenBefore(op, op.GetOffset())
	case kind == aetherv1.TaskOperation_OP_TYPE_FAIL:
		return s.WrittenBefore(op, 0) // its offset may count output that the gateway has rejected
	}
	return 0
}

// CheckWritten returns a [*taskevent.HoleError] if the current turn of a task has fewer events.
func (s *Service) CheckWritten(ctx context.Context, t *store.Task, written int64) error {
	last, err := s.o.Events.Last(ctx, t.ID)
	if err != nil || last.Turn > t.Turn { // a later turn has written, so t is outdated and its update loses the race
		return err
	}
	return taskevent.CheckWritten(&last, uint64(t.Turn), uint64(written))
}

// CheckRecords precedes the operation that ends a turn. If the database has lost journal records that this gateway has
// stored for the turn, it queues the call again, and returns the error for the worker. A wait always needs the records,
// because a replay follows. A completion needs them only if one has changed the call's state.
func (s *Service) CheckRecords(ctx context.Context, op *aetherv1.TaskOperation) error {
	known := s.witnesses.of(op.GetTaskId())
	waits, completes := op.GetOp() == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE
	needed := waits || completes && known.changedState
	if !needed || known.record == 0 || uint64(known.turn) != op.GetTurn() {
		return nil
	}
	last, err := s.o.Store.LastJournalRecord(ctx, op.GetTaskId(), known.record)
	if err != nil || last.Seq == known.record {
		return err
	}
	return s.ContinueAfterLoss(ctx, op.GetTaskId(), Loss{Turn: known.turn})
}

// TurnRequest is a request of the worker that owns a turn.
type TurnRequest interface {
	GetTaskId() string
	GetTurn() uint64
}
