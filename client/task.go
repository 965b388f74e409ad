package client

import (
	"cmp"
	"context"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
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

const (
	maxReportTimeout = 7 * 24 * time.Hour
	maxWatchers      = 16
)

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
	// Key is an idempotency key. It names one task of the user, pool, service or agent in a workspace, however that task
	// ends. A repeat returns that task, and a request for another task gets CodeKeyReused.
	//
	// With the context of the handler of a direct message, a job or a timer, a task without a key gets one that is the
	// same in each run of that handler. If Payload or Metadata differs between runs, set a key that contains
	// [Message.Key]. The id of the task or call in hand, and [Call.StepKey], have the same effect.
	Key string
	// Attempts is the maximum number of attempts, at least 1. Pause is the backoff before
	// the second attempt and doubles after that; 0 means one second.
	Attempts int
	Pause    time.Duration
	// ReportTimeout fails a running attempt whose worker does not [Client.Report] on the task for this long. The
	// worker gets a [Progressed] notice, and the next attempt prefers another worker. It is one second to
	// seven days, or 0 for no limit.
	ReportTimeout time.Duration
	// LaunchParams override launch parameters if the worker is launched on demand.
	LaunchParams map[string]string
	// SeparateLaunch applies if For is offline and is launched on demand. The launch
	// is then a task of its own: the end of this task leaves the agent's session
	// open, and the agent's Close does not complete this task. If it is false, this
	// task is the launch, and its end revokes the agent's token.
	SeparateLaunch bool
	// Viewer is the id of a user who may get, follow and cancel the task, but cannot read its payload or metadata.
	// She gets its states and reports. The creator must be allowed to send to her, and a user may name only
	// herself.
	Viewer string
	// Watchers are up to 16 further user ids, or roles in the form "role::NAME". These users may get and follow the task
	// by its id, and see what Viewer sees. They cannot list or cancel it, and get no notices. The task needs a Viewer, and a
	// user may name no watchers.
	Watchers []string
	// Notify sends the task's end to its creator as a stored message, which waits for an offline creator and
	// launches it. The subject is task.completed, task.failed, task.cancelled or task.rejected, and the payload is
	// JSON with task_id, task_type, status, reason, key, and any result or result_error. The gateway rejects a creator
	// whose address ends with its process.
	Notify bool
	// StartAt delays the task until that time, by up to a year. Zero or a past time means now. It implies SeparateLaunch,
	// and a task for oneself launches its creator. The gateway rejects a worker whose address ends with its process, so a
	// replica sets Pool.
	//
	// Delayed tasks can take half of a workspace's `tasks.max_open`. One user's delayed tasks can take a hundredth of
	// that half.
	StartAt time.Time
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
	// Held reports that the call waits for a fix of its agent; see [ServeResumable].
	Held bool
	// ParentID, User, EndUser, ConversationScope and Deadline are those of a [Call].
	ParentID, User, EndUser, ConversationScope string
	Deadline                                   time.Time
	// ReportTimeout, Viewer, Watchers, Notify and StartAt are those of the [TaskSpec]. The viewer and the watchers do
	// not get Watchers.
	ReportTimeout time.Duration
	Viewer        string
	Watchers      []string
	Notify        bool
	StartAt       time.Time
	// LastReport is the last report without a recipient, of any attempt, or nil. If there is none, the worker and
	// the recipient get the last report with a recipient. Only a query returns it. The gateway stores a report
	// within about a second.
	LastReport *Progress
	// Key is the idempotency key. Only a list with [TaskFilter.KeyPrefix] returns it.
	Key string

	// See [TaskInfo.Result].
	result      []byte
	resultError string
}

// TaskAssigned is the notice that the gateway assigned a task to this client, which
// claims, rejects, completes or fails it by its id. The notice may be repeated after a
// reconnect, unless the client has claimed the task.
type TaskAssigned struct {
	ID, Type, Workspace string
	Metadata            map[string]string
	Payload             []byte
	// Attempt counts from 1.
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
	t := &TaskInfo{
		ID: i.GetTaskId(), Type: i.GetTaskType(), Workspace: i.GetWorkspace(), Worker: i.GetAssignedTo(), Creator: i.GetCreatorActorId(),
		Status:  TaskStatus(strings.ToLower(strings.TrimPrefix(i.GetStatus().String(), "TASK_STATUS_"))),
		Attempt: int(i.GetAttempt()), MaxAttempts: int(i.GetMaxAttempts()), Reason: i.GetError(), Metadata: i.GetMetadata(),
		Created: timeOf(i.GetCreatedAt()), Started: timeOf(i.GetStartedAt()), Ended: timeOf(i.GetCompletedAt()),
		QueueReason: i.GetQueueReason(), ParentID: i.GetParentTaskId(), User: i.GetUser(), EndUser: i.GetEndUser(), Deadline: timeOfMS(i.GetDeadlineAtMs()),
		ConversationScope: i.GetConversationScope(), Held: i.GetHeld(), Viewer: i.GetViewer(), Notify: i.GetNotify(), StartAt: timeOfMS(i.GetStartAtMs()),
		ReportTimeout: time.Duration(i.GetReportTimeoutMs()) * time.Millisecond, LastReport: keptProgress(i.GetTaskId(), i.GetWorkspace(), i.GetLastReport()),
		Key: i.GetIdempotencyKey(), Watchers: i.GetWatchers(),
	}
	if t.Status == TaskCompleted && !i.GetCall() {
		t.resultError = resultNotRead
	}
	return t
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

// startAtMS converts a start time for the protocol, in which 0 means none. It rounds up, so that no task starts early.
func startAtMS(at time.Time) int64 {
	if at.IsZero() {
		return 0
	}
	sinceEpoch := max(at.Sub(time.Unix(0, 0)), 1) // Sub saturates, whereas UnixMilli would overflow
	return (sinceEpoch - 1).Milliseconds() + 1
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
//
// Two equal requests in one run of a handler create two tasks. The gateway rejects a delayed task that would start
// after its grant has expired.
//
// The customers of a pool take turns, but the tasks for one identity queue by age.
func (c *Client) CreateTask(ctx context.Context, s TaskSpec) (id string, err error) {
	r, e := c.taskRequest(ctx, s)
	if e != nil {
		return "", e
	}
	undo, reused := c.setTaskKey(ctx, r)
	if reused != nil {
		return "", reused
	}
	return c.createTask(ctx, r, c.creations.enter(r), undo)
}

// taskRequest validates a spec, and returns its request.
func (c *Client) taskRequest(ctx context.Context, s TaskSpec) (*aetherv1.CreateTaskRequest, *Error) {
	if e := cmp.Or(
		checkSize("the payload", len(s.Payload), c.payloadLimit()),
		checkText("Type", s.Type, maxTaskText), checkText("Key", s.Key, maxTaskText), checkText("Pool", s.Pool, maxTaskText),
		checkText("For", s.For, maxAddress), checkText("Workspace", s.Workspace, maxAddress), checkText("Viewer", s.Viewer, maxAddress),
		checkMap("Metadata", s.Metadata), checkMap("LaunchParams", s.LaunchParams),
	); e != nil {
		return nil, e
	}
	for _, watcher := range s.Watchers {
		if e := checkText("an item of Watchers", watcher, maxAddress); e != nil {
			return nil, e
		}
	}
	// The gateway assigns a task with a start time like any other, also to its creator.
	runsHere := c.opts.TaskHandler != nil && s.For == "" && s.Pool == "" && s.StartAt.IsZero()
	r := &aetherv1.CreateTaskRequest{
		TaskType: s.Type, Workspace: s.Workspace, Metadata: s.Metadata, Payload: s.Payload, IdempotencyKey: s.Key,
		LaunchParamOverrides: s.LaunchParams, SeparateLaunch: s.SeparateLaunch, ReportTimeoutMs: s.ReportTimeout.Milliseconds(),
		Viewer: s.Viewer, Notify: s.Notify, StartAtMs: startAtMS(s.StartAt), OutlivesProcess: runsHere,
		Traceparent: TraceparentFromContext(ctx), Watchers: s.Watchers,
	}
	switch {
	case s.For != "" && s.Pool != "":
		return nil, refused(CodeInvalidArgument, "a task targets an identity or a pool, not both")
	case s.Attempts < 0 || s.Attempts > 100 || s.Pause < 0:
		return nil, refused(CodeInvalidArgument, "attempts must be 0 to 100, and the backoff must not be negative")
	case s.ReportTimeout != 0 && (s.ReportTimeout < time.Second || s.ReportTimeout > maxReportTimeout):
		return nil, refused(CodeInvalidArgument, "ReportTimeout is %v; expected 1 second to 7 days", s.ReportTimeout)
	case len(s.Watchers) > maxWatchers:
		return nil, refused(CodeInvalidArgument, "Watchers has %d entries; the limit is %d", len(s.Watchers), maxWatchers)
	case s.For != "":
		r.AssignmentMode, r.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, s.For
	case s.Pool != "":
		r.AssignmentMode, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, s.Pool
	}
	if s.Attempts > 1 {
		r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: int32(s.Attempts), InitialDelayMs: s.Pause.Milliseconds()}
	}
	return r, nil
}

// createTask makes a request that has its key and its place. It calls undo if the request fails.
func (c *Client) createTask(ctx context.Context, r *aetherv1.CreateTaskRequest, place *creationPlace, undo func()) (id string, err error) {
	q := query{
		place:  place,
		units:  place.units,
		trying: place.follow,
		frame: func(id string) *aetherv1.UpstreamMessage {
			r := proto.CloneOf(r)
			r.RequestId, r.FollowsKey = id, place.follows
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			answer := f.GetCreateTask()
			return rejectionOf(answer.GetSuccess(), answer.GetErrorCode()+": "+answer.GetErrorMessage())
		},
		idempotent: true,
	}
	session := c.Session().ID
	frame, err := c.persist(ctx, q)
	place.leave()
	if err != nil {
		undo()
		return "", err
	}
	answer := frame.GetCreateTask()
	over := TaskStatus(answer.GetStatus()).Over()
	if c.opts.OnNotice != nil && (r.GetIdempotencyKeyDrawn() || answer.GetNoticeFollows() || !over) {
		c.tasks.create(answer.GetTaskId(), 1)
		c.recheckTasks(session)
	}
	if r.GetOutlivesProcess() && !over {
		err = c.served.created(ctx, answer.GetTaskId(), r)
	}
	return answer.GetTaskId(), err
}

// rejectionOf is the error of an answer, or nil if it reports success.
func rejectionOf(success bool, text string) *Error {
	if success {
		return nil
	}
	return taskError(text)
}

// Task returns a task that this client created, views, watches or works on, or that another replica has
// created. CodeNotFound: the task does not exist or belongs to another principal.
func (c *Client) Task(ctx context.Context, id string) (*TaskInfo, error) {
	answer, err := c.queryTasks(ctx, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
	if err != nil {
		return nil, err
	}
	return c.taskWithResult(answer.GetTask()), nil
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
	// IncludeViewed adds the tasks that name this user as their [TaskSpec.Viewer].
	IncludeViewed bool
	// KeyPrefix selects the tasks that this address has created with a [TaskSpec.Key] that begins with it.
	KeyPrefix string
}

// Tasks lists tasks, newest first. next is the token of the following page, or ""
// after the last.
func (c *Client) Tasks(ctx context.Context, f TaskFilter) (tasks []*TaskInfo, next string, err error) {
	filter := &aetherv1.TaskFilter{Workspace: f.Workspace, TaskType: f.Type, Limit: int32(min(max(f.Limit, 0), 1000)), PageToken: f.Page}
	filter.IncludeViewed, filter.KeyPrefix, filter.OmitTotalCount = f.IncludeViewed, f.KeyPrefix, true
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
		checkText("KeyPrefix", f.GetKeyPrefix(), maxTaskText),
	); e != nil {
		return nil, e
	}
	request := query{
		units: unitsOf(q),
		frame: func(id string) *aetherv1.UpstreamMessage {
			q := proto.CloneOf(q)
			q.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskQuery{TaskQuery: q}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskQuery().GetSuccess(), f.GetTaskQuery().GetError())
		},
		idempotent: true,
	}
	frame, err := c.persist(ctx, request)
	return frame.GetTaskQuery(), err
}
