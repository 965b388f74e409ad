package dispatch_test

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// launchWork creates a task for the offline echo, and returns the orchestrator's assignment.
func (l *launches) launchWork() *aetherv1.TaskAssignment {
	l.t.Helper()
	o, boss := l.b.Orchestrator("1"), l.a.Connect("ag::w::boss::1")
	tasktest.CreateTask(l.t, boss, &request{AssignmentMode: targeted, TargetAgentId: echo, Payload: []byte("work")})
	return o.Next()
}

// A task for an offline identity is its own launch. The worker gets it once, with its payload, also
// if a restore of the database lowers its revision.
func TestTaskLaunchesItsWorker(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		launch := l.launchWork()
		worker := l.a.MustLaunch(launch)
		if a := worker.Next(); string(a.GetPayload()) != "work" || len(a.GetLaunchParams()) > 0 {
			t.Errorf("the worker got %v", a)
		}
		l.RevisionsLost.Store(true)
		worker.WantNone(time.Minute)
	})
}

func TestOrchestratorGetsALaunchWhosePayloadCannotBeRead(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		l.PayloadsDown.Store(true)
		launch := l.launchWork()
		worker := l.a.MustLaunch(launch)
		worker.WantNone(5 * time.Second)
		l.PayloadsDown.Store(false)
		if a := worker.Next(); string(a.GetPayload()) != "work" {
			t.Errorf("the worker got %v", a)
		}
	})
}

// The checks at the end of the session find the launch still active, so its failure needs another.
func TestFailedWorkOfALaunchChecksTheBacklog(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		launch := l.launchWork()
		l.a.MustLaunch(launch).End(false)
		l.AwaitLaunch(echo, store.TaskFailed, 1)
		if n := l.registry.checks.Load(); n != 2 {
			t.Errorf("%d checks", n)
		}
	})
}

func TestNewProcessWithTheTokenInheritsAWaitingTask(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		launch := l.launchWork()
		first := l.a.MustLaunch(launch)
		_ = tasktest.Operate(t, first, aetherv1.TaskOperation_OP_TYPE_PAUSE, launch.GetTaskId())
		first.End(true)
		second := l.b.NewSession(echo)
		second.Worker.Instance = "second"
		if err := second.Begin(launch.GetLaunchParams()[dispatch.TokenParam]); err != nil || !second.Next().GetInherited() {
			t.Errorf("the task was not inherited: %v", err)
		}
	})
}

// Until its token is revoked, the session can be assigned the next attempt like any other worker.
func TestCleanCloseCompletesOnlyTheAttemptOfItsToken(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		launch := l.launchWork()
		worker := l.a.MustLaunch(launch)
		synctest.Wait()
		l.registry.set() // no orchestrator gets the next attempt
		for _, in := range []machine.Input{
			machine.Command{Event: machine.NextAttempt},
			machine.AssignWorker{To: machine.Holder{Identity: echo, Session: worker.Session, Gateway: "a"}},
		} {
			if _, err := l.a.Tasks.Writer.Change(t.Context(), launch.GetTaskId(), in); err != nil {
				t.Fatal(err)
			}
		}
		worker.End(true)
		if x := tasktest.Stored(t, l.Cluster, launch.GetTaskId()); x.State != store.TaskQueued || x.Attempt != 2 {
			t.Errorf("the task is %s in attempt %d", x.State, x.Attempt)
		}
	})
}

// A launch runs when its worker connects, and survives a reconnect within the grace window. A clean
// close completes it and invalidates the token.
func TestWorkerReconnectsWithinTheGraceWindow(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		_, a := l.assigned()
		l.a.MustLaunch(a).End(false)
		time.Sleep(29 * time.Second)
		worker := l.b.MustLaunch(a)
		time.Sleep(time.Minute)
		if x := l.AwaitLaunch(echo, store.TaskRunning, 1); !x.DisconnectedAt.IsZero() || x.HolderSession != worker.Session || len(worker.Assignments) > 0 {
			t.Errorf("after the reconnect: %+v", x)
		}
		worker.End(true)
		if x := l.Launches(echo)[0]; x.State != store.TaskCompleted {
			t.Errorf("after a clean close the launch is %s", x.State)
		}
		l.wantInvalidToken(a)
	})
}

func TestWorkerIsRelaunchedAfterTheGraceWindow(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		o, first := l.assigned()
		l.a.MustLaunch(first).End(false)
		o.WantNone(29 * time.Second)
		if second := o.Next(); second.GetTaskId() != first.GetTaskId() || second.GetAttempt() != 2 {
			t.Errorf("the next assignment is %v", second)
		}
		l.wantInvalidToken(first)
	})
}

func TestCancelledLaunchClosesItsWorker(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		_, a := l.assigned()
		worker := l.b.MustLaunch(a)
		l.NoticesLost.Store(true)
		time.Sleep(5 * time.Second)
		if synctest.Wait(); len(worker.Revoked) > 0 {
			t.Fatal("the valid token was revoked")
		}
		if _, err := l.a.Tasks.Operator.Command(t.Context(), a.GetTaskId(), machine.Command{Event: machine.Cancel}); err != nil {
			t.Fatal(err)
		}
		select {
		case <-worker.Revoked:
		case <-time.After(1100 * time.Millisecond):
			t.Error("the session was not closed")
		}
	})
}

func TestCleanCloseDuringAStoreOutageCompletesTheLaunch(t *testing.T) {
	withLaunches(t, func(_ *testing.T, l *launches) {
		_, a := l.assigned()
		worker := l.a.MustLaunch(a)
		l.StoreDown.Store(true)
		worker.End(true)
		time.Sleep(10 * time.Second)
		l.StoreDown.Store(false)
		l.AwaitLaunch(echo, store.TaskCompleted, 1)
	})
}

func TestWorkerWithItsOwnCredentialTakesOverTheLaunch(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		l.queue(echo)
		worker := l.b.Connect(echo)
		if x := l.Launches(echo)[0]; x.State != store.TaskRunning || x.HolderSession != worker.Session {
			t.Errorf("%+v", x)
		}
		worker.End(true)
		l.AwaitLaunch(echo, store.TaskCompleted, 1)
	})
}

// launchWithNeighbour returns the launch of echo for one task, and its worker, which has also claimed a second task.
// instance is empty for a client without the tasks extension.
func (l *launches) launchWithNeighbour(instance string) (launch, neighbour *aetherv1.TaskAssignment, worker *tasktest.Session) {
	l.t.Helper()
	worker = l.a.NewSession(echo)
	worker.Worker.Instance = instance
	if err := worker.Begin(l.launchWork().GetLaunchParams()[dispatch.TokenParam]); err != nil {
		l.t.Fatal(err)
	}
	launch = worker.Next()
	tasktest.CreateTask(l.t, l.b.Connect("ag::w::boss::2"), &request{AssignmentMode: targeted, TargetAgentId: echo})
	neighbour = worker.Next()
	if err := tasktest.Operate(l.t, worker, aetherv1.TaskOperation_OP_TYPE_CLAIM, neighbour.GetTaskId()); err != nil {
		l.t.Fatal(err)
	}
	return launch, neighbour, worker
}

func TestWorkerFinishesItsOtherTasksAfterTheTaskThatLaunchedIt(t *testing.T) {
	for name, end := range map[string]machine.Event{"completed": machine.Complete, "failed": machine.Fail, "cancelled": machine.Cancel} {
		t.Run(name, func(t *testing.T) {
			withLaunches(t, func(t *testing.T, l *launches) {
				launch, neighbour, worker := l.launchWithNeighbour("first")
				if _, err := l.a.Tasks.Writer.Change(t.Context(), launch.GetTaskId(), machine.Command{Event: end}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(2 * time.Second)
				later := tasktest.CreateTask(t, l.b.Connect("ag::w::boss::3"), &request{AssignmentMode: targeted, TargetAgentId: echo})
				if worker.WantNone(time.Minute); len(worker.Revoked) > 0 {
					t.Fatal("the session was closed while it ran another task")
				}
				if err := tasktest.Operate(t, worker, aetherv1.TaskOperation_OP_TYPE_COMPLETE, neighbour.GetTaskId()); err != nil {
					t.Fatal(err)
				}
				if worker.WantNone(2 * time.Second); len(worker.Revoked) == 0 {
					t.Error("the session outlives its work")
				}
				worker.End(false)
				if next := l.AwaitLaunch(echo, store.TaskAssigned, 1); next.ID != later {
					t.Errorf("the next launch is %s, and not the later task", next.ID)
				}
			})
		})
	}
}

func TestBusyWorkerOfALaunchIsClosed(t *testing.T) {
	for name, c := range map[string]struct {
		instance string
		event    machine.Event
	}{
		"the next attempt needs the identity":                     {"first", machine.NextAttempt},
		"a client without the extension hears of no cancellation": {"", machine.Cancel},
	} {
		t.Run(name, func(t *testing.T) {
			withLaunches(t, func(t *testing.T, l *launches) {
				launch, _, worker := l.launchWithNeighbour(c.instance)
				if _, err := l.a.Tasks.Writer.Change(t.Context(), launch.GetTaskId(), machine.Command{Event: c.event}); err != nil {
					t.Fatal(err)
				}
				if time.Sleep(2 * time.Second); len(worker.Revoked) == 0 {
					t.Error("the session stays open")
				}
			})
		})
	}
}
