package dispatch_test

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func (r requester) reason(id string) string {
	r.t.Helper()
	response := r.Node.Tasks.Queries.Query(r.t.Context(), &r.Caller, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
	if !response.GetSuccess() {
		r.t.Fatal(response.GetError())
	}
	return response.GetTask().GetQueueReason()
}

func (r requester) wantReason(id, part string) {
	r.t.Helper()
	if reason := r.reason(id); !strings.Contains(reason, part) {
		r.t.Errorf("the reason is %q, want one with %q", reason, part)
	}
}

func TestQueuedCallAlwaysHasAReason(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		ann := d.caller(d.b, "ann")
		first, second := ann.call(to, "first"), ann.call(to, "second")
		ann.wantReason(second, to+" is unknown")
		w := d.server(d.a, echo, &aetherv1.ServeCalls{})
		ann.wantReason(second, "serves no calls")
		w.End(true)

		w = d.server(d.a, echo, oneAtATime())
		ann.wantReason(first, "has not begun")
		running := w.start()
		if reason := ann.reason(first); reason != "" {
			t.Errorf("a running call has the reason %q", reason)
		}
		ann.wantReason(second, to+" is busy")
		if _, page := tasktest.List(t, ann.Session, &aetherv1.TaskFilter{}); page.GetTasks()[0].GetQueueReason() != to+" is busy" {
			t.Errorf("the list has %v", page.GetTasks())
		}
		d.rewrite(second, func(c *store.Task) { c.Replay.Required = true })
		running.complete()
		ann.wantReason(second, "needs a resumable handler")
		w.End(true)
		ann.wantReason(second, to+" is offline")
		d.rewrite(second, func(c *store.Task) { c.DueAt = time.Now().Add(time.Hour) })
		ann.wantReason(second, "next attempt")
	})
}

func TestReasonOfACallIncludesThatOfItsLaunch(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		launcher := &registry{}
		launcher.set(tasktest.EchoEntry)
		d.a.Tasks.Dispatcher().SetLauncher(launcher)
		d.b.Tasks.Dispatcher().SetLauncher(launcher)
		ann := d.caller(d.b, "ann")
		id := ann.call(to, "")
		ann.wantReason(id, "its launch has not begun")
		launch := store.Task{Type: create.TypeStart, Mode: store.TaskStart, Workspace: "w", Implementation: "echo", Target: to, Launch: to}
		if _, _, err := d.a.Tasks.Creation.Create(t.Context(), launch); err != nil {
			t.Fatal(err)
		}
		ann.wantReason(id, to+" is launching")
		time.Sleep(15 * time.Second)
		ann.wantReason(id, to+" is launching: no orchestrator with profile process")
	})
}

func TestReasonNamesABusyConversation(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w, ann, r := d.server(d.a, echo, &aetherv1.ServeCalls{Concurrency: 2}), d.caller(d.b, "ann"), callTo(to, "")
		r.ContextId, r.Call.WhenBusy = "chat", aetherv1.WhenBusy_WHEN_BUSY_QUEUE
		tasktest.CreateTask(t, ann.Session, r)
		w.start()
		ann.wantReason(tasktest.CreateTask(t, ann.Session, r), "its conversation is busy")
	})
}

func TestRetryDoesNotCallAnIdleConversationBusy(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		ann, r := d.caller(d.b, "ann"), callTo(to, "")
		r.ContextId, r.Call.WhenBusy = "chat", aetherv1.WhenBusy_WHEN_BUSY_QUEUE
		id := tasktest.CreateTask(t, ann.Session, r)
		for _, event := range []machine.Event{machine.Cancel, machine.Retry} {
			info, err := d.a.Tasks.Operator.Command(t.Context(), id, machine.Command{Event: event})
			if err != nil || strings.Contains(info.GetQueueReason(), "busy") {
				t.Errorf("the reason is %q, %v", info.GetQueueReason(), err)
			}
		}
	})
}

func TestQueuedTaskHasAReason(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		ann, r := d.caller(d.b, "ann"), callTo(to, "")
		r.Call = nil
		first, second := tasktest.CreateTask(t, ann.Session, r), tasktest.CreateTask(t, ann.Session, r)
		ann.wantReason(second, to+" is offline")

		w := d.a.NewSession(echo)
		w.Worker.Instance, w.Worker.MaxTasks = "process", 1
		if err := w.Begin(""); err != nil {
			t.Fatal(err)
		}
		if w.Next().GetTaskId() != first {
			first, second = second, first
		}
		ann.wantReason(first, "has not begun")
		ann.wantReason(second, "a worker of "+to+" that has room")
		if err := tasktest.Operate(t, w, aetherv1.TaskOperation_OP_TYPE_CLAIM, first); err != nil {
			t.Fatal(err)
		}
		if reason := ann.reason(first); reason != "" {
			t.Errorf("a running task has the reason %q", reason)
		}
		d.rewrite(second, func(c *store.Task) { c.DueAt = time.Now().Add(time.Hour) })
		ann.wantReason(second, "next attempt")
		d.rewrite(first, func(c *store.Task) { c.DisconnectedAt = time.Now() })
		ann.wantReason(first, "its worker is offline")
	})
}

func TestTaskWithoutAQueueHasAReason(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		launch := store.Task{State: store.TaskQueued, Mode: store.TaskTargeted, Workspace: "w", Implementation: "echo", Target: echo, Launch: echo}
		for want, task := range map[string]store.Task{
			"its worker has not begun it yet":             {State: store.TaskAssigned, Mode: store.TaskSelf},
			"implementation echo is no longer registered": launch,
		} {
			if got := d.a.Tasks.Queries.Explain(t.Context(), &task).GetQueueReason(); got != want {
				t.Errorf("the reason is %q, want %q", got, want)
			}
		}
		launcher := &registry{}
		launcher.set(tasktest.EchoEntry)
		d.a.Tasks.Dispatcher().SetLauncher(launcher)
		if got := d.a.Tasks.Dispatcher().Reason(&launch); got != "" {
			t.Errorf("a launch of a registered implementation has the reason %q", got)
		}
	})
}

func TestReasonNamesAPoolThatServesOnlyTools(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		connector := d.a.NewSession(echo)
		connector.Apps, connector.Worker.Instance, connector.Worker.OnlyTools = true, "process", true
		if err := connector.Begin(""); err != nil {
			t.Fatal(err)
		}
		if err := d.a.Tasks.Turns.ServeCalls(&connector.Caller, oneAtATime()); err != nil {
			t.Fatal(err)
		}
		ann := d.caller(d.b, "ann")
		ann.wantReason(ann.call("tb::w::echo", "not for a tool"), "serves only tool calls")
	})
}
