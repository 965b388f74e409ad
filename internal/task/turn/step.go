package turn

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// SaveStep stores the result of a step of a call whose turn the caller owns.
func (s *Service) SaveStep(ctx context.Context, c *access.Caller, r *aetherv1.SaveStep) *wireerr.Error {
	p := r.GetStep()
	if err := journal.CheckStep(p, s.o.MaxPayload()); err != nil {
		return err
	}
	step := &store.CallStep{Name: p.GetName()}
	rejected := s.record(ctx, c, r, step, func(t *store.Task, in *machine.Record) ([]store.TaskEvent, error) {
		stored, err := s.storedStep(ctx, t, step.Name)
		switch {
		case err != nil:
			return nil, err
		case len(stored) > 0 && replays(&stored[0], t):
			return nil, machine.ErrUnchanged
		}
		*step, err = ownedTurn{s, c, r}.Step(ctx, t, p)
		if err != nil {
			return nil, err
		}
		in.Step, in.NewStep = true, len(stored) == 0
		if !step.Failed {
			return nil, nil
		}
		j, err := s.o.Writer.ReadJournal(ctx, t.ID)
		if err != nil {
			return nil, err
		}
		return s.o.Events.Void(j, func(d *store.EventDetail) bool { return d.Step == step.Name }), nil
	})
	if rejected == nil {
		s.o.Dispatcher.NoteStep(r.GetTaskId(), step.Name)
	}
	return rejected
}

// storedStep returns a call's step of a name, if it has one. It needs no read if the slot knows all names.
func (s *Service) storedStep(ctx context.Context, t *store.Task, name string) ([]store.CallStep, error) {
	known := s.o.Dispatcher.NotedSteps(t.ID)
	if len(known) == int(t.Replay.Steps) && !slices.Contains(known, name) {
		return nil, nil
	}
	return s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID, First: name, Last: name})
}

// replays reports whether a call's current attempt uses a stored step. It runs a step again that failed
// in an earlier attempt.
func replays(step *store.CallStep, t *store.Task) bool {
	return !step.Failed || step.Attempt == t.Attempt
}

// VoidOutput withdraws the output of a step without a result, that which was relayed from a child, or
// the main text of any steps.
func (s *Service) VoidOutput(ctx context.Context, c *access.Caller, r *aetherv1.VoidOutput) *wireerr.Error {
	if len(r.GetTextOfSteps()) > 0 {
		return s.voidText(ctx, c, r)
	}
	if (r.GetStep() == "") == (r.GetChildId() == "") {
		return wireerr.New(wireerr.InvalidArgument, "set either step or child_id")
	}
	_, err := s.voidOutput(ctx, c, r, func(d *store.EventDetail, succeeded map[string]bool) bool {
		if r.GetStep() == "" {
			return d.Child == r.GetChildId()
		}
		return d.Step == r.GetStep() && !succeeded[d.Step]
	})
	return err
}

func (s *Service) voidText(ctx context.Context, c *access.Caller, r *aetherv1.VoidOutput) *wireerr.Error {
	steps := r.GetTextOfSteps()
	if r.GetStep() != "" || r.GetChildId() != "" || len(steps) > max(s.o.MaxSteps, store.MaxCallSteps) || slices.Contains(steps, "") {
		return wireerr.New(wireerr.InvalidArgument, "text_of_steps takes at most %d names, and neither step nor child_id", max(s.o.MaxSteps, store.MaxCallSteps))
	}
	return s.recordVoid(ctx, c, r, func(j *taskevent.Journal) []store.TaskEvent { return s.o.Events.VoidText(j, steps) })
}

// recordVoid stores the events that void returns for the journal of a call whose turn the caller owns.
func (s *Service) recordVoid(ctx context.Context, c *access.Caller, r writer.TurnRequest, void func(*taskevent.Journal) []store.TaskEvent) *wireerr.Error {
	return s.record(ctx, c, r, nil, func(t *store.Task, _ *machine.Record) ([]store.TaskEvent, error) {
		j, err := s.o.Writer.ReadJournal(ctx, t.ID)
		if err != nil {
			return nil, err
		}
		events := void(j)
		if events == nil {
			return nil, machine.ErrUnchanged
		}
		return events, nil
	})
}

// voidOutput withdraws output of a call whose turn the caller owns, and returns the remaining journal. void
// gets the names of the successful steps.
func (s *Service) voidOutput(ctx context.Context, c *access.Caller, r writer.TurnRequest, void func(*store.EventDetail, map[string]bool) bool) (j *taskevent.Journal, rejected *wireerr.Error) {
	rejected = s.record(ctx, c, r, nil, func(t *store.Task, _ *machine.Record) ([]store.TaskEvent, error) {
		steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID})
		if err == nil {
			j, err = s.o.Writer.ReadJournal(ctx, t.ID)
		}
		if err != nil {
			return nil, err
		}
		succeeded := taskevent.Succeeded(steps)
		if events := s.o.Events.Void(j, func(d *store.EventDetail) bool { return void(d, succeeded) }); events != nil {
			return events, nil
		}
		return nil, machine.ErrUnchanged
	})
	return j, rejected
}

// record applies a [machine.Record] and stores step, which may be nil. prepare completes the input and
// returns the events. The call's appends wait meanwhile, so that a steady writer cannot starve it.
func (s *Service) record(ctx context.Context, c *access.Caller, r writer.TurnRequest, step *store.CallStep, prepare func(*store.Task, *machine.Record) ([]store.TaskEvent, error)) *wireerr.Error {
	id := r.GetTaskId()
	if id == "" || len(id) > taskwire.MaxID {
		return machine.NoTask()
	}
	resume := permit.Yield(ctx)
	unlock, err := s.o.Events.Lock(ctx, id)
	resume()
	if err != nil {
		return s.o.Errors.Rejection(err)
	}
	defer unlock()
	save, _ := r.(*aetherv1.SaveStep) // only a step has an offset
	var events []store.TaskEvent
	_, rejected := s.Request(ctx, id, writer.Update{
		Input: func(t *store.Task) (machine.Input, error) {
			in := machine.Record{MaxSteps: s.o.MaxSteps, By: s.o.Access.Actor(c), Turn: r.GetTurn()}
			if err = s.o.Machine.MayWrite(in.By, t, in.Turn); err == nil {
				events, err = prepare(t, &in)
			}
			in.Repeated = taskevent.Size(events)
			return in, err
		},
		Events:  func(*store.Task) ([]store.TaskEvent, error) { return events, nil },
		Step:    step,
		Written: s.o.Writer.WrittenBefore(r, save.GetOffset()),
		Current: step == nil, // a rejection would repeat the read of all events
	})
	return rejected
}
