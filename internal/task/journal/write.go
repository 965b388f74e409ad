package journal

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxRaces bounds how often a write meets a new revision of its call.
const maxRaces = 12

var errRaces = errors.New("journal: too many concurrent changes of the call")

// Write stores a change, or stages a part of one. It reports whether the change has written to the state.
func (s *Service) Write(ctx context.Context, turn Turn, r *aetherv1.WriteJournal) (changedState bool, err error) {
	if err := checkFrame(r); err != nil {
		return false, err
	}
	var last store.JournalRecord
	if r.GetLate() {
		if r, last, err = s.placeLate(ctx, turn, r); err != nil {
			return false, err
		}
	}
	if r.GetMore() {
		return false, s.stage(ctx, turn, r)
	}
	encoded := r.GetChange()
	if r.GetPart() > 0 {
		if err := s.awaitRoom(ctx); err != nil {
			return false, err
		}
		defer func() { <-s.assembling }()
		encoded, err = s.assemble(ctx, turn, r)
		if encoded == nil {
			return false, err
		}
	}
	change, err := decode(encoded, s.o.MaxPayload())
	if err != nil {
		return false, err
	}
	if r.GetLate() {
		change.Showing = last.Showing
		return len(change.GetState()) > 0, s.applyLate(ctx, turn, r, change)
	}
	if !slices.ContainsFunc(change.GetSteps(), func(step *aetherv1.CallStep) bool { return !step.GetFailed() }) { // a result is never delayed
		if err := turn.AwaitSends(ctx, change.GetRecord()); err != nil {
			return false, err
		}
	}
	isProgress := func(e *aetherv1.JournalEntry) bool { return e.GetKind() != aetherv1.JournalEntry_KIND_TRY }
	err = turn.GoesOn(ctx, !slices.ContainsFunc(change.GetRecord().GetEntries(), isProgress))
	if err != nil {
		return false, err
	}
	if r.GetEnd() != nil {
		return false, s.end(ctx, turn, r, change)
	}
	return len(change.GetState()) > 0, s.apply(ctx, turn, r, change)
}

func (s *Service) awaitRoom(ctx context.Context) error {
	defer permit.Yield(ctx)()
	select {
	case s.assembling <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *Service) stage(ctx context.Context, turn Turn, r *aetherv1.WriteJournal) error {
	for range maxRaces {
		call, err := turn.Call(ctx, true)
		if err != nil {
			return err
		}
		last, err := s.predecessor(ctx, turn, r)
		if last == nil {
			return err
		}
		done, err := s.o.Store.StageJournalPart(ctx, call, store.JournalRecord{Seq: int64(r.GetPart()), Digest: r.GetDigest(), Data: r.GetChange()})
		if errors.Is(err, store.ErrFull) {
			return wireerr.New(wireerr.PayloadTooLarge, "a write has at most %d bytes", store.MaxStagedBytes)
		}
		if err != nil || done {
			return err
		}
	}
	return errRaces
}

// assemble joins the staged parts with the last one. It returns nil if the write is stored already.
func (s *Service) assemble(ctx context.Context, turn Turn, r *aetherv1.WriteJournal) ([]byte, error) {
	if _, err := turn.Call(ctx, true); err != nil {
		return nil, err
	}
	parts, err := s.o.Store.StagedJournalParts(ctx, r.GetTaskId(), r.GetDigest())
	if err != nil {
		return nil, err
	}
	if len(parts) == int(r.GetPart()) {
		return bytes.Join(append(parts, r.GetChange()), nil), nil
	}
	last, err := s.predecessor(ctx, turn, r)
	if last == nil {
		return nil, err
	}
	return nil, turn.Lost(ctx)
}

// predecessor returns the record that a write follows. It returns nil if the write is stored already.
func (s *Service) predecessor(ctx context.Context, turn Turn, r *aetherv1.WriteJournal) (*store.JournalRecord, error) {
	seq := int64(r.GetSeq())
	last, err := s.o.Store.LastJournalRecord(ctx, r.GetTaskId(), seq)
	switch {
	case err != nil:
		return nil, err
	case last.Seq < seq-1:
		return nil, turn.Lost(ctx)
	case last.Seq < seq:
		return &last, nil
	case !bytes.Equal(last.Digest, r.GetDigest()):
		return nil, invalid("the journal has another record %d", seq)
	}
	return nil, nil
}

// apply stores a change with its output.
func (s *Service) apply(ctx context.Context, turn Turn, r *aetherv1.WriteJournal, change *aetherv1.JournalChange) error {
	var declined, done bool
	commit := func(output []store.TaskEvent) (bool, error) {
		if done {
			return false, invalid("the journal has record %d without these events", r.GetSeq())
		}
		w, err := s.prepare(ctx, turn, r, change, declined)
		if w == nil {
			done = err == nil
			return false, err
		}
		w.Output = output
		w.Alone = w.Staged || w.Record.Joined != nil || len(w.State) > 0 && (declined || !turn.UsedState())
		if err := s.commit(ctx, turn, w); err != nil {
			return false, err
		}
		declined, done = !w.Done, w.Done
		if done {
			for i := range w.Steps {
				s.o.OnStep(w.Call, &w.Steps[i])
			}
			s.stored(w)
		}
		return done, nil
	}
	if events := change.GetEvents(); len(events) > 0 {
		resume := permit.Yield(ctx) // it waits for the call's other appends
		err := turn.Append(ctx, r.GetOffset(), events, commit)
		resume()
		if err != nil {
			return err
		}
	}
	for try := 0; !done; try++ {
		if try == maxRaces {
			return errRaces
		}
		if _, err := commit(nil); err != nil {
			return err
		}
	}
	return nil
}

// prepare returns the write of a change, or nil if that is stored already. It first trusts a cached revision.
// Only a write that the store has declined costs reads.
func (s *Service) prepare(ctx context.Context, turn Turn, r *aetherv1.WriteJournal, change *aetherv1.JournalChange, declined bool) (*store.JournalWrite, error) {
	call, err := turn.Call(ctx, declined)
	if err != nil {
		return nil, err
	}
	w, err := s.build(ctx, turn, call, r, change)
	if err != nil || !declined {
		return w, err
	}
	last, err := s.predecessor(ctx, turn, r)
	if last == nil {
		return nil, err
	}
	if err := checkLimits(last, w); err != nil {
		return nil, err
	}
	if err := turn.CheckWritten(ctx, call, w.Written); err != nil {
		return nil, err
	}
	return w, nil
}

func (s *Service) build(ctx context.Context, turn Turn, call *store.Task, r *aetherv1.WriteJournal, change *aetherv1.JournalChange) (*store.JournalWrite, error) {
	data, err := proto.Marshal(change.GetRecord())
	if err != nil {
		return nil, err
	}
	w := &store.JournalWrite{
		Call: call, Written: int64(min(r.GetOffset(), 1<<60)), Staged: r.GetPart() > 0, MaxSteps: int64(s.o.MaxSteps),
		Record: store.JournalRecord{Seq: int64(r.GetSeq()), Digest: r.GetDigest(), Data: data, Showing: change.GetShowing()},
	}
	w.Record.Diverged = slices.ContainsFunc(change.GetRecord().GetEntries(), isCut)
	w.Record.Joined, err = s.o.Joined(ctx, call, change.GetRecord())
	if err != nil {
		return nil, err
	}
	for _, step := range change.GetSteps() {
		stored, err := turn.Step(ctx, call, step)
		if err != nil {
			return nil, err
		}
		w.Steps = append(w.Steps, stored)
	}
	for _, state := range change.GetState() {
		w.State = append(w.State, store.StateWrite{StateEntry: store.StateEntry{Key: state.GetKey(), Value: state.GetValue()}, Delete: state.GetDelete()})
	}
	return w, nil
}

func checkLimits(last *store.JournalRecord, w *store.JournalWrite) error {
	steps, size := w.Growth()
	switch {
	case steps > 0 && last.Steps+steps > w.MaxSteps:
		return machine.TooManySteps(int(w.MaxSteps))
	case last.Bytes+size > store.MaxJournalBytes:
		return wireerr.New(wireerr.CallLimit, "the call's journal has reached its limit of %d bytes", store.MaxJournalBytes)
	}
	return nil
}

// commit stores a write in the transaction that calls share, or else in one of its own.
func (s *Service) commit(ctx context.Context, turn Turn, w *store.JournalWrite) error {
	update, updated, err := turn.Progress(ctx, w)
	if err != nil {
		return err
	}
	w.Update = update
	if !w.Alone {
		resume := permit.Yield(ctx)
		err = s.writes.Do(ctx, w.Call.ID, int(w.Size()+taskevent.Size(w.Output)), w)
		resume()
		if err != nil {
			return err
		}
		w.Alone = errors.Is(w.Err, store.ErrSaveAlone)
	}
	if w.Alone {
		w.Err = nil
		err = s.o.Store.WriteJournals(ctx, []*store.JournalWrite{w})
	}
	if update != nil && update.Done {
		updated()
	}
	if errors.Is(err, store.ErrFull) {
		return StateFull()
	}
	return cmp.Or(err, w.Err)
}

// stored follows a write that is done.
func (s *Service) stored(w *store.JournalWrite) {
	if w.Record.Joined != nil {
		w.Record.Joined.Stored()
	}
	s.logDivergence(w)
}

// logDivergence omits the operation, whose name may have a user's text. [Divergences] has that.
func (s *Service) logDivergence(w *store.JournalWrite) {
	if w.Record.Diverged {
		s.o.Logger.Info("a handler differs from the journal of its call", "task", w.Call.ID, "worker", w.Call.AssignedTo)
	}
}
