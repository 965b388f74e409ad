package quota

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
)

// shortReason is the length to which a full workspace's tasks have their reasons cut, in bytes. A
// transition is never rejected for its reason.
const shortReason = 256

// shortResult is the size of a task's result, or of the cause in its place, that needs no room, in bytes. An attempt
// has only one, and a task must be able to complete.
const shortResult = 1 << 10

// guarded is a store whose writes pass a meter.
type guarded struct {
	store.Store
	m *Meter
}

// Guard returns a store that rejects the writes that exceed the quota with ERR_QUOTA_EXCEEDED.
// [store.TaskEvents.AppendTaskEvents] cannot reject one batch of several, so its callers use
// [Meter.ReserveEvents].
func (m *Meter) Guard(s store.Store) store.Store {
	if m.o.Limit <= 0 {
		return s
	}
	return guarded{s, m}
}

// ReserveEvents admits bytes of events that bring a task's history to a total. The task's size has
// paid for a short history, so a short answer always fits. Unless ReserveEvents fails, the caller
// calls done once, when the store has answered. The error is ERR_QUOTA_EXCEEDED, that of ctx, or
// that of the store.
func (m *Meter) ReserveEvents(ctx context.Context, workspace string, bytes, total int64) (done func(), err error) {
	if total <= store.TaskOverhead {
		bytes = 0
	}
	return m.reservePart(ctx, write{workspace, bytes, acceptedWork}, total)
}

// HasRoom reports whether bytes of events fit by the last count. It reserves nothing, and does not block.
func (m *Meter) HasRoom(workspace string, bytes int64) bool {
	return m.fits(write{workspace, bytes, acceptedWork})
}

// fits reports whether a write fits by the last count.
func (m *Meter) fits(w write) bool {
	if m.exempt(w) {
		return true
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	a := m.account(w.workspace)
	return a.stored+a.unseen()+w.bytes <= m.room(w)
}

// CreateCall admits the retry of a stored request. The store looks for that before it asks for a decision.
func (g guarded) CreateCall(ctx context.Context, c store.NewCall, decide store.ThreadDecision) ([]*store.TaskWrite, error) {
	done, rejected := g.m.reserve(ctx, needOfNew(&c.Task))
	switch {
	case rejected == nil:
		defer done()
	case c.Task.IdempotencyKey == "":
		return nil, rejected
	default:
		decide = func(*store.ThreadView) ([]*store.TaskWrite, error) { return nil, rejected }
	}
	return g.Store.CreateCall(ctx, c, decide)
}

// WriteState admits every deletion.
func (g guarded) WriteState(ctx context.Context, call *store.Task, w store.StateWrite, allowed func(*store.Task) error) error {
	if !w.Delete {
		done, err := g.m.reserve(ctx, write{call.Workspace, w.Size(), acceptedWork})
		if err != nil {
			return err
		}
		defer done()
	}
	return g.Store.WriteState(ctx, call, w, allowed)
}

// SaveTasks passes on the writes that fit, and sets the error of the others.
func (g guarded) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	admitted := make([]*store.TaskWrite, 0, len(writes))
	for _, w := range writes {
		if !w.Alone && w.Sequence.Interrupted() {
			w.Err = store.ErrSaveAlone
			continue
		}
		done, err := g.admit(ctx, needOf(w), w.Alone)
		if err != nil {
			w.Sequence.Interrupt()
			w.Err = g.unlessStored(ctx, w, err)
			continue
		}
		defer done()
		if !w.Create {
			g.fitReason(&w.Task)
		}
		if w.Restart != nil {
			w.Restart.Reason = g.fitted(w.Task.Workspace, w.Restart.Reason)
		}
		if f := w.Failure; f != nil {
			f.Cause, f.Traceback = g.fitted(w.Task.Workspace, f.Cause), g.fitted(w.Task.Workspace, f.Traceback)
		}
		admitted = append(admitted, w)
	}
	if len(admitted) == 0 {
		return nil
	}
	return g.Store.SaveTasks(ctx, admitted)
}

// WriteJournals passes on the writes that fit, and sets the error of the others.
func (g guarded) WriteJournals(ctx context.Context, writes []*store.JournalWrite) error {
	admitted := make([]*store.JournalWrite, 0, len(writes))
	for _, w := range writes {
		done, err := g.admit(ctx, write{w.Call.Workspace, w.Size(), acceptedWork}, w.Alone)
		if err != nil {
			w.Err = err
			continue
		}
		defer done()
		admitted = append(admitted, w)
	}
	return g.Store.WriteJournals(ctx, admitted)
}

func (g guarded) StageJournalPart(ctx context.Context, call *store.Task, part store.JournalRecord) (bool, error) {
	done, err := g.m.reservePart(ctx, write{call.Workspace, part.Size(), acceptedWork}, (part.Seq+1)*part.Size())
	if err != nil {
		return false, err
	}
	defer done()
	return g.Store.StageJournalPart(ctx, call, part)
}

func (g guarded) AddCallInput(ctx context.Context, call *store.Task, in store.CallInput) error {
	done, err := g.m.reserve(ctx, write{call.Workspace, in.Size(), acceptedWork})
	if err != nil {
		// A retry needs no room, and room would not help a call that has ended.
		in.OnlyRetry = true
		if outcome := g.Store.AddCallInput(ctx, call, in); !errors.Is(outcome, store.ErrFull) {
			return outcome
		}
		return err
	}
	defer done()
	return g.Store.AddCallInput(ctx, call, in)
}

// admit reserves the room for a write. Only a write that is alone waits for the meter, because the writes
// of a group belong to many workspaces.
func (g guarded) admit(ctx context.Context, need write, alone bool) (done func(), err error) {
	if alone {
		return g.m.reserve(ctx, need)
	}
	done, ok := g.m.try(need)
	if !ok {
		return nil, store.ErrSaveAlone
	}
	return done, nil
}

// unlessStored returns the rejection of a write, or nil if the write is the retry of a stored request.
func (g guarded) unlessStored(ctx context.Context, w *store.TaskWrite, rejected error) error {
	if !w.Alone || !w.Create || w.Task.IdempotencyKey == "" {
		return rejected
	}
	request := w.Task
	request.Launch = "" // another launch of the identity is not the same request
	_, found, err := g.ExistingTask(ctx, &request)
	if err != nil || found {
		return err
	}
	return rejected
}

// needOfNew returns the room that a new task needs. An attached child is a part of its parent's accepted work. A
// detached child outlives its parent, so it gets no headroom.
func needOfNew(t *store.Task) write {
	if t.Link == store.LinkChild {
		return write{t.Workspace, t.Size(), acceptedWork}
	}
	if t.Spec.Trigger != nil {
		return write{t.Workspace, t.Size(), triggeredWork}
	}
	return write{t.Workspace, t.Size(), newWork}
}

// needOf returns the room that a write of a task needs. The launch of an agent for its backlog needs none.
func needOf(w *store.TaskWrite) write {
	switch {
	case w.Create && w.Task.Mode == store.TaskStart:
		return write{}
	case w.Create:
		return needOfNew(&w.Task)
	}
	bytes := historyGrowth(w)
	if w.Step != nil {
		bytes += w.Step.Size()
	}
	if w.Record != nil {
		bytes += w.Record.Size()
	}
	if w.Task.Spec.Notify && isResult(w.Output) { // results in the headroom would leave no room for the messages about their ends
		return write{w.Task.Workspace, bytes, newWork}
	}
	return write{w.Task.Workspace, bytes, acceptedWork}
}

func isResult(output []store.TaskEvent) bool { return len(output) == 1 && output[0].Detail.Result }

// historyGrowth returns the bytes that an update adds to its task's events. It is 0 while the history is
// short; see [Meter.ReserveEvents].
func historyGrowth(w *store.TaskWrite) int64 {
	if isResult(w.Output) && len(w.Output[0].Data) <= shortResult {
		return 0
	}
	var unnumbered int64
	if w.Restart != nil {
		for i := range w.Restart.Repeated {
			unnumbered += w.Restart.Repeated[i].Size()
		}
	}
	if len(w.Output) > 0 && w.Task.Wait != nil { // without output, a restart only repeats a wait that was admitted
		unnumbered += int64(len(w.Task.Wait.Encode()) + len(w.Task.Reason))
	}
	bytes, total := unnumbered, unnumbered
	for i := range w.Output {
		bytes, total = bytes+w.Output[i].Size(), unnumbered+w.Output[i].Bytes
	}
	if total <= store.TaskOverhead {
		return 0
	}
	return bytes
}

// fitReason cuts a task's reason if necessary. It never cuts a question, because a user must see what a
// reply approves. The question was admitted with its wait.
func (g guarded) fitReason(t *store.Task) {
	if t.Phase() != store.PhaseAsking && t.State != store.TaskWaitingAuthority {
		t.Reason = g.fitted(t.Workspace, t.Reason)
	}
}

// fitted cuts a long reason for which the workspace has no room.
func (g guarded) fitted(workspace, reason string) string {
	if len(reason) > shortReason && !g.m.estimate(write{workspace, 2 * int64(len(reason)), acceptedWork}) {
		return diagnostic.Clean(reason, shortReason)
	}
	return reason
}

// errNeedsRoom undoes a change of a key, because a transaction must not wait for the meter.
var errNeedsRoom = errors.New("quota: the change needs a reservation")

// ChangeKV admits any change that does not make the key larger. A checkpoint is accepted work.
func (g guarded) ChangeKV(ctx context.Context, space store.KVSpace, key string, account store.KVAccount,
	change func(time.Time, *store.KVRow) (store.KVChange, error),
) error {
	w := write{workspace: account.Writer}
	if workspace, ok := strings.CutPrefix(account.Name, store.KVWorkspaceAccount); ok {
		w.workspace = workspace
	}
	if space.Scope == store.KVCheckpointScope {
		w.purpose = acceptedWork
	}
	reserved, done := int64(0), func() {}
	release := func() {
		done()
		reserved, done = 0, func() {}
	}
	defer release()
	metered := func(now time.Time, row *store.KVRow) (store.KVChange, error) {
		c, err := change(now, row)
		if err != nil || c.Verb != store.KVPut {
			return c, err
		}
		w.bytes = store.KVCharge(int64(len(key) + len(c.Value)))
		if row != nil {
			w.bytes -= store.KVCharge(int64(len(key) + len(row.Value)))
		}
		if w.bytes <= reserved {
			return c, nil
		}
		release()
		admitted, ok := g.m.try(w)
		if !ok {
			return c, errNeedsRoom
		}
		reserved, done = w.bytes, admitted
		return c, nil
	}
	for {
		if err := g.Store.ChangeKV(ctx, space, key, account, metered); !errors.Is(err, errNeedsRoom) {
			return err
		}
		admitted, err := g.m.reserve(ctx, w)
		if err != nil {
			return err
		}
		reserved, done = w.bytes, admitted
	}
}

// PutCard admits an operator's card, and one that is no larger than the card that it replaces.
func (g guarded) PutCard(ctx context.Context, c store.Card) (store.Card, error) {
	if c.Operator {
		return g.Store.PutCard(ctx, c)
	}
	stored, err := g.CardsOf(ctx, c.Workspace, c.Implementation, c.Specifier)
	if err != nil {
		return store.Card{}, err
	}
	w := write{c.Workspace, c.Size(), acceptedWork}
	if i := slices.IndexFunc(stored, func(s store.Card) bool { return s.CardKey == c.CardKey }); i >= 0 {
		w.bytes -= stored[i].Size()
	}
	done, err := g.m.reserve(ctx, w)
	if err != nil {
		return store.Card{}, err
	}
	defer done()
	return g.Store.PutCard(ctx, c)
}

// AddFile admits the upload of a handler as accepted work.
func (g guarded) AddFile(ctx context.Context, f store.File, handledCall string) error {
	w := write{f.Workspace, f.Charge(), newWork}
	if handledCall != "" {
		w.purpose = acceptedWork
	}
	done, err := g.m.reserve(ctx, w)
	if err != nil {
		return err
	}
	defer done()
	return g.Store.AddFile(ctx, f, handledCall)
}

func (g guarded) AddGrants(ctx context.Context, list []store.Grant, limit int) error {
	bytes := map[string]int64{}
	for i := range list {
		if len(list[i].Workspaces) > 0 {
			bytes[list[i].Workspaces[0]] += list[i].Size()
		}
	}
	// Concurrent calls reserve in one order, so that they cannot wait for each other.
	for _, workspace := range slices.Sorted(maps.Keys(bytes)) {
		done, err := g.m.reserve(ctx, write{workspace, bytes[workspace], newWork})
		if err != nil {
			return err
		}
		defer done()
	}
	return g.Store.AddGrants(ctx, list, limit)
}
