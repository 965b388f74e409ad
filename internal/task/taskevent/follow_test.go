package taskevent

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type followOp = aetherv1.TaskSubscriptionOperation

// follow follows a task in the session "reader", and lists its events.
func (c *cluster) follow(s *Service, op *followOp, id string, descendants ...store.Task) *list {
	c.t.Helper()
	l := &list{}
	_, err := s.Follow("reader", op, append([]store.Task{c.task(id)}, descendants...), Sight{}, func(e *aetherv1.TaskEvent) {
		line := e.GetProgress().GetMessage()
		if x := e.GetStatusChanged(); x != nil {
			line = statusName(x.GetFromStatus()) + ">" + statusName(x.GetToStatus()) + " " + x.GetReason()
		} else if x := e.GetChildLifecycle(); x != nil {
			line = x.GetChildTaskId() + " " + x.GetLifecycle() + " " + statusName(x.GetChildStatus())
		}
		l.add(strings.TrimSpace(e.GetTaskId() + " " + line))
	})
	wantCode(c.t, err, "")
	return l
}

// An assignment stores no event, and the base protocol still reports it.
func TestFollowersOnBothGatewaysGetEachTransition(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.create(store.Task{ID: "b"})
		here, there := c.follow(c.here, &followOp{}, "b"), c.follow(c.there, &followOp{}, "b")
		c.move("b", store.TaskAssigned, "")
		c.move("b", store.TaskRunning, "")
		c.move("b", store.TaskRunning, "no transition")
		c.move("b", store.TaskFailed, "broken")
		want := []string{"b QUEUED>QUEUED", "b QUEUED>RUNNING", "b RUNNING>FAILED broken"}
		here.want(t, want...)
		there.want(t, want...)
		c.remote.want(t, "a running", "b queued", "b assigned", "b running", "b failed")
	})
}

func TestFollowersSeeChildren(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.create(store.Task{ID: "old", ParentID: "a"})
		flat, deep := c.follow(c.there, &followOp{}, "a"), c.follow(c.there, &followOp{Recursive: true}, "a", c.task("old"))
		c.move("old", store.TaskAssigned, "")
		c.create(store.Task{ID: "new", ParentID: "a"})
		c.create(store.Task{ID: "grandchild", ParentID: "new"})
		c.move("grandchild", store.TaskCancelled, "")
		flat.want(t, "a old assigned QUEUED", "a new created QUEUED")
		deep.want(t, "old QUEUED>QUEUED", "new UNSPECIFIED>QUEUED", "grandchild UNSPECIFIED>QUEUED", "grandchild QUEUED>CANCELLED")
	})
}

func TestFollowerGetsAChangeSinceItsStartTime(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.create(store.Task{ID: "b", ParentID: "a", Reason: "busy"})
		now := time.Now().UnixMilli()
		c.follow(c.here, &followOp{StartTimestampUnixMs: now + 1}, "b").want(t)
		var got *aetherv1.TaskEvent
		id, err := c.here.Follow("reader", &followOp{StartTimestampUnixMs: now}, []store.Task{c.task("b")}, Sight{}, func(e *aetherv1.TaskEvent) { got = e })
		want := &aetherv1.TaskEvent{
			TaskId: "b", EmittedAtUnixMs: now, Workspace: "w", ParentTaskId: "a", SubscriptionId: id,
			Event: &aetherv1.TaskEvent_StatusChanged{StatusChanged: &aetherv1.TaskStatusChangedEvent{ToStatus: aetherv1.TaskStatus_TASK_STATUS_QUEUED, Reason: "busy"}},
		}
		if err != nil || id == "" || !proto.Equal(got, want) {
			t.Errorf("got %v, want %v: %v", got, want, err)
		}
	})
}

func TestLostAndLateNoticesLeaveAFollowerNoGap(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		f := c.follow(c.there, &followOp{}, "a")
		c.loseNotices.Store(true)
		running := c.task("a")
		c.move("a", store.TaskWaitingInput, "")
		late := c.task("a")
		c.loseNotices.Store(false)
		c.move("a", store.TaskCancelled, "")
		c.here.Publish(&running, &store.TaskWrite{Task: late})
		f.want(t, "a RUNNING>CANCELLED")
	})
}

func TestFollowerGetsNoProgressAfterTheEnd(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		f := c.follow(c.here, &followOp{}, "a")
		c.here.Progress("a", "w", &aetherv1.TaskProgressEvent{AtMs: 1, Message: "half"})
		c.move("a", store.TaskCompleted, "")
		c.here.Progress("a", "w", &aetherv1.TaskProgressEvent{AtMs: 2, Message: "late"})
		f.want(t, "a half", "a RUNNING>COMPLETED")
	})
}

func TestFollowersAreBoundedAndCanEnd(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		tasks, events := []store.Task{c.task("a")}, &list{}
		try := func(session, id string, code wireerr.Code) {
			t.Helper()
			_, err := c.here.Follow(session, &followOp{SubscriptionId: id}, tasks, Sight{}, func(*aetherv1.TaskEvent) { events.add(session) })
			wantCode(t, err, code)
		}
		for i := range maxFollowers {
			try("reader", fmt.Sprint(i), "")
		}
		try("reader", "0", wireerr.InvalidArgument)
		try("reader", "more", wireerr.RateLimited)
		try("other", "0", "")
		wantCode(t, c.here.Unfollow("reader", &followOp{SubscriptionId: "0"}), "")
		wantCode(t, c.here.Unfollow("reader", &followOp{SubscriptionId: "0", TaskId: "a"}), wireerr.NotFound)
		wantCode(t, c.here.Unfollow("reader", &followOp{TaskId: "a"}), "")
		c.move("a", store.TaskCompleted, "")
		events.want(t, "other")
	})
}
