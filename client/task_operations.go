package client

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// TaskStatus is the state of a task: queued, running, completed, failed, cancelled,
// rejected, waiting_input, waiting_authority, waiting_dependency or hibernated.
type TaskStatus string

// The most common statuses.
const (
	TaskQueued    TaskStatus = "queued"
	TaskRunning   TaskStatus = "running"
	TaskCompleted TaskStatus = "completed"
	TaskFailed    TaskStatus = "failed"
	TaskCancelled TaskStatus = "cancelled"
	TaskRejected  TaskStatus = "rejected"

	TaskWaitingInput TaskStatus = "waiting_input"
)

// Over reports whether the status is terminal. Only a retry reopens such a task.
func (s TaskStatus) Over() bool {
	switch s {
	case TaskCompleted, TaskFailed, TaskCancelled, TaskRejected:
		return true
	}
	return false
}

// waits reports whether a task of that status is paused or waits for something.
func (s TaskStatus) waits() bool { return s != "" && s != TaskQueued && s != TaskRunning && !s.Over() }

const maxReportTimeout = 7 * 24 * time.Hour

// TaskSpec describes a new task. Set at most one of For and Pool; with neither, the
// creator runs the task itself.
type TaskSpec struct {
	// For is the identity that runs the task, online or offline. Pool is the
	// implementation whose worker pool runs it.
	For, Pool string
	// Type, Metadata and Payload are passed to the worker.
	Type     string
	Metadata map[string]string
	Payload  []byte
	// Workspace is required if the creator has no workspace.
	Workspace string
	// Key is an idempotency key: a retry with the same key returns the original task. If
	// it is empty, each call creates a task.
	Key string
	// Attempts is the maximum number of attempts, at least 1. Pause is the backoff before
	// the second attempt and doubles after that; 0 means one second.
	Attempts int
	Pause    time.Duration
	// ReportTimeout fails a running attempt whose worker does not [Client.Report] on the task for this long. The
	// worker gets a [Progressed] notice, and the next attempt prefers another worker. It is one second to
	// seven days, or 0 for no limit. It needs `gateway migrate finalize`.
	ReportTimeout time.Duration
	// LaunchParams override launch parameters if the worker is launched on demand.
	LaunchParams map[string]string
	// SeparateLaunch applies if For is offline and is launched on demand. The launch
	// is then a task of its own: the end of this task leaves the agent's session
	// open, and the agent's Close does not complete this task. If it is false, this
	// task is the launch, and its end revokes the agent's token.
	SeparateLaunch bool
}

// TaskInfo is a task as its creator and its worker see it.
type TaskInfo struct {
	ID, Type, Workspace string
	Status              TaskStatus
	// Worker is the identity that works on the task, or "". Creator is the identity that
	// created it.
	Worker, Creator      string
	Attempt, MaxAttempts int
	// Reason is why it failed or was cancelled.
	Reason   string
	Metadata map[string]string
	// The timestamps have a precision of one second; zero means not yet.
	Created, Started, Ended time.Time
	// QueueReason is why a queued call or task has not started: its target is unknown,
	// offline, launching or busy, or its conversation is busy.
	QueueReason string
	// Held reports that the call waits for a fix of its agent; see [ServeStrict].
	Held bool
	// ParentID, User, EndUser, ConversationScope and Deadline are those of a [Call].
	ParentID, User, EndUser, ConversationScope string
	Deadline                                   time.Time
	// ReportTimeout is that of the [TaskSpec].
	ReportTimeout time.Duration
	// LastReport is the last report without a recipient, of any attempt, or nil. Only a query returns it. The
	// gateway stores a report within about a second.
	LastReport *Progress
}

// TaskAssigned is the notice that the gateway assigned a task to this client, which
// claims, rejects, completes or fails it by its id. The notice may be repeated after a
// reconnect, unless the client has claimed the task.
type TaskAssigned struct {
	ID, Type, Workspace string
	Metadata            map[string]string
	Payload             []byte
	// Attempt counts from 1. It is 0 if the gateway does not report it.
	Attempt int
}

// TaskInherited is the notice of a task that an earlier process of this identity
// began and did not end. The task stays with the identity: this process claims
// and finishes it, or fails it. Until then it counts against [Options.MaxTasks].
type TaskInherited struct {
	Task   TaskAssigned
	Status TaskStatus
}

func (TaskAssigned) notice()  {}
func (TaskInherited) notice() {}

func newTaskAssigned(a *aetherv1.TaskAssignment) TaskAssigned {
	return TaskAssigned{
		ID: a.GetTaskId(), Type: a.GetTaskType(), Workspace: a.GetWorkspace(), Metadata: a.GetMetadata(), Payload: a.GetPayload(),
		Attempt: int(a.GetAttempt()),
	}
}

func newTask(i *aetherv1.TaskInfo) *TaskInfo {
	return &TaskInfo{
		ID: i.GetTaskId(), Type: i.GetTaskType(), Workspace: i.GetWorkspace(), Worker: i.GetAssignedTo(), Creator: i.GetCreatorActorId(),
		Status:  TaskStatus(strings.ToLower(strings.TrimPrefix(i.GetStatus().String(), "TASK_STATUS_"))),
		Attempt: int(i.GetAttempt()), MaxAttempts: int(i.GetMaxAttempts()), Reason: i.GetError(), Metadata: i.GetMetadata(),
		Created: timeOf(i.GetCreatedAt()), Started: timeOf(i.GetStartedAt()), Ended: timeOf(i.GetCompletedAt()),
		QueueReason: i.GetQueueReason(), ParentID: i.GetParentTaskId(), User: i.GetUser(), EndUser: i.GetEndUser(), Deadline: timeOfMS(i.GetDeadlineAtMs()),
		ConversationScope: i.GetConversationScope(), Held: i.GetHeld(),
		ReportTimeout: time.Duration(i.GetReportTimeoutMs()) * time.Millisecond, LastReport: keptProgress(i.GetTaskId(), i.GetWorkspace(), i.GetLastReport()),
	}
}

func timeOf(seconds int64) time.Time {
	if seconds == 0 {
		return time.Time{}
	}
	return time.Unix(seconds, 0)
}

func timeOfMS(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}

// taskError reads the error of an answer, which begins with its code.
func taskError(text string) *Error {
	code, message, ok := strings.Cut(text, ": ")
	if !ok {
		return &Error{Code: CodeInternal, Message: text}
	}
	return &Error{Code: Code(code), Message: message, Retryable: transient(Code(code))}
}

// CreateTask creates a task and returns its id. The creator gets [Progressed] notices
// about the task; after a reconnect it gets the latest one that it missed.
//
// Like every call about tasks, it waits for a connection and retries idempotently
// until ctx ends. An error with CodeUnknownOutcome leaves open whether the task
// exists; with a Key the call may be retried.
func (c *Client) CreateTask(ctx context.Context, s TaskSpec) (id string, err error) {
	if e := cmp.Or(
		checkSize("the payload", len(s.Payload), c.payloadLimit()),
		checkText("Type", s.Type, maxTaskText), checkText("Key", s.Key, maxTaskText), checkText("Pool", s.Pool, maxTaskText),
		checkText("For", s.For, maxAddress), checkText("Workspace", s.Workspace, maxAddress),
		checkMap("Metadata", s.Metadata), checkMap("LaunchParams", s.LaunchParams),
	); e != nil {
		return "", e
	}
	r := &aetherv1.CreateTaskRequest{
		TaskType: s.Type, Workspace: s.Workspace, Metadata: s.Metadata, Payload: s.Payload, IdempotencyKey: cmp.Or(s.Key, uuid.NewString()),
		LaunchParamOverrides: s.LaunchParams, SeparateLaunch: s.SeparateLaunch, ReportTimeoutMs: s.ReportTimeout.Milliseconds(),
	}
	switch {
	case s.For != "" && s.Pool != "":
		return "", refused(CodeInvalidArgument, "a task targets an identity or a pool, not both")
	case s.Attempts < 0 || s.Attempts > 100 || s.Pause < 0:
		return "", refused(CodeInvalidArgument, "attempts must be 0 to 100, and the backoff must not be negative")
	case s.ReportTimeout != 0 && (s.ReportTimeout < time.Second || s.ReportTimeout > maxReportTimeout):
		return "", refused(CodeInvalidArgument, "ReportTimeout is %v; expected 1 second to 7 days", s.ReportTimeout)
	case s.For != "":
		r.AssignmentMode, r.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, s.For
	case s.Pool != "":
		r.AssignmentMode, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, s.Pool
	}
	if s.Attempts > 1 {
		r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: int32(s.Attempts), InitialDelayMs: s.Pause.Milliseconds()}
	}
	q := query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			r := proto.CloneOf(r)
			r.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			answer := f.GetCreateTask()
			return rejectionOf(answer.GetSuccess(), answer.GetErrorCode()+": "+answer.GetErrorMessage())
		},
		idempotent: hasTaskExtension,
	}
	if s.SeparateLaunch {
		q.extension = extensionTasks
	}
	if s.ReportTimeout != 0 {
		q.extension = extensionReports
	}
	session := c.Session().ID
	frame, err := c.persist(ctx, q)
	if err != nil {
		return "", err
	}
	answer := frame.GetCreateTask()
	if c.opts.OnNotice != nil && (s.Key == "" || !TaskStatus(answer.GetStatus()).Over()) {
		c.tasks.create(answer.GetTaskId(), 1)
		c.recheckTasks(session)
	}
	return answer.GetTaskId(), nil
}

// rejectionOf is the error of an answer, or nil if it reports success.
func rejectionOf(success bool, text string) *Error {
	if success {
		return nil
	}
	return taskError(text)
}

// Task returns a task that this client created or works on. CodeNotFound: the task
// does not exist or belongs to another principal.
func (c *Client) Task(ctx context.Context, id string) (*TaskInfo, error) {
	answer, err := c.queryTasks(ctx, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
	if err != nil {
		return nil, err
	}
	return newTask(answer.GetTask()), nil
}

// TaskFilter selects tasks. Empty fields match all tasks that this client created or
// works on.
type TaskFilter struct {
	Workspace, Type string
	Statuses        []TaskStatus
	// Limit is the page size; 0 means the gateway's default. Page is the next token from
	// the previous page.
	Limit int
	Page  string
}

// Tasks lists tasks, newest first. next is the token of the following page, or ""
// after the last.
func (c *Client) Tasks(ctx context.Context, f TaskFilter) (tasks []*TaskInfo, next string, err error) {
	filter := &aetherv1.TaskFilter{Workspace: f.Workspace, TaskType: f.Type, Limit: int32(min(max(f.Limit, 0), 1000)), PageToken: f.Page}
	for _, s := range f.Statuses {
		n, ok := aetherv1.TaskStatus_value["TASK_STATUS_"+strings.ToUpper(string(s))]
		if !ok || n == 0 {
			return nil, "", refused(CodeInvalidArgument, "unknown status %q", s)
		}
		filter.Statuses = append(filter.Statuses, aetherv1.TaskStatus(n))
	}
	answer, err := c.queryTasks(ctx, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST, Filter: filter})
	if err != nil {
		return nil, "", err
	}
	for _, i := range answer.GetTasks() {
		tasks = append(tasks, newTask(i))
	}
	return tasks, answer.GetNextPageToken(), nil
}

func (c *Client) queryTasks(ctx context.Context, q *aetherv1.TaskQuery) (*aetherv1.TaskQueryResponse, error) {
	f := q.GetFilter()
	if e := cmp.Or(
		checkText("the task id", q.GetTaskId(), maxID), checkText("Type", f.GetTaskType(), maxTaskText),
		checkText("Workspace", f.GetWorkspace(), maxAddress), checkText("Page", f.GetPageToken(), maxTaskText),
	); e != nil {
		return nil, e
	}
	frame, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			q := proto.CloneOf(q)
			q.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskQuery{TaskQuery: q}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskQuery().GetSuccess(), f.GetTaskQuery().GetError())
		},
		idempotent: always,
	})
	return frame.GetTaskQuery(), err
}

// ClaimTask reports that this client is working on an assigned task, or takes a task
// that is queued for it or its pool. Only one of several concurrent claims succeeds.
// An orchestrator calls it before it launches the worker of an [Assignment], to
// confirm that the launch is still assigned to it; the deadline does not change.
func (c *Client) ClaimTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_CLAIM, id, "")
}

// CompleteTask marks a task as completed.
func (c *Client) CompleteTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_COMPLETE, id, "")
}

// FailTask reports a failed attempt; if the task has attempts left, it is queued
// again. A reason is never rejected: here and in the other calls it is repaired to
// valid UTF-8 and truncated to 16 KiB.
func (c *Client) FailTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_FAIL, id, reason)
}

// RejectTask declines an assigned task. A pool task goes to another worker.
func (c *Client) RejectTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_REJECT, id, reason)
}

// CancelTask cancels a task and notifies its worker.
func (c *Client) CancelTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_CANCEL, id, reason)
}

// RetryTask starts a new attempt of an ended task. The caller must be its creator.
func (c *Client) RetryTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_RETRY, id, "")
}

// PauseTask pauses a task until [Client.ResumeTask] and notifies its worker.
func (c *Client) PauseTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_PAUSE, id, reason)
}

// ResumeTask resumes a paused or waiting task.
func (c *Client) ResumeTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_RESUME, id, "")
}

func (c *Client) moveTask(ctx context.Context, op aetherv1.TaskOperation_OpType, id, reason string) (*TaskInfo, error) {
	if e := checkText("the task id", id, maxID); e != nil {
		return nil, e
	}
	attempt, done := int32(0), func(bool) {}
	switch op {
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_REJECT:
		attempt, done = c.tasks.ending(id)
	case aetherv1.TaskOperation_OP_TYPE_CANCEL:
		_, done = c.tasks.ending(id) // it is for the task, whatever the attempt
	}
	session, operation, reason := c.Session(), uuid.NewString(), diagnostic.Clean(reason, diagnostic.MaxReason)
	frame, err := c.persist(ctx, query{
		frame: func(request string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperation{
				Op: op, TaskId: id, Reason: reason, RequestId: request, OperationId: operation, Attempt: attempt,
			}}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskOp().GetSuccess(), f.GetTaskOp().GetError())
		},
		idempotent: hasTaskExtension,
	})
	done(err == nil || CodeOf(err) == CodeNotFound)
	if err != nil {
		c.recheckTasks(session.ID) // a reconciliation skipped the task meanwhile
		return nil, err
	}
	switch info := frame.GetTaskOp().GetTask(); op {
	case aetherv1.TaskOperation_OP_TYPE_RETRY:
		if c.opts.OnNotice != nil {
			c.tasks.create(id, info.GetAttempt())
			c.recheckTasks(session.ID)
		}
	case aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_PAUSE, aetherv1.TaskOperation_OP_TYPE_RESUME:
		if info.GetAssignedTo() == session.Address && session.Address != "" {
			c.tasks.recordOperation(info)
			c.recheckTasks(session.ID)
		}
	}
	return newTask(frame.GetTaskOp().GetTask()), nil
}

// announceTasks adds the worker's task settings to the first frame of a stream.
func (c *Client) announceTasks(init *aetherv1.InitConnection) {
	init.MaxTasks, init.ResumeSecret = uint32(c.opts.MaxTasks), c.tasks.resumeSecret()
	init.RunningTasks = true
}
