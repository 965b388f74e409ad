package task

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// prepareHold completes the operation with which a worker holds a call.
func (s *Service) prepareHold(ctx context.Context, c *Caller, t *store.Task, in *machine.Operation) (err error) {
	in.Handler = c.Worker.HandlerMark()
	in.OthersHeld, err = s.dispatcher.CountHeld(ctx, t.Pool())
	return err
}

// endHold precedes each write of a worker that has a record or output. A strict handler writes nothing until it fits the journal.
func (s *Service) endHold(ctx context.Context, c *Caller, r turnRequest) error {
	if t := s.dispatcher.Held(r.GetTaskId()); t == nil || !t.Held() {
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
	u := update{input: always(machine.Forgive{}), record: &store.JournalRecord{}}
	// A worker changes the call's revision before it changes the report or the journal, so the write then fails.
	u.events = func(t *store.Task) ([]store.TaskEvent, error) {
		stored, err := s.o.Store.LastHold(ctx, id)
		if err != nil {
			return nil, err
		}
		if last := machine.DecodeHoldReport(stored); last == nil || last.Version != version || !slices.Equal(last.Missing, missing) {
			return nil, wireerr.New(wireerr.InvalidArgument, "another handler has held the call since, for another cause; look at the call again")
		}
		*u.record, err = s.journals.Forgiving(ctx, t, missing, version)
		return nil, err
	}
	_, err := s.update(ctx, id, u)
	return s.rejection(err)
}
