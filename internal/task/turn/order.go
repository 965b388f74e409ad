package turn

import (
	"cmp"
	"context"
	"math"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// OpenJournal returns a page of the ordered journal of a call whose turn the caller owns.
func (s *Service) OpenJournal(ctx context.Context, c *access.Caller, r *aetherv1.OpenJournal) (*aetherv1.JournalPage, *wireerr.Error) {
	page, err := s.o.Journals.Open(ctx, ownedTurn{s, c, r}, r)
	return page, s.o.Errors.Rejection(err)
}

// WriteJournal appends a record to the ordered journal of a call whose turn the caller owns.
func (s *Service) WriteJournal(ctx context.Context, c *access.Caller, r *aetherv1.WriteJournal) *wireerr.Error {
	if r.GetLate() {
		_, err := s.o.Journals.Write(ctx, endedTurn{ownedTurn{s, c, r}}, r)
		return s.o.Errors.Rejection(err)
	}
	changedState, err := s.o.Journals.Write(ctx, ownedTurn{s, c, r}, r)
	if err == nil && !r.GetMore() && r.GetEnd() == nil {
		s.o.Writer.NoteRecord(r.GetTaskId(), int64(r.GetTurn()), int64(r.GetSeq()), changedState)
	}
	return s.o.Errors.Rejection(err)
}

// ReadSteps returns stored steps of a call whose turn the caller owns.
func (s *Service) ReadSteps(ctx context.Context, c *access.Caller, r *aetherv1.ReadSteps) (*aetherv1.CallJournal, *wireerr.Error) {
	page, err := s.o.Journals.Steps(ctx, ownedTurn{s, c, r}, r)
	return page, s.o.Errors.Rejection(err)
}

// RepairOutput voids or restores output of a call whose turn the caller owns.
func (s *Service) RepairOutput(ctx context.Context, c *access.Caller, r *aetherv1.RepairOutput) *wireerr.Error {
	return s.o.Errors.Rejection(s.o.Journals.Repair(ctx, ownedTurn{s, c, r}, r))
}

// ownedTurn implements journal.Turn for one request.
type ownedTurn struct {
	s       *Service
	caller  *access.Caller
	request writer.TurnRequest
}

func (h ownedTurn) Call(ctx context.Context, current bool) (*store.Task, error) {
	s, id, turn := h.s, h.request.GetTaskId(), h.request.GetTurn()
	if id == "" || len(id) > taskwire.MaxID {
		return nil, machine.NoTask()
	}
	cached := s.o.Writer.CachedCall(id)
	if !current && cached != nil && s.o.Machine.MayReplay(s.o.Access.Actor(h.caller), cached, turn) == nil {
		return cached, nil
	}
	t, err := s.o.Writer.ReadRepaired(ctx, id)
	if err != nil {
		return nil, err
	}
	return &t, s.o.Machine.MayReplay(s.o.Access.Actor(h.caller), &t, turn)
}

func (h ownedTurn) Progress(ctx context.Context, write *store.JournalWrite) (*store.TaskWrite, func(), error) {
	s, call := h.s, write.Call
	in := machine.Record{By: s.o.Access.Actor(h.caller), Turn: h.request.GetTurn(), Step: len(write.Steps) > 0, Ordered: true, Version: journal.FirstVersion(&write.Record)}
	c, _, err := s.o.Writer.Decide(ctx, call, writer.Update{Input: writer.Always(in)})
	switch {
	case err != nil:
		return nil, nil, err
	case c.Rejection != nil:
		if _, err := s.o.Writer.Change(ctx, call.ID, machine.Lapse{}); err != nil {
			return nil, nil, err
		}
		return nil, nil, wireerr.New(wireerr.TurnEnded, "the call has ended: %s", c.Task.Reason)
	case c.Task.Replay == call.Replay:
		return nil, nil, nil
	}
	w := s.o.Writer.PrepareWrite(c)
	return w, func() { s.o.Writer.AfterWrite(c, w) }, nil
}

func (h ownedTurn) GoesOn(ctx context.Context, onlyTries bool) error {
	if t := h.s.o.Dispatcher.Assigned(h.request.GetTaskId()); onlyTries && t != nil && t.Polls() {
		return nil
	}
	return h.s.endHold(ctx, h.caller, h.request)
}

// AwaitSends makes a call wait in place for room for its message. The SDK would otherwise store a try and a sleep
// every five seconds, which would use up the quota's headroom and the limits of the call's journal.
func (h ownedTurn) AwaitSends(ctx context.Context, record *aetherv1.JournalRecord) error {
	waits, session := h.s.o.RoomWaits, h.caller.Session
	for _, e := range record.GetEntries() {
		failed := e.GetKind() == aetherv1.JournalEntry_KIND_TRY || e.GetResult().GetFailed()
		if !failed || !journalid.IsStep(e.GetId()) || !waits.Affects(session) {
			continue
		}
		call, err := h.Call(ctx, false)
		if err != nil {
			return nil //nolint:nilerr // the write reports the error, unless it is the retry of a stored one
		}
		messageID := journalid.StepKey(cmp.Or(call.Spec.KeySeed, call.ID), e.GetId())
		if shortage := waits.ClaimMessage(session, messageID, call.ID); shortage != nil {
			return shortage.AsOutage()
		}
	}
	return nil
}

func (h ownedTurn) UsedState() bool { return h.s.o.Writer.UsedState(h.request) }

func (h ownedTurn) Step(ctx context.Context, call *store.Task, p *aetherv1.CallStep) (store.CallStep, error) {
	result := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: p.GetMediaType(), Data: p.GetData(), Files: p.GetFiles()}
	err := h.s.o.Access.AttachFiles(ctx, h.s.o.Access.Actor(h.caller), call, store.FileOfStep, result)
	return store.CallStep{
		Name: p.GetName(), Failed: p.GetFailed(), Attempt: call.Attempt, SavedMS: h.s.o.Now().UnixMilli(),
		DurationMS: max(min(p.GetDurationMs(), h.s.o.Now().Sub(call.CreatedAt).Milliseconds()), 0), Tries: int32(min(p.GetTries(), math.MaxInt32)),
		MediaType: result.GetMediaType(), Data: result.GetData(), Files: file.Encode(result.GetFiles()),
	}, err
}

func (h ownedTurn) Attach(ctx context.Context, call *store.Task, output []*aetherv1.StoredEvent) error {
	return h.s.o.Access.AttachFiles(ctx, h.s.o.Access.Actor(h.caller), call, store.FileOfCall, output...)
}

func (h ownedTurn) AddEvents(ctx context.Context, build func(*taskevent.Journal) ([]store.TaskEvent, error)) error {
	rejected := h.s.record(ctx, h.caller, h.request, nil, func(t *store.Task, _ *machine.Record) ([]store.TaskEvent, error) {
		j, err := h.s.o.Writer.ReadJournal(ctx, t.ID)
		if err != nil {
			return nil, err
		}
		events, err := build(j)
		if err == nil && len(events) == 0 {
			return nil, machine.ErrUnchanged
		}
		return events, err
	})
	if rejected != nil {
		return rejected
	}
	return nil
}

func (h ownedTurn) Append(ctx context.Context, offset uint64, events []*aetherv1.StoredEvent, commit taskevent.CommitFunc) error {
	r := &aetherv1.AppendTaskEvents{TaskId: h.request.GetTaskId(), Turn: h.request.GetTurn(), Offset: offset, Events: events}
	if _, rejected := h.s.appendWith(ctx, h.caller, r, commit); rejected != nil {
		return rejected
	}
	return nil
}

func (h ownedTurn) End(ctx context.Context, op *aetherv1.TaskOperation, record *store.JournalRecord) error {
	if _, rejected := h.s.operateWith(ctx, h.caller, op, record); rejected != nil {
		h.s.o.Errors.RecordRejection(h.caller.Identity, "task "+taskwire.OpName(op.GetOp()), op.GetTaskId(), rejected)
		return rejected
	}
	return nil
}

func (h ownedTurn) EndedBy(call *store.Task, op *aetherv1.TaskOperation) bool {
	return (&machine.Operation{By: h.s.o.Access.Actor(h.caller), Request: op}).AppliedTo(call)
}

func (h ownedTurn) CheckWritten(ctx context.Context, call *store.Task, events int64) error {
	return h.s.o.Writer.ContinueAfterHole(ctx, call.ID, h.s.o.Writer.CheckWritten(ctx, call, events))
}

func (h ownedTurn) Lost(ctx context.Context) error {
	return h.s.o.Writer.ContinueAfterLoss(ctx, h.request.GetTaskId(), writer.Loss{Turn: int64(h.request.GetTurn())})
}

// endedTurn implements journal.Turn for a late write, which never changes its call.
type endedTurn struct{ ownedTurn }

func (e endedTurn) Call(ctx context.Context, _ bool) (*store.Task, error) {
	call, err := e.ownedTurn.Call(ctx, true)
	if call == nil {
		return nil, err
	}
	return call, e.s.o.Machine.MayStoreLate(e.s.o.Access.Actor(e.caller), call, e.request.GetTurn(), e.s.o.Now())
}

func (endedTurn) Progress(context.Context, *store.JournalWrite) (*store.TaskWrite, func(), error) {
	return nil, nil, nil
}

func (endedTurn) UsedState() bool { return false }

func (endedTurn) Lost(context.Context) error {
	return wireerr.New(wireerr.TurnEnded, "the journal lacks an earlier record")
}

// current reads the call from the store, and checks that the caller still owns the turn.
func (h ownedTurn) current(ctx context.Context) (*store.Task, error) { return h.Call(ctx, true) }
