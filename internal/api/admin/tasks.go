package admin

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// statusName is a status as operators write it.
func statusName(s aetherv1.TaskStatus) string {
	return strings.ToLower(strings.TrimPrefix(s.String(), "TASK_STATUS_"))
}

func taskMessage(i *aetherv1.TaskInfo) *adminv1.Task {
	return &adminv1.Task{
		TaskId: i.GetTaskId(), TaskType: i.GetTaskType(), Status: statusName(i.GetStatus()), Workspace: i.GetWorkspace(), TargetTopic: i.GetTargetTopic(),
		AssignedTo: i.GetAssignedTo(), CreatedAt: i.GetCreatedAt(), StartedAt: i.GetStartedAt(), CompletedAt: i.GetCompletedAt(),
		Attempt: i.GetAttempt(), MaxAttempts: i.GetMaxAttempts(), Error: i.GetError(), Metadata: i.GetMetadata(),
		SubjectType: i.GetSubjectType(), SubjectId: i.GetSubjectId(), AuthorityGrantId: i.GetAuthorityGrantId(), CreatorActorId: i.GetCreatorActorId(),
		ParentTaskId: i.GetParentTaskId(), RootTaskId: i.GetRootTaskId(), DisconnectedAt: i.GetDisconnectedAt(), PausedAt: i.GetPausedAt(),
		ContextId: i.GetContextId(), CorrelationId: i.GetCorrelationId(), QueueReason: cmp.Or(i.GetQueueReason(), waitReason(i)),
		ReportTimeoutMs: i.GetReportTimeoutMs(), LastReport: reportMessage(i.GetLastReport()), Viewer: i.GetViewer(), Notify: i.GetNotify(),
		StartAtMs: i.GetStartAtMs(), Watchers: i.GetWatchers(),
	}
}

// maxWaitReason bounds the reason in each row of a list. It has room for 64 dependencies.
const maxWaitReason = 3 << 10

// waitReason says what a suspended task waits for, because operators do not get its WaitSpec. It returns ""
// for a call, whose tree shows that.
func waitReason(i *aetherv1.TaskInfo) string {
	suspended := []aetherv1.TaskStatus{
		aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY,
		aetherv1.TaskStatus_TASK_STATUS_WAITING_DEPENDENCY, aetherv1.TaskStatus_TASK_STATUS_HIBERNATED,
	}
	if i.GetCall() || !slices.Contains(suspended, i.GetStatus()) {
		return ""
	}
	var reasons []string
	w := i.GetWaitSpec()
	if tasks := w.GetDependsOn(); len(tasks) > 0 {
		conjunction := " and "
		if w.GetWakeOnAny() {
			conjunction = " or "
		}
		reasons = append(reasons, "it waits for the end of "+strings.Join(tasks, conjunction))
	}
	if principal := w.GetExpectedPrincipal(); principal != "" {
		reasons = append(reasons, "it expects input from "+principal)
	}
	if request := w.GetAuthorityRequestId(); request != "" {
		reasons = append(reasons, "it waits for the authority request "+request)
	}
	if ms := w.GetScheduledWakeUnixMs(); ms > 0 {
		reasons = append(reasons, "it wakes at "+time.UnixMilli(ms).UTC().Format(time.RFC3339))
	}
	return diagnostic.Clean(strings.Join(reasons, "; "), maxWaitReason)
}

// reportMessage converts a stored report. It returns nil for nil.
func reportMessage(p *aetherv1.TaskProgressEvent) *adminv1.TaskProgress {
	if p == nil {
		return nil
	}
	return &adminv1.TaskProgress{
		Source: p.GetSource(), State: p.GetState(), Completion: p.GetProgress(), Summary: p.GetMessage(), Step: p.GetStep().GetName(),
		TimestampMs: p.GetAtMs(), AgeMs: p.GetAgeMs(), Attempt: p.GetAttempt(), StepNumber: p.GetStep().GetSequence(), TotalSteps: p.GetStep().GetTotalSteps(),
	}
}

func (s *Service) tasks() (*task.Service, error) {
	if s.o.Tasks == nil {
		return nil, status.Error(codes.FailedPrecondition, "this gateway does not support tasks")
	}
	return s.o.Tasks, nil
}

// taskStatus converts an error of the task service to a gRPC status. It returns nil for nil.
func taskStatus(err *wireerr.Error) error {
	if err == nil {
		return nil
	}
	switch {
	case errors.Is(err, machine.ErrInvalidTransition): // the request is valid, but not in the task's state
		return status.Error(codes.FailedPrecondition, err.Message)
	case errors.Is(err, operator.ErrOtherAttempt):
		return status.Error(codes.Aborted, err.Message)
	case errors.Is(err, operator.ErrStateLoss):
		st := status.New(codes.FailedPrecondition, err.Message+"; to retry it all the same, add --accept-state-loss")
		if with, err := st.WithDetails(&adminv1.StateLoss{Reason: err.Message}); err == nil {
			st = with
		}
		return st.Err()
	}
	return status.Error(err.GRPC(), err.Message)
}

// statesOf returns the stored states of some statuses.
func statesOf(written []string) (states []store.TaskState, err error) {
	var statuses, names []string
	for _, name := range written {
		switch name {
		case "waiting":
			statuses = append(statuses, "waiting_input", "waiting_authority", "waiting_dependency", "hibernated")
		case "canceled":
			statuses = append(statuses, "cancelled")
		default:
			statuses = append(statuses, strings.NewReplacer("-", "_", " ", "_").Replace(name))
		}
	}
	for _, state := range machine.States() {
		names = append(names, statusName(taskwire.Status(state)))
		if slices.Contains(statuses, statusName(taskwire.Status(state))) {
			states = append(states, state)
		}
	}
	for _, name := range statuses {
		if !slices.Contains(names, name) {
			return nil, status.Errorf(codes.InvalidArgument, "unknown status %.64q; expected one of %s, or waiting for any wait", name, strings.Join(slices.Compact(names), ", "))
		}
	}
	return states, nil
}

// ListTasks implements the service.
func (s *Service) ListTasks(ctx context.Context, r *adminv1.ListTasksRequest) (*adminv1.ListTasksResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	f := store.TaskFilter{Type: r.GetTaskType(), Around: query.AllWindows(r.GetIdentity()), ParentID: r.GetParentTaskId(), ContextID: r.GetContextId(), Implementation: r.GetImplementation()}
	if err := narrowToTarget(&f, r.GetWorkspace(), r.GetTarget()); err != nil {
		return nil, err
	}
	if user, ok := address.ParseUser(strings.TrimSuffix(f.Around, "::")); ok && r.GetIncludeViewed() {
		f.OrViewer = user
	}
	if r.GetWithoutReplicas() {
		f.NotLaunchesOfType = machine.TypeReplica
	}
	if f.States, err = statesOf(r.GetStatuses()); err != nil {
		return nil, err
	}
	page, refusal := t.Queries.Page(ctx, f, r.GetPageToken(), 0, pageSize(r.GetPageSize()))
	if refusal != nil {
		return nil, taskStatus(refusal)
	}
	if err := checkIdentityFilter(r.GetIdentity()); page.Total == 0 && len(page.Tasks) == 0 && err != nil {
		return nil, err
	}
	answer := &adminv1.ListTasksResponse{NextPageToken: page.Next, Total: int64(page.Total), TotalExact: page.Total < query.MaxTotal, Target: r.GetTarget()}
	for _, i := range page.Tasks {
		answer.Tasks = append(answer.Tasks, taskMessage(i))
	}
	return answer, nil
}

// GetTask implements the service.
func (s *Service) GetTask(ctx context.Context, r *adminv1.GetTaskRequest) (*adminv1.GetTaskResponse, error) {
	t, err := s.visible(ctx, r.GetTaskId())
	if err != nil {
		return nil, err
	}
	info, err := s.taskInfo(ctx, t)
	if err != nil {
		return nil, err
	}
	answer := &adminv1.GetTaskResponse{Task: taskMessage(info), Trigger: info.GetTrigger(), Warning: s.o.Tasks.Waits.UnhandledEvents(ctx, t)}
	if at := unixMilli(t.HeartbeatAt); at > info.GetLastReport().GetAtMs() && !isViewer(ctx) {
		answer.UnkeptReport = &adminv1.TaskProgress{TimestampMs: at, AgeMs: max(s.o.Now().UnixMilli()-at, 0)}
	}
	if !isViewer(ctx) {
		result, rejected := s.o.Tasks.Queries.Result(ctx, t)
		if rejected != nil {
			return nil, taskStatus(rejected)
		}
		answer.Result, answer.ResultError = result.JSON, result.Error
	}
	if r.GetIncludeEvents() || r.GetIncludeRequest() || isViewer(ctx) || len(answer.Result) > 0 {
		s.recordRead(ctx, "task read", r.GetTaskId(), cmp.Or(info.GetUser(), info.GetEndUser()))
	}
	if r.GetIncludeRequest() {
		if answer.Request, err = s.requestOf(ctx, r.GetTaskId()); err != nil {
			return nil, s.storeError("read the request", err)
		}
	}
	if !r.GetIncludeEvents() {
		return masked(ctx, answer), nil
	}
	page, err := s.eventsAfter(ctx, r.GetTaskId(), r.GetAfterSeq())
	if err != nil {
		return nil, err
	}
	answer.MoreEvents = page.More
	for _, e := range page.Events {
		if e.Detail.Result { // the response has the result itself, for an operator
			answer.Events = append(answer.Events, &adminv1.StoredEvent{Seq: uint64(e.Seq), Attempt: e.Attempt, Kind: "result", AtMs: e.At.UnixMilli()})
			continue
		}
		question := machine.WireQuestion(machine.QuestionOf(e.Wait()))
		answer.Events = append(answer.Events, &adminv1.StoredEvent{
			Seq: uint64(e.Seq), Attempt: e.Attempt, Kind: string(e.Kind), Name: e.Name, MediaType: e.MediaType, Data: e.Data, AtMs: e.At.UnixMilli(),
			OriginSeq: uint64(e.Origin()), By: e.Detail.By, QuestionMediaType: question.GetMediaType(), QuestionData: question.GetData(),
			Choices: question.GetChoices(), Approvers: question.GetApprovers(), ChildId: e.Detail.Child, Files: callFiles(e.Detail.Files),
		})
	}
	return masked(ctx, answer), nil
}

// taskInfo describes a task. Only an operator gets the causes that its caller does not see.
func (s *Service) taskInfo(ctx context.Context, t *store.Task) (*aetherv1.TaskInfo, error) {
	if isViewer(ctx) {
		return s.o.Tasks.Queries.Explain(ctx, t), nil
	}
	info, rejected := s.o.Tasks.Operator.Find(ctx, t.ID)
	return info, taskStatus(rejected)
}

// MoveTask implements the service.
func (s *Service) MoveTask(ctx context.Context, r *adminv1.MoveTaskRequest) (*adminv1.MoveTaskResponse, error) {
	t, err := s.tasks()
	if err != nil {
		return nil, err
	}
	var e machine.Event
	switch r.GetAction() {
	case "retry":
		e = machine.Retry
	case "cancel":
		e = machine.Cancel
	default:
		return nil, status.Errorf(codes.InvalidArgument, "unknown action %.64q; expected retry or cancel", r.GetAction())
	}
	guards := []operator.Guard{operator.AtAttempt(r.GetIfAttempt())}
	if e == machine.Retry && !r.GetAcceptStateLoss() {
		guards = append(guards, t.Operator.KeepWrites)
	}
	moved, refusal := t.Operator.Command(ctx, r.GetTaskId(), machine.Command{Event: e, Reason: r.GetReason()}, guards...)
	err = taskStatus(refusal)
	s.recordAction(ctx, audit.Operate, "task "+r.GetAction(), r.GetTaskId(), err)
	if err != nil {
		return nil, err
	}
	return &adminv1.MoveTaskResponse{Task: taskMessage(moved.TaskInfo), Warning: moved.Warning}, nil
}

// supersedes reports whether a stored report is news to a watcher whose last one was shown, which may be nil. The
// log lacks the reports from before the watch, and throttled ones.
func supersedes(stored, shown *adminv1.TaskProgress) bool {
	same := shown != nil && stored.GetState() == shown.GetState() && stored.GetCompletion() == shown.GetCompletion() &&
		stored.GetSummary() == shown.GetSummary() && stored.GetStep() == shown.GetStep()
	return stored != nil && stored.GetTimestampMs() >= shown.GetTimestampMs() && !same
}

// WatchTask implements the service. It begins with the stored report, and takes later ones from the log, which
// every gateway reads. It polls the task once a second and after each report.
func (s *Service) WatchTask(r *adminv1.WatchTaskRequest, st grpc.ServerStreamingServer[adminv1.WatchTaskResponse]) error {
	t, err := s.tasks()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(st.Context())
	defer cancel()
	defer context.AfterFunc(s.closing, cancel)()
	info, refusal := t.Operator.Find(ctx, r.GetTaskId())
	if refusal != nil {
		return taskStatus(refusal)
	}
	a, err := address.Progress(info.GetWorkspace())
	if err != nil {
		return status.Error(codes.Internal, "the task has no workspace")
	}
	o, stop, err := s.o.Inspector.Observe(a, nil)
	if err != nil {
		return status.Error(codes.ResourceExhausted, "this gateway has reached its observer limit; stop an observer, or use another gateway")
	}
	defer stop()
	var last *aetherv1.TaskInfo
	var shown *adminv1.TaskProgress
	for {
		if info, refusal = t.Operator.Find(ctx, r.GetTaskId()); refusal != nil {
			return taskStatus(refusal)
		}
		stored := reportMessage(info.GetLastReport())
		info.LastReport = nil // its age would make each poll a change
		if supersedes(stored, shown) {
			shown = stored
			if err := st.Send(&adminv1.WatchTaskResponse{Progress: stored}); err != nil {
				return err
			}
		}
		if !proto.Equal(last, info) {
			last = info
			if err := st.Send(&adminv1.WatchTaskResponse{Task: taskMessage(info)}); err != nil {
				return err
			}
		}
		if info.GetCompletedAt() != 0 {
			return nil
		}
		p, err := s.nextProgress(ctx, o, r.GetTaskId())
		if err != nil {
			return err
		}
		if p != nil {
			shown = p
			if err := st.Send(&adminv1.WatchTaskResponse{Progress: p}); err != nil {
				return err
			}
		}
	}
}

// nextProgress waits briefly for a progress report of a task; nil if none arrives.
func (s *Service) nextProgress(ctx context.Context, o *inspect.Observer, id string) (*adminv1.TaskProgress, error) {
	waiting, cancel := context.WithTimeout(ctx, recheckEvery)
	defer cancel()
	for {
		m, _, err := o.Next(waiting)
		switch revoked := s.checkRevoked(operatorOf(ctx).credential); {
		case s.closing.Err() != nil:
			return nil, status.Error(codes.Unavailable, "the gateway is shutting down; use another gateway")
		case revoked != nil:
			return nil, status.Error(auth.Code(revoked), revoked.Error())
		case ctx.Err() != nil:
			return nil, status.FromContextError(ctx.Err()).Err()
		case err != nil:
			return nil, nil //nolint:nilerr // the wait has timed out
		}
		var e aetherv1.MessageEnvelope
		var u aetherv1.ProgressUpdate
		if proto.Unmarshal(m.Envelope, &e) != nil || proto.Unmarshal(e.GetPayload(), &u) != nil || u.GetTaskId() != id {
			continue
		}
		if notice := u.GetKind() == aetherv1.ProgressKind_PROGRESS_KIND_TASK && u.GetMetadata()["status"] != ""; u.GetRecipient() != "" && !notice {
			continue // a private report
		}
		return &adminv1.TaskProgress{
			Source: u.GetSource(), State: u.GetState(), Completion: u.GetCompletion(), Summary: u.GetSummary(), Step: u.GetStep().GetName(),
			TimestampMs: u.GetTimestampMs(),
		}, nil
	}
}
