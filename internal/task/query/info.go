package query

import (
	"cmp"
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// Info returns a task as clients see it, without its token, payload and launch parameters.
func (s *Service) Info(t *store.Task) *aetherv1.TaskInfo {
	g := &t.Grant
	info := &aetherv1.TaskInfo{
		TaskId: t.ID, TaskType: t.Type, Status: taskwire.Status(t.State), Workspace: t.Workspace, TargetTopic: t.Target, AssignedTo: t.AssignedTo,
		CreatedAt: taskwire.Seconds(t.CreatedAt), StartedAt: taskwire.Seconds(t.StartedAt), CompletedAt: taskwire.Seconds(t.EndedAt),
		Attempt: t.Attempt, MaxAttempts: t.MaxAttempts, Error: machine.PublicReason(t),
		AuthorityMode: g.Mode, SubjectType: g.SubjectType, SubjectId: g.SubjectID, RootSubjectType: g.RootSubjectType, RootSubjectId: g.RootSubjectID,
		AuthorityGrantId: g.GrantID, RootAuthorityGrantId: g.RootGrantID, ParentAuthorityGrantId: g.ParentGrantID,
		CreatorActorId: t.Creator, ParentTaskId: t.ParentID, TaskClass: aetherv1.TaskClass(t.Class),
		DisconnectedAt: taskwire.Seconds(t.DisconnectedAt), GraceWindowMs: s.o.Grace.Milliseconds(), ContextId: t.ContextID,
		PausedAt: taskwire.Seconds(t.PausedAt), Priority: aetherv1.TaskPriority(t.Priority), CorrelationId: t.CorrelationID, RootTaskId: t.RootID,
		Turn: uint64(t.Turn), Call: t.IsCall(), QueueReason: s.o.Dispatcher.Reason(t), DeadlineAtMs: taskwire.UnixMilli(t.DeadlineAt),
	}
	info.ConversationScope, info.Held = machine.ConversationScope(t), t.ShowsHold()
	if t.Mode == store.TaskPool {
		info.TargetTopic = machine.QueueAddress(t)
	}
	spec := &t.Spec
	info.Metadata, info.User, info.EndUser = spec.Metadata, spec.User, spec.EndUser
	info.Trigger, info.ReportTimeoutMs = machine.WireTrigger(spec.Trigger), spec.ReportTimeoutMS
	info.Viewer, info.Watchers, info.Notify, info.StartAtMs = spec.Viewer, spec.Watchers, spec.Notify, spec.StartAtMS
	if t.State == store.TaskRunning && !t.IsCall() && t.Mode != store.TaskStart {
		info.Traceparent = cmp.Or(s.o.Traces.Traceparent(t), spec.Traceparent)
	}
	if spec.Done != nil {
		info.CompletionEvent = machine.WireCompletionEvent(spec.Done)
	}
	if w := t.Wait; w != nil {
		info.WaitSpec = machine.WireWait(w)
		info.DependsOn = info.GetWaitSpec().GetDependsOn()
	}
	return info
}

// InfoAfterChange describes a task for the response to an operation. A call that returns to the queue is blocked
// until the gateway has checked its conversation, so the reason does not claim that this is busy.
func (s *Service) InfoAfterChange(t *store.Task) *aetherv1.TaskInfo {
	info := s.Info(t)
	if t.Blocked() && !s.o.Controls.Paused(t.Queue(), true) {
		info.QueueReason = "it starts unless another call of its conversation runs"
	}
	return info
}

// Explain describes a task for a client. To say why it is queued, it may ask the store and the other gateways.
func (s *Service) Explain(ctx context.Context, t *store.Task) *aetherv1.TaskInfo {
	return s.ExplainWith(ctx, s.o.Dispatcher.Explainer(false), t)
}

// ExplainWith describes a task with its last report, and says why it is queued. An operator's explainer also reveals the whole error. One
// explainer can serve many tasks, which then share its reads.
func (s *Service) ExplainWith(ctx context.Context, explainer *dispatch.Explainer, t *store.Task) *aetherv1.TaskInfo {
	info := s.Info(t)
	info.QueueReason, info.LastReport = explainer.Reason(ctx, t), taskevent.DecodeProgress(t.LastReport, s.o.Now())
	if explainer.Operator {
		info.Error = t.Reason
	}
	return info
}

// ExplainQueues says why each of some calls is still queued, by id, for the readers that wait for them.
func (s *Service) ExplainQueues(ctx context.Context, calls []*store.Task) map[string]taskevent.QueueReason {
	explainer, reasons := s.o.Dispatcher.Explainer(false), make(map[string]taskevent.QueueReason, len(calls))
	for _, t := range calls {
		text := explainer.Reason(ctx, t)
		reason := taskevent.QueueReason{Text: text, Unknown: dispatch.TargetUnknown(t, text)}
		if t.State == store.TaskRunning {
			reason.Turn = t.Turn
		}
		reasons[t.ID] = reason
	}
	return reasons
}
