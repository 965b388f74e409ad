package client

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// sinceAnyTime is the start time with which a subscription always begins with the task's state. A later time could
// hide a change, because changes can share a millisecond and the gateways' clocks differ.
const sinceAnyTime = 1

// TaskChanged is a notice about a followed task: a state change, a progress report or,
// if Child is set, a change of a child task.
type TaskChanged struct {
	// ID is the task. Subscription is the id that [Client.FollowTask] returned for it or
	// for its ancestor.
	ID, Subscription string
	// Child is the child task that changed; "" if the notice is about the task itself.
	Child string
	// Before and Status are the old and new status of the task or child. Before may be
	// empty; both are empty if Progress is set.
	Before, Status TaskStatus
	// Reason is why it failed, was cancelled, or is waiting.
	Reason string
	// Progress is the worker's latest report, at most one per second and one before the end; nil for
	// a state change. A subscription begins with the stored report, also after a reconnect.
	Progress *Progress
	// At is the time of the change by the gateway's clock, to the millisecond.
	At time.Time
}

func (TaskChanged) notice() {}

func statusOf(s aetherv1.TaskStatus) TaskStatus {
	if s == aetherv1.TaskStatus_TASK_STATUS_UNSPECIFIED {
		return ""
	}
	return TaskStatus(strings.ToLower(strings.TrimPrefix(s.String(), "TASK_STATUS_")))
}

// taskEvent turns a task event into a notice, or into a [Frame] if its kind is unknown.
func (l *link) taskEvent(e *aetherv1.TaskEvent, frame *aetherv1.DownstreamMessage) {
	n := TaskChanged{ID: e.GetTaskId(), Subscription: e.GetSubscriptionId(), At: time.UnixMilli(e.GetEmittedAtUnixMs())}
	switch x := e.GetEvent().(type) {
	case *aetherv1.TaskEvent_StatusChanged:
		n.Before, n.Status = statusOf(x.StatusChanged.GetFromStatus()), statusOf(x.StatusChanged.GetToStatus())
		n.Reason = x.StatusChanged.GetReason()
	case *aetherv1.TaskEvent_ChildLifecycle:
		n.Child, n.Status = x.ChildLifecycle.GetChildTaskId(), statusOf(x.ChildLifecycle.GetChildStatus())
	case *aetherv1.TaskEvent_Progress:
		n.Progress = keptProgress(e.GetTaskId(), e.GetWorkspace(), x.Progress)
	default:
		l.c.notices.put(Frame{Frame: frame})
		return
	}
	isNew := l.c.follows.heard(n)
	if isNew {
		l.c.notices.put(n)
	}
}

// FollowTask subscribes to [TaskChanged] notices for a task that this client created, works on,
// or sees as its viewer or a watcher and, with descendants, for all its descendants. The subscription
// survives reconnects until [Client.UnfollowTask]. After a reconnect the client gets
// the task's latest change with Before empty, unless it has already received that change.
// If the task can no longer be followed, it gets [Refused]. CodeNotFound: the task does not
// exist or belongs to another principal.
//
// A session may have 64 subscriptions. A subscription outlasts its task's end, because the
// task may be retried, so call UnfollowTask when the task has ended.
func (c *Client) FollowTask(ctx context.Context, id string, descendants bool) (subscription string, err error) {
	f := &followed{task: id, descendants: descendants}
	subscription = uuid.NewString()
	op := f.op(subscription)
	c.follows.put(subscription, f) // a change can overtake the response
	for again := false; ; again = true {
		session := c.Session().ID
		err := c.subscription(ctx, op)
		if err != nil && (!again || CodeOf(err) != CodeInvalidArgument) { // it was already resubscribed
			c.follows.drop(subscription, "")
			return "", err
		}
		f.confirmed.Store(true)
		if c.Session().ID == session { // else the next one has begun without it
			return subscription, nil
		}
		op.StartTimestampUnixMs = sinceAnyTime
	}
}

// follows are the tasks that a client follows, by subscription; the gateway
// bounds how many there are.
type follows struct {
	mu sync.Mutex
	by map[string]*followed
}

type followed struct {
	task        string
	descendants bool
	confirmed   atomic.Bool // a gateway has accepted the subscription
	last        TaskChanged // the last reported change of the task's own status
}

// op returns the subscribe request.
func (f *followed) op(subscription string) *aetherv1.TaskSubscriptionOperation {
	return &aetherv1.TaskSubscriptionOperation{
		Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: f.task, Recursive: f.descendants, SubscriptionId: subscription,
	}
}

func (fs *follows) put(subscription string, f *followed) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if fs.by == nil {
		fs.by = map[string]*followed{}
	}
	fs.by[subscription] = f
}

// drop forgets a subscription, or without one those of a task.
func (fs *follows) drop(subscription, task string) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	maps.DeleteFunc(fs.by, func(id string, f *followed) bool { return id == subscription || subscription == "" && f.task == task })
}

// heard records a subscription's latest change, and reports whether the notice is new to the program.
func (fs *follows) heard(n TaskChanged) bool {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	f := fs.by[n.Subscription]
	if f == nil || f.task != n.ID || n.Child != "" || n.Progress != nil {
		return true
	}
	isDuplicate := n.Before == "" && n.Status == f.last.Status && n.At.Equal(f.last.At)
	f.last = n
	return !isDuplicate
}

// asked returns the requests that renew all subscriptions in a new session. Each asks for the
// task's state, which may have changed between the sessions.
func (fs *follows) asked() (all []*aetherv1.TaskSubscriptionOperation) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for id, f := range fs.by {
		if f.confirmed.Load() {
			op := f.op(id)
			op.StartTimestampUnixMs = sinceAnyTime
			all = append(all, op)
		}
	}
	return all
}

// refollow renews the subscriptions of the previous session.
func (l *link) refollow(all []*aetherv1.TaskSubscriptionOperation) {
	for _, op := range all {
		for {
			err := l.c.subscription(l.ctx, op)
			e := asError(err)
			if err == nil || e.Code == CodeInvalidArgument { // FollowTask has just asked
				break
			}
			if e.Code == CodeNotFound || e.Code == CodePermissionDenied {
				l.c.follows.drop(op.GetSubscriptionId(), "")
				l.c.notices.put(Refused{Err: e})
				break
			}
			if !delay.Sleep(l.ctx, time.Second) {
				return
			}
		}
	}
}

// UnfollowTask ends a subscription of FollowTask. CodeNotFound: there is no such
// subscription.
func (c *Client) UnfollowTask(ctx context.Context, id, subscription string) error {
	c.follows.drop(subscription, id)
	session := c.Session().ID
	err := c.subscription(ctx, &aetherv1.TaskSubscriptionOperation{
		Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_UNSUBSCRIBE, TaskId: id, SubscriptionId: subscription,
	})
	if CodeOf(err) == CodeNotFound && c.Session().ID != session {
		return nil // it ended with the session
	}
	return err
}

// subscription makes a request about a subscription. A subscription ends with its
// session, so the next session can take the same request.
func (c *Client) subscription(ctx context.Context, op *aetherv1.TaskSubscriptionOperation) error {
	if e := cmp.Or(checkText("the task id", op.GetTaskId(), maxID), checkText("the subscription", op.GetSubscriptionId(), maxID)); e != nil {
		return e
	}
	_, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			op := proto.CloneOf(op)
			op.ClientRequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskSubscriptionOp{TaskSubscriptionOp: op}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskSubscriptionResponse().GetSuccess(), f.GetTaskSubscriptionResponse().GetError())
		},
		idempotent: true, final: true,
	})
	return err
}
