package conversation

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Draft validates the fields of a call that concern its conversation, and sets its gate.
func Draft(r *aetherv1.CallRequest, t *store.Task) *wireerr.Error {
	gate, err := machine.GateOf(r.GetWhenBusy())
	switch {
	case err != nil:
		return err
	case r.GetReplaces() != "" && t.ContextID == "":
		return wireerr.New(wireerr.InvalidArgument, "replaces needs a context_id")
	case len(r.GetReplaces()) > maxID:
		return wireerr.New(wireerr.InvalidArgument, "replaces has %d bytes; the limit is %d", len(r.GetReplaces()), maxID)
	case r.GetLastSeen() != "" && r.GetReplaces() == "":
		return wireerr.New(wireerr.InvalidArgument, "last_seen needs replaces")
	case len(r.GetLastSeen()) > maxID:
		return wireerr.New(wireerr.InvalidArgument, "last_seen has %d bytes; the limit is %d", len(r.GetLastSeen()), maxID)
	case t.ContextID != "":
		t.Gate, t.Exclusive = gate, r.GetWhenBusy() == aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE
	}
	return nil
}

// Create stores a new call with a context id. If the write is not done, it has the earlier call with the same
// idempotency key.
//
// The usual call already has its worker and finds its thread idle, so it shares a commit with other calls. If such a
// call may have to wait, the error is [machine.ErrNeedsAdmission].
func (s *Service) Create(ctx context.Context, t store.Task) (*store.TaskWrite, error) {
	spec := &t.Spec
	title := transcript.Title(spec.MediaType, t.Payload[:min(len(t.Payload), machine.MaxText)])
	if machine.SetByAgent(&t) { // its text is not the owner's
		title = nil
	}
	if t.State != store.TaskQueued && spec.Replaces == "" {
		w := &store.TaskWrite{Task: t, Create: true, Join: &store.Join{Title: title}}
		err := s.tasks.Commit(ctx, w)
		if !errors.Is(err, store.ErrNotJoined) {
			return w, err
		}
		if t.Gate != "" {
			return w, machine.ErrNeedsAdmission
		}
	}
	return s.createLocked(ctx, store.NewCall{Task: t, Title: title, Replaces: spec.Replaces})
}

// createLocked stores a call under the lock of its conversation, and ends the calls that it interrupts or replaces.
func (s *Service) createLocked(ctx context.Context, call store.NewCall) (*store.TaskWrite, error) {
	a := arrangement{s: s}
	writes, err := s.o.Store.CreateCall(ctx, call, a.decide)
	if err != nil {
		return &store.TaskWrite{}, err
	}
	a.runEffects(writes[1:])
	if w := writes[0]; w.Done && w.Task.Blocked() {
		s.arrangeLater(w.Task.Thread()) // a call that ended before the commit has not seen this one
	}
	return writes[0], nil
}

// Arrange has the blocked calls of a thread admitted soon, if they need wait no longer. It does not block.
func (s *Service) Arrange(th store.Thread) { s.arrangeLater(th) }

// arrange admits the blocked calls of a thread that need wait no longer, or wakes the call that waits for their events.
func (s *Service) arrange(ctx context.Context, th store.Thread) error {
	a := arrangement{s: s}
	writes, err := s.o.Store.ChangeThread(ctx, th, a.decide)
	a.runEffects(writes)
	if a.reader != "" {
		s.tasks.CheckWait(a.reader)
	}
	return err
}

// arrangement is one decision about a thread.
type arrangement struct {
	s       *Service
	changes []*machine.Change // those of the last run of decide
	reader  string            // the call that [machine.AwaitsEvents], or empty
}

// decide is a [store.ThreadDecision].
func (a *arrangement) decide(view *store.ThreadView) (writes []*store.TaskWrite, err error) {
	if t := view.New; t != nil && t.Mode == store.TaskPool && t.State != store.TaskQueued && view.Default != "" {
		return nil, machine.ErrNeedsAdmission
	}
	if a.changes, err = a.s.tasks.Arrange(view); err != nil {
		return nil, err
	}
	for i := range view.Open {
		if machine.AwaitsEvents(&view.Open[i]) {
			a.reader = view.Open[i].ID
		}
	}
	if view.New != nil {
		writes = append(writes, &store.TaskWrite{Task: *view.New, Create: true})
	}
	for _, c := range a.changes {
		c.Task.NotifiedRev = c.Task.Rev + 1 // a caller reads events, and gets no notices
		writes = append(writes, &store.TaskWrite{Task: c.Task})
	}
	return writes, nil
}

func (a *arrangement) runEffects(writes []*store.TaskWrite) {
	for i, w := range writes {
		a.s.tasks.RunEffects(a.changes[i], w)
	}
}

// Ended reports whether a task is an ended call of a conversation. Its thread rarely has a blocked call, so the
// lookup of its dependents checks that.
func Ended(t *store.Task) bool { return t.InConversation() && t.State.Over() }

// Observe follows the stored change of a call that has a context id. It does not block.
func (s *Service) Observe(before, after *store.Task, effects machine.Effects) {
	if effects.Has(machine.ArrangeThread) && !Ended(after) {
		s.arrangeLater(after.Thread())
	}
	if before.Phase() == store.PhaseAsking && after.State == store.TaskQueued {
		s.touchLater(after.Thread().ConversationKey)
	}
}

// Sweep admits the calls whose predecessor ended on a gateway that then died. Each run continues
// where the last one stopped.
func (s *Service) Sweep(ctx context.Context) error {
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
