package journal

import (
	"context"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// A late write stores a step that has succeeded after its call has ended. An ended call takes no events, so
// the step's output stays in the record until a retry opens the journal.

// placeLate returns a late write with the seq that follows the last record, and that record. The worker cannot
// know the seq, because the call's end may have overtaken the response to its last write.
func (s *Service) placeLate(ctx context.Context, turn Turn, r *aetherv1.WriteJournal) (*aetherv1.WriteJournal, store.JournalRecord, error) {
	if _, err := turn.Call(ctx, true); err != nil {
		return nil, store.JournalRecord{}, err
	}
	last, err := s.o.Store.LastJournalRecord(ctx, r.GetTaskId(), math.MaxInt64)
	placed := proto.CloneOf(r)
	placed.Seq = uint64(last.Seq) + 1
	return placed, last, err
}

// applyLate stores the change of a late write, unless its step has a result.
func (s *Service) applyLate(ctx context.Context, turn Turn, r *aetherv1.WriteJournal, change *aetherv1.JournalChange) error {
	if err := checkLate(change, s.o.MaxPayload()); err != nil {
		return err
	}
	call, err := turn.Call(ctx, true)
	if err != nil {
		return err
	}
	name := change.GetSteps()[0].GetName()
	stored, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: call.ID, Names: []string{name}})
	if err != nil || taskevent.Succeeded(stored)[name] {
		return err
	}
	if err := turn.Attach(ctx, call, change.GetEvents()); err != nil {
		return err
	}
	change.Record.Late, change.Events = &aetherv1.LateOutput{Events: change.GetEvents()}, nil
	return s.apply(ctx, turn, r, change)
}

func checkLate(change *aetherv1.JournalChange, maxPayload int) error {
	steps := change.GetSteps()
	if len(steps) != 1 || steps[0].GetFailed() {
		return invalid("a late write has one successful step")
	}
	size := 0
	for _, e := range change.GetEvents() {
		if e.GetStep() != steps[0].GetName() {
			return invalid("a late write has only the output of its step")
		}
		if err := taskevent.CheckOutput([]*aetherv1.StoredEvent{e}, maxPayload); err != nil {
			return err
		}
		size += store.TaskEventOverhead + len(e.GetData())
	}
	if size > taskevent.MaxBytes {
		return tooLarge("the step's output", size, taskevent.MaxBytes)
	}
	return nil
}

// lateOutput returns the output of the late writes at the end of a journal. A run that has written a
// later record has opened the journal, and so has completed that output.
func (s *Service) lateOutput(ctx context.Context, call *store.Task, last store.JournalRecord) (output []*aetherv1.StoredEvent, err error) {
	for call.Attempt > 1 && last.Seq > 0 {
		if last, err = s.o.Store.LastJournalRecord(ctx, call.ID, last.Seq-1); err != nil {
			return nil, err
		}
		next, err := s.o.Store.JournalRecords(ctx, call.ID, last, 0)
		if err != nil || len(next) == 0 {
			return nil, err
		}
		record, err := parse(call.ID, &next[0])
		if record.GetLate() == nil {
			return output, err
		}
		output = slices.Concat(record.GetLate().GetEvents(), output)
	}
	return output, nil
}
