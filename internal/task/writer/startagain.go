package writer

import (
	"context"
	"math"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// longRun is the length of an attempt from which its sleeps are worth keeping.
const longRun = time.Minute

// startAgain makes the retry of a trigger's call begin with an empty journal, if the call has no finished step, no
// child and no question. A sent message counts as a step. Other calls with the same event key may have changed the
// state since the call failed, and its old journal would replay the values that it read before.
func (s *Service) startAgain(ctx context.Context, c *machine.Change) error {
	if !c.MayStartAgain() {
		return nil
	}
	id := c.Before.ID
	// This read comes first. If a step finishes after it, the journal grows beyond last, which fails the write.
	last, err := s.o.Store.LastJournalRecord(ctx, id, math.MaxInt64)
	if err != nil {
		return err
	}
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: id})
	if err != nil || slices.ContainsFunc(steps, func(step store.CallStep) bool { return !step.Failed }) {
		return err
	}
	children, err := s.o.Store.CountTasks(ctx, store.TaskFilter{ChildrenOf: []string{id}}, 1)
	if err != nil || children > 0 {
		return err
	}
	var asked, slept, usedState bool
	err = journal.EachEntry(ctx, s.o.Store, id, func(e *aetherv1.JournalEntry) {
		asked = asked || journalid.IsQuestion(e.GetId())
		slept = slept || journalid.IsSleep(e.GetId())
		usedState = usedState || journalid.IsStateAccess(e.GetId())
	})
	if err != nil {
		return err
	}
	// A call that has slept for long, such as a reminder, would sleep as long again. If it has not used the state, its
	// journal has no outdated value, and so stays.
	onlyDelays := slept && !usedState && c.Before.EndedAt.Sub(c.Before.StartedAt) > longRun
	if !asked && !onlyDelays {
		c.StartAgain(last.Seq)
	}
	return nil
}
