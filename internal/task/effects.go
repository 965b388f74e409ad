package task

import (
	"cmp"
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// permitChange makes the checks for which the state machine would need I/O. The retry of an ended call must pass
// the same rules and budgets as a new call, and some changes need a grant that is still valid.
func (s *Service) permitChange(ctx context.Context, c *machine.Change) error {
	t := c.Before
	if t.IsCall() && t.State.Over() && !c.Task.State.Over() {
		if err := s.Cascades.CheckNoCleanup(ctx, t); err != nil {
			return err
		}
		if denied := s.Cascades.PermitCall(ctx, t); denied != nil {
			return denied
		}
	}
	if c.GrantCheck != nil && s.o.Grants != nil {
		denied := s.o.Grants.CheckTask(ctx, t.Grant.GrantID, t.Workspace, *c.GrantCheck)
		// A membership lapses whenever its user stays offline, which a delayed task must outlast.
		if denied != nil && !(t.Delayed() && errors.Is(denied, acl.ErrMembershipExpired)) {
			return denied
		}
	}
	return nil
}

// runEffects follows the write of a change. It blocks only for the transfer of a grant.
func (s *Service) runEffects(c *machine.Change, w *store.TaskWrite) {
	before, after, effects := c.Before, &w.Task, c.Effects()
	s.stats.Count(before, after)
	s.stats.Agents.CountTokens(after, w.Output)
	s.traces.Write(before, w)
	s.Creation.CountDelay(before, after)
	s.dispatcher.Observe(after)
	s.transferGrant(before, after)
	if effects.Has(machine.NotifyCreator) {
		s.Notices.NotifyCreator(before, after)
	}
	if effects.Has(machine.StopWorker) {
		s.Notices.NotifyStop(after, before.AssignedTo)
	}
	if effects.Has(machine.Ended) {
		s.Notices.PublishReport(after.ID) // followers get no report after the end
	}
	s.events.Publish(before, w)
	if before.State.Over() {
		s.Cascades.WatchDeadline(after.DeadlineAt) // a retry restarts the time
	}
	if effects.Has(machine.CheckDependencies) {
		s.Waits.CheckWaitLater(after.ID)
	}
	if effects.Has(machine.Ended) || after.State == store.TaskWaitingInput {
		s.index.Observe(after)
	}
	if effects.Has(machine.Ended) {
		s.recordEnd(c, after)
		s.warnOfOnlyAttempt(c, after)
		s.Notices.AnnounceEnd(after, taskevent.ResultAmong(w.Output))
		s.Creation.CountEnded(after)
		s.noteEnded(after)
	}
	if effects.Has(machine.WakeDependents) {
		s.noteEnded(after)
	}
	if after.InConversation() {
		s.conversations.Observe(before, after, effects)
	}
	s.spreadHold(before, after)
	s.dispatcher.RunEffects(before, after, effects)
}

// recordEnd records a task's end in the audit log.
func (s *Service) recordEnd(c *machine.Change, after *store.Task) {
	if machine.IsCleanup(after) {
		s.Cascades.ReportCleanup(after)
	}
	if machine.MayLeaveEvents(after) {
		s.logUnhandledLater(after.ID)
	}
	if (after.IsCall() || s.o.AuditOmitsCompleted) && after.State == store.TaskCompleted {
		return // see recordStart
	}
	reason := machine.LoggedReason(after)
	if c.Failure != nil {
		reason = "" // a handler's error may quote a user
	}
	s.o.Audit.Record(audit.Event{
		Kind: audit.Task, Actor: cmp.Or(c.Before.AssignedTo, after.Creator), Action: "task " + string(after.State), Target: after.ID,
		Outcome: audit.OK, Detail: reason,
	})
}

// warnOfOnlyAttempt names the option that would have retried a failed task. It omits the reason, which may quote a user.
func (s *Service) warnOfOnlyAttempt(c *machine.Change, t *store.Task) {
	if !c.OutOfAttempts || t.MaxAttempts > 1 || t.IsCall() || t.Mode == store.TaskStart {
		return
	}
	leftOut, due := s.warnings.Allow(loglimit.ForRequests, s.o.Now(), t.Workspace)
	if due {
		s.o.Logger.Warn("a task has failed its only attempt; to have such tasks retried, create them with more attempts (Go: TaskSpec.Attempts)",
			"task", t.ID, "type", t.Type, "workspace", t.Workspace, "left_out", leftOut)
	}
}

// logUnhandled logs the events that an ended call has read and left unhandled.
func (s *Service) logUnhandled(ctx context.Context, id string) {
	call, err := s.Writer.Read(ctx, id)
	s.errors.LogFailure("counting the events of an ended call failed", err)
	if warning := s.Waits.UnhandledEvents(ctx, &call); warning != "" {
		s.o.Logger.Warn("a trigger's call has ended before it handled its events", "trigger", machine.WireTrigger(call.Spec.Trigger).GetName(), "task", id, "detail", warning)
	}
}

// logUnread logs the callbacks whose bodies an ended call has left unread. Their senders have got a success.
func (s *Service) logUnread(ctx context.Context, id string) {
	unread, err := s.Waits.UnreadBodies(ctx, id)
	s.errors.LogFailure("counting the unread bodies of an ended call failed", err)
	for name, count := range unread {
		s.o.Logger.Warn("a call has ended before it read all accepted bodies of a callback", "task", id, "callback", name, "unread", count)
	}
}

// spreadHold follows a change, and passes a hold or its end on towards the root's caller. Each later change of a
// call that shows a hold repeats that, which repairs a race between two gateways.
func (s *Service) spreadHold(before, after *store.Task) {
	if after.Link == store.LinkChild && (before.ShowsHold() || after.ShowsHold()) {
		s.reviewChildrenLater(after.ParentID)
	}
	if before.HeldBelow || after.HeldBelow {
		s.reviewChildrenLater(after.ID)
	}
}

// reviewChildren brings the [store.Task.HeldBelow] of a call up to date.
func (s *Service) reviewChildren(ctx context.Context, id string) {
	_, err := s.Writer.Update(ctx, id, writer.Update{Input: func(*store.Task) (machine.Input, error) {
		held, err := s.o.Store.CountTasks(ctx, store.TaskFilter{ChildrenOf: []string{id}, Attached: true, ShowsHold: true}, 1)
		return machine.ChildrenRead{ShowHold: held > 0}, err
	}})
	s.errors.LogFailure("showing the hold of a child failed", err)
}
