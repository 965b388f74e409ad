package task

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
)

const agent = "ag::w::worker::1"

// session is a session of the agent.
type session struct {
	access.Caller
	s   *Service
	got chan *aetherv1.TaskAssignment
}

// join begins a session, and waits until it has been given its tasks.
func join(s *Service, id, instance string) *session {
	x := &session{s: s, got: make(chan *aetherv1.TaskAssignment, 16)}
	x.Caller = access.Caller{Identity: agent, Session: id, Principal: acl.Principal{Kind: acl.Agent, Workspace: "w"}}
	x.Worker = &dispatch.Worker{Identity: agent, Session: id, Instance: instance, Principal: x.Principal, Deliver: func(m *aetherv1.DownstreamMessage) bool {
		x.got <- m.GetTaskAssignment()
		return true
	}}
	s.dispatcher.Join(x.Worker)
	s.chores.Wait()
	return x
}

func (x *session) end(clean bool) {
	x.Worker.Leave()
	x.Worker.Release(clean)
	x.s.chores.Wait()
}

func (x *session) do(op *aetherv1.TaskOperation) *aetherv1.TaskOperationResponse {
	defer x.s.chores.Wait()
	return x.s.Turns.Operate(context.Background(), &x.Caller, op)
}

// queueFor stores a task for the agent.
func queueFor(t *testing.T, s *Service, attempts int32, spec store.Spec) string {
	t.Helper()
	created, _, err := s.Creation.Create(context.Background(), store.Task{Workspace: "w", Mode: store.TaskTargeted, Target: agent, MaxAttempts: attempts, Spec: spec})
	if err != nil {
		t.Fatal(err)
	}
	return created.ID
}

// cancelElsewhere cancels a task as another gateway does whose notice is lost.
func cancelElsewhere(t *testing.T, s *Service, task store.Task) {
	t.Helper()
	if err := s.Writer.ChangeUnstored(&task, machine.Command{Event: machine.Cancel}); err != nil {
		t.Fatal(err)
	}
	if _, done, err := storetest.UpdateTask(t.Context(), s.o.Store, task); !done || err != nil {
		t.Fatal(done, err)
	}
}

func wantState(t *testing.T, s *Service, id string, state store.TaskState, attempt int32) store.Task {
	t.Helper()
	got, _, err := s.o.Store.Task(context.Background(), id)
	if err != nil || got.State != state || got.Attempt != attempt {
		t.Fatalf("the task is %s at attempt %d, want %s at attempt %d: %v", got.State, got.Attempt, state, attempt, err)
	}
	return got
}

func TestNewProcessFailsTheAttemptOfACallAndInheritsOtherTasks(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	last, retried, plain := queueCall(t, s, 1), queueCall(t, s, 2), queueFor(t, s, 1, store.Spec{})
	first := join(s, "s1", "process 1")
	first.serve(t, 2)
	for _, id := range []string{last, retried, plain} {
		first.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id})
	}
	first.end(false)

	reconnect := join(s, "s2", "process 1")
	for _, id := range []string{last, retried, plain} {
		wantState(t, s, id, store.TaskRunning, 1)
	}
	if n := len(reconnect.got); n != 0 {
		t.Errorf("a reconnect got %d assignments", n)
	}
	reconnect.end(false)

	next := join(s, "s3", "process 2")
	wantState(t, s, last, store.TaskFailed, 1)
	wantState(t, s, retried, store.TaskQueued, 2)
	wantState(t, s, plain, store.TaskRunning, 1)
	if n := len(next.got); n != 1 {
		t.Fatalf("the new process got %d assignments", n)
	}
	if a := <-next.got; a.GetTaskId() != plain || !a.GetInherited() {
		t.Errorf("the new process got %v", a)
	}
	next.end(false)
	if stock := join(s, "s4", ""); len(stock.got) != 0 {
		t.Error("a client without the extension got an inherited task")
	}
}

func TestInheritedTaskHasAReasonUntilItIsClaimed(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	id := queueFor(t, s, 1, store.Spec{})
	for _, step := range []struct {
		session, process string
		claims, waits    bool
	}{{"s1", "old", true, false}, {"s2", "new", false, true}, {"s3", "old", false, false}, {"s4", "new", true, false}} {
		x := join(s, step.session, step.process)
		if step.claims {
			x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id})
		}
		task, _, err := s.o.Store.Task(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		if info := s.Queries.Explain(t.Context(), &task); strings.Contains(info.String(), "inherited") != step.waits {
			t.Errorf("%+v: %v", step, info)
		}
		x.end(false)
	}
}

func TestOperationIsAppliedOnceAndOnlyToItsAttempt(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	id := queueFor(t, s, 5, store.Spec{Retry: &store.RetryPolicy{Backoff: int32(aetherv1.BackoffStrategy_BACKOFF_STRATEGY_EXPLICIT_SCHEDULE), ScheduleMS: []int64{0}}})
	x := join(s, "s1", "process")
	fail := func(operation string, attempt int32) *aetherv1.TaskOperationResponse {
		return x.do(&aetherv1.TaskOperation{
			Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: id, OperationId: operation, Attempt: attempt, Reason: strings.Repeat("\x00", 1<<20),
		})
	}
	for _, attempt := range []int32{1, 1, 0} {
		if r := fail("a", attempt); !r.GetSuccess() {
			t.Fatal(r.GetError())
		}
		wantState(t, s, id, store.TaskAssigned, 2)
	}
	if r := fail("b", 1); !strings.HasPrefix(r.GetError(), "ERR_INVALID_ARGUMENT") {
		t.Errorf("an operation for the ended attempt: %q", r.GetError())
	}
	wantState(t, s, id, store.TaskAssigned, 2)
	fail("c", 2)
	wantState(t, s, id, store.TaskAssigned, 3)
}

func TestRetriedClaimSucceedsOnlyIfTheCallerHoldsTheTask(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		meanwhile string
		events    []machine.Event
		other     bool
		want      store.TaskState // empty: the retry fails
	}{
		{meanwhile: "nothing", want: store.TaskRunning},
		{meanwhile: "paused", events: []machine.Event{machine.Pause}, want: store.TaskWaitingInput},
		{meanwhile: "cancelled", events: []machine.Event{machine.Cancel}},
		{meanwhile: "queued again", events: []machine.Event{machine.NextAttempt}, want: store.TaskRunning},
		{meanwhile: "run by another worker", events: []machine.Event{machine.NextAttempt, machine.Assign, machine.Run}, other: true},
	} {
		t.Run(c.meanwhile, func(t *testing.T) {
			t.Parallel()
			s, _ := newService(t)
			id := queueFor(t, s, 3, store.Spec{})
			x := join(s, "s1", "process")
			claim := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id, OperationId: "a"}
			if r := x.do(claim); !r.GetSuccess() {
				t.Fatal(r.GetError())
			}
			task := wantState(t, s, id, store.TaskRunning, 1)
			for _, e := range c.events {
				if err := s.Writer.ChangeUnstored(&task, machine.Command{Event: e}); err != nil {
					t.Fatal(err)
				}
			}
			if c.other {
				task.AssignedTo = "ag::w::i::other"
			}
			if _, done, err := storetest.UpdateTask(t.Context(), s.o.Store, task); !done || err != nil {
				t.Fatal(done, err)
			}
			r := x.do(claim)
			if r.GetSuccess() != (c.want != "") {
				t.Fatalf("success is %v: %s", r.GetSuccess(), r.GetMessage())
			}
			if got, _, err := s.o.Store.Task(t.Context(), id); err != nil || r.GetSuccess() && got.State != c.want {
				t.Errorf("the task is %s, want %s (%v)", got.State, c.want, err)
			}
		})
	}
}

func TestUnstartedTaskWaitsOnlyForAnExpectedReconnect(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s, _ := newService(t)
		id := queueFor(t, s, 1, store.Spec{})
		join(s, "s1", "").end(false)
		wantState(t, s, id, store.TaskQueued, 1)
		join(s, "s2", "process").end(true)
		wantState(t, s, id, store.TaskQueued, 1)
		join(s, "s3", "process").end(false)
		held := wantState(t, s, id, store.TaskAssigned, 1)
		if held.DueAt.Sub(held.DisconnectedAt) != machine.ReconnectHold {
			t.Errorf("held from %v until %v", held.DisconnectedAt, held.DueAt)
		}
		time.Sleep(machine.ReconnectHold)
		runJobs(t, s, deadlinesJob)
		wantState(t, s, id, store.TaskQueued, 1)
	})
}

// A task without an idempotency key must not be mistaken for its identity's active launch.
func TestTasksWithoutAKeyAreDistinctDuringALaunch(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	s.dispatcher.SetLauncher(idleLauncher{s.dispatcher.Launcher()})
	c := &access.Caller{Identity: "ag::w::boss::1", Principal: acl.Principal{Kind: acl.Agent, Workspace: "w"}}
	ids := map[string]bool{}
	for range 3 {
		response, err := s.Creation.CreateFor(context.Background(), c, &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent,
		})
		if err != nil {
			t.Fatal(err)
		}
		ids[response.GetTaskId()] = true
	}
	if len(ids) != 3 {
		t.Errorf("3 requests created %d tasks", len(ids))
	}
}

// idleLauncher accepts every launch and has no orchestrator.
type idleLauncher struct{ dispatch.Launcher }

func (idleLauncher) Implementation(_, _ string) *store.Implementation { return &store.Implementation{} }

func TestFindStrandedReportsATaskWithoutHolderOrDeadline(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	running, paused := queueFor(t, s, 1, store.Spec{}), queueFor(t, s, 1, store.Spec{})
	x := join(s, "s1", "process")
	x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: running})
	x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_PAUSE, TaskId: paused})
	want := func(live bool, n int) {
		t.Helper()
		found, err := machinetest.FindStranded(context.Background(), s.o.Store, func(store.Task) bool { return live })
		if err != nil || len(found) != n {
			t.Errorf("found %v, %v; want %d", found, err, n)
		}
	}
	want(true, 0)
	want(false, 2)
	x.end(false)
	want(false, 0)
}
