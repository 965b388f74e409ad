package wait

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A timer or a child can wake a call with an ordered journal while its question is open. The question then
// stands: it takes its reply while the call is queued, runs or is held, unless the handler has abandoned it. When
// the call waits at it again, it has a new status event, but its token, its deadline and its old id stay valid.

// continueShowing makes a wait continue its earlier one. If the question has closed in between, the operation
// only returns the call to its queue.
func (s *Service) continueShowing(ctx context.Context, t *store.Task, in *machine.Operation) error {
	if in.Wait == nil || in.Wait.Showing == "" || t.Turn <= 1 {
		return nil
	}
	last, err := s.o.Events.LastShowing(ctx, t.ID)
	if err == nil && last != nil && last.Wait.Showing == in.Wait.Showing {
		in.Overtaken = last.Closed
		machine.ContinueWait(in.Wait, last.Wait)
	}
	return err
}

// standingQuestion returns the id and the wait of the question that stands, with its present approvers. The wait
// is nil if there is none.
func (s *Service) standingQuestion(ctx context.Context, t *store.Task) (uint64, *store.Wait, error) {
	if !t.Replay.Required || machine.Suspended(t.State) && !machine.IsHold(t.Wait) {
		return 0, nil, nil
	}
	record, err := s.o.Store.LastJournalRecord(ctx, t.ID, math.MaxInt64)
	if err != nil || record.Showing == "" {
		return 0, nil, err
	}
	last, err := s.o.Events.LastShowing(ctx, t.ID)
	if err != nil || last == nil || last.Wait.Showing != record.Showing || !last.TakesReply(t.Attempt, s.o.Now()) {
		return 0, nil, err
	}
	return uint64(last.Event.Seq), last.Wait, s.applySuccessors(ctx, t, last.Wait)
}

// readStanding adds to the questions of a reply: the one that stands, and an earlier id of the open one.
func (s *Service) readStanding(ctx context.Context, t *store.Task, in *machine.Operation) error {
	if t.State.Over() || in.Request.GetInterject() && in.Request.GetQuestion() == 0 {
		return nil
	}
	id, open, err := s.standingQuestion(ctx, t)
	switch {
	case err != nil:
		return err
	case open != nil:
		in.Questions.Stand(id, open)
	case machine.Suspended(t.State):
		open = t.Wait
	}
	named := in.Request.GetQuestion()
	if named == 0 || named == in.Questions.Open || open == nil || !open.Ordered && open.Reassignments == 0 || open.Token == "" {
		return nil
	}
	e, err := s.o.Events.At(ctx, t.ID, int64(min(named, 1<<60)))
	if machine.TokenOf(e.Wait()) == open.Token {
		in.Questions.Open = named
	}
	return err
}
