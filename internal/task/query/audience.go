package query

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
)

// Redact returns as much of a task's description as the caller may read. A viewer, a sibling or a watcher
// gets only the fields that are listed here, so a new field is hidden from them.
func (s *Service) Redact(c *access.Caller, t *store.Task, i *aetherv1.TaskInfo) *aetherv1.TaskInfo {
	if !s.o.Access.OnlyViews(c, t) {
		return i
	}
	return &aetherv1.TaskInfo{
		TaskId: i.GetTaskId(), TaskType: i.GetTaskType(), Workspace: i.GetWorkspace(), Viewer: i.GetViewer(), Notify: i.GetNotify(),
		CreatorActorId: i.GetCreatorActorId(), TargetTopic: i.GetTargetTopic(), AssignedTo: i.GetAssignedTo(), ParentTaskId: i.GetParentTaskId(),
		Status: i.GetStatus(), Error: i.GetError(), QueueReason: i.GetQueueReason(), LastReport: i.GetLastReport(),
		Attempt: i.GetAttempt(), MaxAttempts: i.GetMaxAttempts(), Turn: i.GetTurn(), Priority: i.GetPriority(), TaskClass: i.GetTaskClass(),
		CreatedAt: i.GetCreatedAt(), StartedAt: i.GetStartedAt(), PausedAt: i.GetPausedAt(), CompletedAt: i.GetCompletedAt(),
		DisconnectedAt: i.GetDisconnectedAt(), GraceWindowMs: i.GetGraceWindowMs(), ReportTimeoutMs: i.GetReportTimeoutMs(),
	}
}

// Reveal adds the hidden causes and the private reports to some tasks, for an operator. The tasks must not be
// written afterwards.
func (s *Service) Reveal(ctx context.Context, tasks []store.Task) error {
	err := s.RevealCauses(ctx, tasks)
	if err != nil {
		return err
	}
	return s.addPrivateReports(ctx, tasks, func(*store.Task, string) bool { return true })
}

// revealTo adds the private reports that a client may read to some tasks.
func (s *Service) revealTo(ctx context.Context, c *access.Caller, tasks []store.Task) error {
	return s.addPrivateReports(ctx, tasks, s.o.Access.Actor(c).ReadsPrivate)
}

// addPrivateReports makes a permitted private report the last report of each task that has no public one.
func (s *Service) addPrivateReports(ctx context.Context, tasks []store.Task, permitted func(t *store.Task, recipient string) bool) error {
	var ids []string
	for i := range tasks {
		if t := &tasks[i]; t.LastReport == nil && !t.HeartbeatAt.IsZero() {
			ids = append(ids, t.ID)
		}
	}
	reports, err := s.o.Store.PrivateReports(ctx, ids)
	for i := range tasks {
		if p, found := reports[tasks[i].ID]; found && permitted(&tasks[i], p.Recipient) {
			tasks[i].LastReport = p.Report
		}
	}
	return err
}
