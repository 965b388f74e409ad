package task

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// draftConversation validates the fields of a call that concern its conversation, and sets its gate.
func draftConversation(r *aetherv1.CallRequest, t *store.Task) *wireerr.Error {
	gate, err := machine.GateOf(r.GetWhenBusy())
	switch {
	case err != nil:
		return err
	case r.GetReplaces() != "" && t.ContextID == "":
		return wireerr.New(wireerr.InvalidArgument, "replaces needs a context_id")
	case len(r.GetReplaces()) > maxID:
		return wireerr.New(wireerr.InvalidArgument, "replaces has %d bytes; the limit is %d", len(r.GetReplaces()), maxID)
	case t.ContextID != "":
		t.Gate = gate
	}
	return nil
}

// createInConversation is [Service.save] for a new call with a context id. One transaction stores the call
// and ends the calls that it interrupts or replaces.
func (s *Service) createInConversation(ctx context.Context, t store.Task) (*store.TaskWrite, error) {
	spec, a := machine.SpecOf(&t), arrangement{s: s}
	call := store.NewCall{Task: t, Replaces: spec.Replaces}
	call.Title = transcript.Title(spec.MediaType, t.Payload[:min(len(t.Payload), machine.MaxText)])
	writes, err := s.o.Store.CreateCall(ctx, call, a.decide)
	if err != nil {
		return &store.TaskWrite{}, err
	}
	a.runEffects(writes[1:])
	if w := writes[0]; w.Done && w.Task.Blocked() {
		s.chores.add(threadChore(choreArrange, &t)) // a call that ended before the commit has not seen this one
	}
	return writes[0], nil
}

// arrange admits the blocked calls of a thread that need wait no longer.
func (s *Service) arrange(ctx context.Context, th store.Thread) error {
	a := arrangement{s: s}
	writes, err := s.o.Store.ChangeThread(ctx, th, a.decide)
	a.runEffects(writes)
	return err
}

// arrangement is one decision about a thread.
type arrangement struct {
	s       *Service
	changes []*machine.Change // those of the last run of decide
}

// errNeedsAdmission rejects a new call that already has a worker, if another worker has given the pool a when_busy.
var errNeedsAdmission = errors.New("task: the call must be admitted before its assignment")

// decide is a [store.ThreadDecision].
func (a *arrangement) decide(view *store.ThreadView) (writes []*store.TaskWrite, err error) {
	if t := view.New; t != nil && t.Mode == store.TaskPool && t.State != store.TaskQueued && view.Default != "" {
		return nil, errNeedsAdmission
	}
	if a.changes, err = a.s.machine.Arrange(view, a.s.o.Now()); err != nil {
		return nil, err
	}
	if view.New != nil {
		writes = append(writes, &store.TaskWrite{Task: *view.New, Create: true})
	}
	for _, c := range a.changes {
		c.Task.NotifiedRev = a.s.notifiedRev(c)
		writes = append(writes, &store.TaskWrite{Task: c.Task})
	}
	return writes, nil
}

func (a *arrangement) runEffects(writes []*store.TaskWrite) {
	for i, w := range writes {
		a.s.runEffects(a.changes[i], w)
	}
}

// threadChore returns a chore for the thread of a call. No part of a thread's key contains NUL.
func threadChore(kind choreKind, t *store.Task) chore {
	return chore{kind: kind, id: strings.Join([]string{t.Workspace, t.ConversationOwner, t.ContextID, t.Implementation, t.Target}, "\x00")}
}

func (x chore) thread() store.Thread {
	p := strings.Split(x.id, "\x00")
	return store.Thread{ConversationKey: store.ConversationKey{Workspace: p[0], Owner: p[1], ContextID: p[2]}, Implementation: p[3], Target: p[4]}
}

// endedWithoutGate reports whether a call of a conversation ran in parallel and has ended. Its thread rarely has
// a blocked call, so the lookup of its dependents checks that.
func endedWithoutGate(t *store.Task) bool {
	return t.InConversation() && t.Gate == "" && t.State.Over()
}

// noteConversation follows the change of a call that has a context id.
func (s *Service) noteConversation(before, after *store.Task, effects machine.Effects) {
	if effects.Has(machine.ArrangeThread) && !endedWithoutGate(after) {
		s.chores.add(threadChore(choreArrange, after))
	}
	if before.Phase() == store.PhaseAsking && after.State == store.TaskQueued {
		s.chores.add(threadChore(choreUsed, after))
	}
}

// sweepThreads admits the calls whose predecessor ended on a gateway that then died. Each run continues
// where the last one stopped.
func (s *Service) sweepThreads(ctx context.Context) error {
	threads, more, err := s.o.Store.BlockedThreads(ctx, s.sweptThread, sweepPage)
	if err != nil {
		return err
	}
	for _, s.sweptThread = range threads {
		if err := s.arrange(ctx, s.sweptThread); err != nil {
			return err
		}
	}
	if !more {
		s.sweptThread = store.Thread{}
	}
	return nil
}

// callDefault is a worker's when_busy. The zero value is that of a worker that serves no calls.
type callDefault struct {
	// wanted is nil until the worker serves calls. It is stored if it is the same pointer as stored.
	wanted, stored atomic.Pointer[store.Gate]
	// storing is a lock that is held during the write.
	storing chan struct{}
}

func (d *callDefault) gate() store.Gate {
	if gate := d.wanted.Load(); gate != nil {
		return *gate
	}
	return ""
}

// setWhenBusy records the when_busy of a ServeCalls, and has it stored if it is new.
func (s *Service) setWhenBusy(w *Worker, r *aetherv1.ServeCalls) *wireerr.Error {
	gate, err := machine.GateOf(r.GetWhenBusy())
	if err != nil || r.GetConcurrency() == 0 { // a worker that stops serving leaves the default
		return err
	}
	if r.GetResumable() && r.GetWhenBusy() == aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED {
		gate = store.GateQueue
	}
	if old := w.whenBusy.wanted.Load(); old == nil || *old != gate {
		w.whenBusy.wanted.Store(&gate)
	}
	if w.whenBusy.pending() {
		s.chores.add(chore{kind: choreDefault, worker: w})
	}
	return nil
}

func (d *callDefault) pending() bool { return d.wanted.Load() != d.stored.Load() }

// DefaultPending reports whether the worker has a when_busy that restricts calls and is not stored yet.
// It does not block.
func (w *Worker) DefaultPending() bool {
	return w != nil && w.whenBusy.gate() != "" && w.whenBusy.pending()
}

// StoreDefault stores the worker's when_busy, unless that is done. After a failure the worker's next
// assignment tries again, and the assignment itself enforces the default.
func (w *Worker) StoreDefault(ctx context.Context) {
	d := &w.whenBusy
	select {
	case d.storing <- struct{}{}:
		defer func() { <-d.storing }()
	case <-ctx.Done():
		return
	}
	gate, identity := d.wanted.Load(), w.Identity
	if gate == d.stored.Load() {
		return
	}
	if w.Principal.Kind == acl.Task {
		identity = "" // only its pool can be called
	}
	err := w.s.o.Store.SetCallDefault(ctx, store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}, identity, *gate)
	if w.s.logFailure("storing a worker's when_busy failed", err); err == nil {
		d.stored.Store(gate)
	}
}

// needsAdmission reports whether a new call must be decided under the lock of its conversation before a worker
// may get it.
func (w *Worker) needsAdmission(t *store.Task) bool {
	return t.InConversation() && (t.Gate != "" || w.whenBusy.gate() != "" || machine.SpecOf(t).Replaces != "")
}
