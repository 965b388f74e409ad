package store

import (
	"context"
	"time"
)

// TaskState is a state of the task state machine.
type TaskState string

// The states. Package machine defines the transitions.
const (
	TaskQueued            TaskState = "queued"
	TaskAssigned          TaskState = "assigned"
	TaskStarting          TaskState = "starting"
	TaskRunning           TaskState = "running"
	TaskWaitingInput      TaskState = "waiting_input"
	TaskWaitingAuthority  TaskState = "waiting_authority"
	TaskWaitingDependency TaskState = "waiting_dependency"
	TaskHibernated        TaskState = "hibernated"
	TaskCompleted         TaskState = "completed"
	TaskFailed            TaskState = "failed"
	TaskCancelled         TaskState = "cancelled"
	TaskRejected          TaskState = "rejected"
)

// Over reports whether a task in the state has ended.
func (s TaskState) Over() bool {
	switch s {
	case TaskCompleted, TaskFailed, TaskCancelled, TaskRejected:
		return true
	}
	return false
}

// TaskMode is the way in which a task gets its worker.
type TaskMode string

// The modes.
const (
	// TaskSelf is run by its creator.
	TaskSelf TaskMode = "self"
	// TaskTargeted is run by one named identity.
	TaskTargeted TaskMode = "targeted"
	// TaskPool is run by any worker of an implementation.
	TaskPool TaskMode = "pool"
	// TaskStart only launches an identity, and carries no work.
	TaskStart TaskMode = "start"
)

// TaskGrant is the authority under which a task was created. The zero value means that the
// creator acts for itself.
type TaskGrant struct {
	Mode                                string
	SubjectType, SubjectID              string
	RootSubjectType, RootSubjectID      string
	GrantID, RootGrantID, ParentGrantID string
}

// TaskLink is the kind of a checked link between a call and its parent.
type TaskLink string

// The links.
const (
	// LinkPlain carries the user and the trace context. The call has a lifetime of its own.
	LinkPlain TaskLink = "plain"
	// LinkChild ends the call with its parent.
	LinkChild TaskLink = "child"
	// LinkDetached is a child that outlives its parent.
	LinkDetached TaskLink = "detached"
)

// Replay is the state of a call whose handler can run again from its first line.
type Replay struct {
	// Resumable reports that the latest turn runs in such a handler. Required reports that one has
	// begun the call, so that no other may take it.
	Resumable, Required bool
	// Journal reports that this handler's SDK implements the ordered journal. If Required, every later one must.
	Journal bool
	// KeepsState reports that the call's state counts before it has completed; see [CallState].
	KeepsState bool
	// Plain reports that another kind of handler has made the call wait. Its later attempts continue
	// from that turn, so they cannot be replayed.
	Plain bool
	// Steps counts the stored steps, and Losses the workers that were lost since the last of them. An
	// ordered journal counts as one step, whatever it has. A task that is no call has Losses too: the number of
	// its latest attempts that have ended with a lost worker.
	Steps, Losses int32
	// Repeated is the size of the output that was repeated without counting against the call's limit.
	Repeated int64
	// Version is that of the handler that began the call. It is 0 if that was not strict, and a stored call
	// may lack it. An ordered journal has the version too, and corrects this copy.
	Version int32
}

// AnyVersion is the [Replay.Version] of a call that has stored nothing, so that its next handler begins it again.
const AnyVersion = -1

// NeedsJournal reports whether only an SDK with the ordered journal may continue the call. No other can read kept state.
func (r Replay) NeedsJournal() bool { return r.Required && (r.Journal || r.KeepsState) }

// Task is a stored task.
type Task struct {
	// The first write sets these fields, and they never change. The exception is a creator's own task, which gets
	// another Mode, Target and Implementation if it outlives its process.

	// ID is a UUIDv7. Creator is an identity. Target is the identity of a targeted task or a
	// launch. Implementation is that of the workers.
	ID, Type, Workspace, Creator, Target, Implementation string
	Mode                                                 TaskMode
	// ParentID is the task within which this one was created. RootID is its topmost ancestor,
	// or its own id if it has no parent.
	ParentID, RootID, ContextID, CorrelationID string
	// IdempotencyKey is unique per creator and workspace, unless it is empty.
	IdempotencyKey  string
	Class, Priority int32
	// Precedence orders a call among those of other callers, highest first. It is the distance of
	// Priority from the normal one, or 0 for a call in the tree of a user or an end user. It orders
	// a task among those of other customers in the same way.
	Precedence int32
	// Customer is the user, pool, service or identity whose turn a pool's task takes in a fair queue, and against whose
	// limits any task counts. It gives no permission. It is empty for calls, and a stored task may lack it.
	Customer string
	// Owner is set only for a call. It is the creator, or the user, pool or service whose calls the
	// creator shares; package machine lists the forms. It scopes the call's idempotency key.
	Owner string
	// TreeID is the root of a call's tree. It is the call's own id unless the call is a child.
	// RootCaller is the Owner of the topmost ancestor by checked links, plain ones too.
	// ConversationOwner scopes the call's conversation. All three are empty for other tasks.
	TreeID, RootCaller, ConversationOwner string
	// Link is set if the gateway has checked that the creator held ParentID.
	Link  TaskLink
	Grant TaskGrant
	// Spec holds the remaining fields of the request.
	Spec      Spec
	Payload   []byte
	CreatedAt time.Time

	// An update changes these fields.

	State TaskState
	// Attempt counts from 1. MaxAttempts is at least 1.
	Attempt, MaxAttempts int32
	// Turn counts the assignments of the task.
	Turn int64
	// AssignedTo is the identity of the worker.
	AssignedTo string
	// Holder is the identity that has the task: its worker, or the orchestrator while that
	// launches the worker. HolderSession is the holder's session, and HolderGateway the
	// instance id of that session's gateway.
	Holder, HolderSession, HolderGateway string
	// HolderInstance is the client instance that began the attempt. It is empty
	// for a client that did not negotiate the tasks extension.
	HolderInstance string
	// Operations are digests of the latest operation ids, separated by spaces.
	Operations string
	// Launch is the identity that this task launches, or empty. An identity has at most one
	// launch that has not ended.
	Launch string
	// TokenHash is the hash of this attempt's task token, or empty.
	TokenHash string
	// Profile is the orchestrator profile of a launch. For a hosted launch, it is the identity of the host.
	Profile string
	// Reason explains the state, for example with the error of a failed task.
	Reason string
	// Wait is the condition of a suspended task, or nil. ResumeTo is the state in which it resumes.
	Wait     *Wait
	ResumeTo TaskState
	// Missed lists the workers or orchestrators that rejected or failed the task, separated by
	// spaces. The next assignment avoids them. It is empty if the task has Holds, which share its column.
	Missed string
	// Holds is nil unless a handler has held the call; see [Task.Held].
	Holds  *Holds
	Replay Replay
	// Polling reports that a call only repeats a step that asks for a later try; see [Task.Polls].
	Polling bool
	// HeldBelow reports that a child of the call [Task.ShowsHold].
	HeldBelow bool
	// Spared is set for a clean-up whose parent was deleted, as a JSON object of package machine.
	Spared string
	// Gate is set only for a call with a ContextID.
	Gate Gate
	// Exclusive makes a call keep [GateAdmitted] until it has ended.
	Exclusive bool
	// SilentSince is when the clock of a report timeout began to run; a later HeartbeatAt replaces it. It is zero
	// while that clock is stopped, and for a task without such a timeout.
	SilentSince time.Time
	// SilentWorkers lists the workers of a pool whose attempts have failed, oldest first and separated by spaces. The
	// next assignment prefers others. Package machine marks those that had no report timeout.
	SilentWorkers string
	// SharedKey is a digest of the idempotency key, the workspace and the key's owner. It is unique, unless it is empty. An update
	// does not store it. It outlasts a completed task; see [TaskKeys]. Release 1.0.0 has stored a digest of the whole request instead.
	SharedKey string
	// OtherCreators lists the further processes that have made the same request, oldest first and separated by spaces.
	OtherCreators string
	// DelayedUntil is the start time of an open task that has not become due yet, and otherwise zero.
	DelayedUntil time.Time
	// DeadlineAt is when a call fails unless it has ended, or zero.
	DeadlineAt time.Time
	// ParentAttempt is the latest attempt of a child's parent that has asked for the child.
	ParentAttempt int32
	// ChangedAt is the time of the last transition. DueAt is the deadline at which a sweep
	// handles the task.
	ChangedAt, StartedAt, EndedAt, DisconnectedAt, PausedAt, DueAt time.Time
	// Rev rises with each update. NotifiedRev is the last revision for which the creator needs
	// no further notice.
	Rev, NotifiedRev int64
	// StoredStatus and StoredAttempt are the [Task.Status] and the attempt of revision Rev. The store
	// sets them in every task that it returns, and an update derives its events from them.
	StoredStatus  string
	StoredAttempt int32
	// StatusWait becomes [EventDetail.Wait] of the status event that the next write adds. It has no
	// column.
	StatusWait string
	// AnnounceEnd makes the next update add a [TaskEnd]. It has no column.
	AnnounceEnd bool
	// QueueChanged makes the next update also store Mode, Target, Implementation and DelayedUntil. It has no column.
	QueueChanged bool

	// BeatTasks changes these two, and Rev does not cover them. HeartbeatAt is the time of the last report of any
	// kind. LastReport is the last one that readers may see, in the encoding of package taskevent, or nil.
	HeartbeatAt time.Time
	LastReport  []byte
	// MessageBytes is the size of a call's [MessageList]. Rev does not cover it.
	MessageBytes int64
	// Parent is set in every child that the store reads. Rev does not cover it.
	Parent TaskParent
}

// EndUserMark precedes the end user in a [Task.Owner].
const EndUserMark = "#"

// IsCall reports whether the task is a call.
func (t *Task) IsCall() bool { return t.Owner != "" }

// TimerTaskType is the type of the task that stands for the timers of an agent's state.
const TimerTaskType = "aether.timer"

// IsTimer reports whether the task stands for the timers of its creator, which would stall without it. That excludes
// the task of the Go SDK's FireTimer, which has one attempt.
func (t *Task) IsTimer() bool {
	return t.Type == TimerTaskType && t.Target == t.Creator && t.MaxAttempts > 1 && !t.IsCall()
}

// GroupKeyPrefix begins the idempotency key of each task that an agent's state starts in a group.
const GroupKeyPrefix = "aether.group/"

// Delayed reports whether the task waits for its start time.
func (t *Task) Delayed() bool { return !t.DelayedUntil.IsZero() }

// TaskFilter selects tasks. An empty field matches all. Page tokens contain a hash of its JSON
// encoding, so renaming a field invalidates them.
type TaskFilter struct {
	// SeenBy matches the tasks that one of these identities created or is assigned. An identity
	// that ends in "::" is a prefix. Subjects adds the tasks whose grant has one of these
	// subjects, each a type and an id. A child counts as created by its parent's worker; one that
	// another identity has made matches only together with IDs, ParentID or RootID. [Task.OtherCreators]
	// count only together with IDs.
	SeenBy   []string
	Subjects [][2]string
	// SharedBy adds the calls of these creators that belong to SharedOwner or to one of its end users.
	// It adds no children, which only the holder of their parent may read.
	SharedBy    []string `json:",omitempty"`
	SharedOwner string   `json:",omitempty"`
	// OrViewer adds the tasks whose viewer has this user id to those of SeenBy or Around. The list is then in the order
	// of the ids, unless it is ByChange or OldestFirst. Viewer matches only such tasks.
	OrViewer, Viewer string `json:",omitempty"`
	// Around matches the tasks whose creator, worker or target is this identity. Like Creator,
	// it may end in "::".
	Around string
	// Keyed matches tasks by their idempotency keys, unless it is zero.
	Keyed KeyedTasks `json:",omitzero"`

	IDs            []string
	Workspaces     []string
	States         []TaskState
	NotStates      []TaskState
	Modes          []TaskMode
	Type, Creator  string
	Target         string
	AssignedTo     string
	Holder         string
	HolderSession  string
	HolderGateway  string
	Launch         string
	Implementation string
	ParentID       string
	Descendants    bool // of ParentID, at any depth
	RootID         string
	ContextID      string
	CorrelationID  string
	Class          int32
	NotClasses     []int32
	Priority       int32
	MinPriority    int32
	ChangedAfter   time.Time
	SubjectType    string
	SubjectID      string
	AuthorityMode  string
	GrantID        string
	RootGrantID    string
	Owner          string
	// ConversationOwner and RootCaller are those of [Task].
	ConversationOwner, RootCaller string `json:",omitempty"`
	// Person matches the calls whose root caller is the user, or an end user, with this name.
	Person string `json:",omitempty"`
	// Roots matches the tasks without a checked link, and RootIDs those below these roots.
	Roots   bool     `json:",omitempty"`
	RootIDs []string `json:",omitempty"`
	// OfTriggers matches the calls that a trigger has made, and their descendants. It has no index.
	OfTriggers bool `json:",omitempty"`
	// NotScheduled omits the calls that a schedule has made, by the form of their idempotency keys. It has no index.
	NotScheduled bool `json:",omitempty"`
	// Held matches the calls that are [Task.Held].
	Held bool `json:",omitempty"`
	// ShowsHold matches, among open calls, those for which [Task.ShowsHold] is true.
	ShowsHold bool `json:",omitempty"`
	// Terms matches the calls whose [CallWords] have all of them. A search with terms counts only its page.
	Terms []string `json:",omitempty"`
	// NotReplaced omits the calls that have left their conversation.
	NotReplaced bool `json:",omitempty"`
	// ChildrenOf matches the children of these calls. Attached limits it to those that are open and
	// not detached.
	ChildrenOf []string `json:",omitempty"`
	Attached   bool     `json:",omitempty"`
	// Calls matches only calls, and NoCalls only other tasks.
	Calls, NoCalls bool
	// NotCustomers omits the tasks of these customers.
	NotCustomers []string `json:",omitempty"`
	// NoSuspects omits the tasks that are [Task.Suspect].
	NoSuspects bool `json:",omitempty"`
	// NotLaunchesOfType omits the tasks of the mode [TaskStart] that have this type.
	NotLaunchesOfType string `json:",omitempty"`
	// Launches matches the tasks that have Launch set, and LaunchOf those in which it is one of
	// these identities.
	Launches bool
	LaunchOf []string `json:",omitempty"`
	// Awaits matches the tasks that have this dependency; see [Tasks.WaitTask]. OrSuccessor adds the calls
	// that have this name among their [Tasks.Successors].
	Awaits, OrSuccessor string `json:",omitempty"`
	// Active matches the tasks that have not ended.
	Active                      bool
	CreatedBefore, CreatedAfter time.Time
	// ByID has [Tasks.Tasks] order by id, which begins with the time of creation. A list across
	// workspaces then reads the primary key, instead of sorting all tasks.
	ByID  bool `json:",omitempty"`
	Phase TaskPhase
	// ByChange orders [Tasks.Tasks] by ChangedAt, which is then the time of a [TaskPage].
	ByChange bool
	// OldestFirst reverses the order of [Tasks.Tasks], unless that is ByID.
	OldestFirst bool `json:",omitempty"`
}

// KeyedTasks selects the tasks of one creator whose idempotency keys have a prefix. It omits calls. Workspace may be empty.
type KeyedTasks struct{ Creator, Workspace, Prefix string }

// TaskPage is a position in a list of tasks: the time and id of the last task read. The zero
// value is the beginning.
type TaskPage struct {
	CreatedAt time.Time
	ID        string
}

// Pool identifies the workers of an implementation in a workspace.
type Pool struct{ Workspace, Implementation string }

// TaskAssignment is the part of a task that names its holder's session.
type TaskAssignment struct {
	ID, Session string
	Rev         int64
	// RunningTurn is the turn of a running pool or targeted task that is not a launch, and otherwise 0.
	RunningTurn int64
}

// TaskBeat is a heartbeat of a task.
type TaskBeat struct {
	ID string
	At time.Time
	// Report replaces [Task.LastReport], unless it is empty.
	Report []byte
	// Private and Recipient replace the task's [PrivateReport], unless Private is empty.
	Private   []byte
	Recipient string
}

// Tasks stores tasks. Its methods are safe to retry.
type Tasks interface {
	TaskWriter
	TaskKeys
	TaskEvents
	CallSteps
	CallFailures
	PrivateReports
	TaskEnds
	DelayedTasks
	HeldCalls
	SearchIndex
	AgentControls
	Budgets
	CallJournals
	CallHistories
	CallInputs
	JoinedEvents
	Trees
	CallQueues
	Demand
	Conversations
	Schedules
	Cards

	// Task returns a task; ok is false if there is none. Like every read that returns a [Task],
	// it omits the payload.
	Task(ctx context.Context, id string) (t Task, ok bool, err error)
	// TaskPayload returns [ErrNotFound] if retention or a restore has removed the task.
	TaskPayload(ctx context.Context, id string) ([]byte, error)
	// SmallPayloads returns the payloads of tasks by id. It omits those of more than maxBytes, and missing
	// tasks. An empty payload is not nil.
	SmallPayloads(ctx context.Context, ids []string, maxBytes int) (map[string][]byte, error)
	// TaskByToken returns the task whose current attempt has a token with that hash.
	TaskByToken(ctx context.Context, hash string) (t Task, ok bool, err error)
	// TokenAttempts returns, by id, the current attempt of each of some tasks whose attempt has a token.
	TokenAttempts(ctx context.Context, ids []string) (map[string]int32, error)
	// Tasks returns up to limit tasks after a position, newest first.
	Tasks(ctx context.Context, f TaskFilter, after TaskPage, limit int) ([]Task, error)
	// QueuedTasks returns up to limit queued tasks that are not in a backoff, highest priority
	// first and then oldest first. The filter of a pool or a target needs NoCalls to use an index.
	QueuedTasks(ctx context.Context, f TaskFilter, limit int) ([]Task, error)
	// CountTasks counts tasks, up to most.
	CountTasks(ctx context.Context, f TaskFilter, most int) (int, error)
	// SearchTasks is Tasks and CountTasks in one. For an operator's filter of calls, it first finds out which
	// field matches the fewest, and reads only those. It then ignores ByID.
	SearchTasks(ctx context.Context, f TaskFilter, after TaskPage, limit, most int) (tasks []Task, total int, err error)
	// DueTasks returns up to limit tasks whose deadline has passed, earliest first. The caller
	// moves or clears each DueAt.
	DueTasks(ctx context.Context, now time.Time, limit int) ([]Task, error)
	// QueuedTargets returns, in order, up to limit identities that follow after and have queued
	// targeted tasks. QueuedPools does the same for pools.
	QueuedTargets(ctx context.Context, after string, limit int) ([]string, error)
	QueuedPools(ctx context.Context, after Pool, limit int) ([]Pool, error)
	// TaskGateways returns the gateways that hold open tasks.
	TaskGateways(ctx context.Context) ([]string, error)
	// Launchers returns the launchers and hosts of the open launches of a type. A launch names its launcher as its
	// creator, or else its host as its profile.
	Launchers(ctx context.Context, launchType string) ([]string, error)
	// UnnotifiedTasks returns up to limit tasks that last changed before a time and whose
	// NotifiedRev is below their Rev.
	UnnotifiedTasks(ctx context.Context, before time.Time, limit int) ([]Task, error)
	// MarkNotified raises the NotifiedRev of tasks, by id. It does not change their Rev.
	MarkNotified(ctx context.Context, revs map[string]int64) error
	// AssignedTasks returns up to limit tasks that are assigned to one of the
	// identities and are neither queued nor ended, in the order of QueuedTasks.
	AssignedTasks(ctx context.Context, identities []string, limit int) ([]Task, error)
	// TargetsWithQueue returns those of the identities for which targeted tasks
	// are queued.
	TargetsWithQueue(ctx context.Context, identities []string) ([]string, error)
	// TaskAssignments returns the tasks that are assigned to the workers and orchestrators at a gateway. It omits a
	// task whose creator starts the worker itself.
	TaskAssignments(ctx context.Context, gateway string) ([]TaskAssignment, error)
	// TasksQueuedBefore returns up to limit tasks that have been queued since
	// before the time, the oldest first. It omits delayed tasks.
	TasksQueuedBefore(ctx context.Context, before time.Time, limit int) ([]Task, error)
	// OpenTasks returns the number of a workspace's tasks that have not ended.
	// Its cost does not depend on that number.
	OpenTasks(ctx context.Context, workspace string) (int, error)
	// WaitTask replaces the dependencies of a task. TaskWaiters returns up to limit dependents
	// of a task, ordered by id and following after.
	WaitTask(ctx context.Context, id string, on []string) error
	TaskWaiters(ctx context.Context, on, after string, limit int) ([]string, error)
	// Successors returns whom a call's questions ask in place of each approver that an operator has replaced.
	// SetSuccessor changes that for some approvers.
	Successors(ctx context.Context, id string) (map[string]string, error)
	SetSuccessor(ctx context.Context, id string, approvers []string, successor string) error
	// AwaitedTasks returns those of the tasks that have a dependent, or an open child that is not detached. It
	// also returns the calls whose thread has a blocked call, and those with unread bodies of callbacks, which
	// are in both results.
	AwaitedTasks(ctx context.Context, ids []string) (awaited, unread []string, err error)
	// BeatTasks records heartbeats. It ignores unknown tasks and times before the recorded one,
	// and does not change revisions.
	BeatTasks(ctx context.Context, beats []TaskBeat) error
	// ExpireTasks deletes the tasks whose retention was over before now, and returns their number. It keeps
	// a child for as long as its parent exists. A conversation with an open call has not ended.
	ExpireTasks(ctx context.Context, now time.Time, keep Retention) (int64, error)
}
