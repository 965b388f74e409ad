package client

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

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
	// Progress is the worker's latest report, at most one per second; nil for a state
	// change. A subscription begins with the stored report, also after a reconnect.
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
	l.c.follows.heard(n)
	l.c.notices.put(n)
}

// FollowTask subscribes to [TaskChanged] notices for a task that this client created
// or works on and, with descendants, for all its descendants. The subscription
// survives reconnects until [Client.UnfollowTask]. After a reconnect the client gets
// the task's latest change, possibly again, with Before empty. If the task can no
// longer be followed, it gets [Refused]. CodeNotFound: the task does not exist or
// belongs to another principal.
func (c *Client) FollowTask(ctx context.Context, id string, descendants bool) (subscription string, err error) {
	f := &followed{task: id, descendants: descendants}
	subscription = uuid.NewString()
	op := f.op(subscription)
	for again := false; ; again = true {
		session := c.Session().ID
		err := c.subscription(ctx, op)
		if err != nil && (!again || CodeOf(err) != CodeInvalidArgument) { // it was already resubscribed
			c.follows.drop(subscription, "")
			return "", err
		}
		c.follows.put(subscription, f)
		if c.Session().ID == session { // else the next one has begun without it
			return subscription, nil
		}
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
	last        time.Time // the time of the last reported change; zero if there was none
}

// op returns the subscribe request, which asks for the changes after the last reported one.
func (f *followed) op(subscription string) *aetherv1.TaskSubscriptionOperation {
	op := &aetherv1.TaskSubscriptionOperation{
		Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: f.task, Recursive: f.descendants, SubscriptionId: subscription,
	}
	if !f.last.IsZero() {
		op.StartTimestampUnixMs = f.last.UnixMilli() + 1
	}
	return op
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

// heard records the time of a subscription's latest change.
func (fs *follows) heard(n TaskChanged) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if f := fs.by[n.Subscription]; f != nil && f.task == n.ID && n.Child == "" && n.Progress == nil && n.At.After(f.last) {
		f.last = n.At
	}
}

// asked returns the requests that renew all subscriptions in a new session. A subscription without
// a reported change asks for the state, which may have changed between the sessions.
func (fs *follows) asked() (all []*aetherv1.TaskSubscriptionOperation) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	for id, f := range fs.by {
		op := f.op(id)
		op.StartTimestampUnixMs = max(op.StartTimestampUnixMs, 1)
		all = append(all, op)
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
		idempotent: always, final: true,
	})
	return err
}
