package dispatch_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const echo = "ag::w::echo::1"

// registry is a launcher that knows implementations, and creates no launch itself.
type registry struct {
	dispatch.Launcher
	entries atomic.Pointer[[]store.Implementation]
	checks  atomic.Int32 // of the backlog of echo
}

func (*registry) Request(_, _ string, _ bool) {}

func (*registry) Suspected(context.Context, *store.Task) (bool, error) { return false, nil }

func (r *registry) set(entries ...store.Implementation)         { r.entries.Store(&entries) }
func (r *registry) Implementations() []store.Implementation     { return *r.entries.Load() }
func (r *registry) LaunchFor(context.Context, store.Task) error { return nil }

func (*registry) Supervised(string) (string, bool) { return "", false }

func (*registry) Crowded(string) string { return "" }

func (r *registry) CheckBacklog(identity string) {
	if identity == echo {
		r.checks.Add(1)
	}
}

func (r *registry) Implementation(_, name string) *store.Implementation {
	for _, i := range r.Implementations() {
		if i.Name == name {
			return &i
		}
	}
	return nil
}

// launches is two gateways that can launch the implementation echo. Their timeouts are the defaults.
type launches struct {
	*tasktest.Cluster
	t        *testing.T
	a, b     *tasktest.Node
	registry registry
}

func withLaunches(t *testing.T, test func(*testing.T, *launches)) {
	tasktest.Virtual(t, func(t *testing.T) {
		l := &launches{Cluster: tasktest.NewCluster(t), t: t}
		l.registry.set(tasktest.EchoEntry)
		l.a, l.b = l.Start("a", 0), l.Start("b", 0)
		l.a.Tasks.Dispatcher().SetLauncher(&l.registry)
		l.b.Tasks.Dispatcher().SetLauncher(&l.registry)
		time.Sleep(time.Second)
		test(t, l)
	})
}

// queue creates a launch with three attempts on gateway a.
func (l *launches) queue(identity string) string {
	l.t.Helper()
	created, _, err := l.a.Tasks.Creation.Create(context.Background(), store.Task{
		Type: create.TypeStart, Mode: store.TaskStart, Workspace: "w", Implementation: strings.Split(identity, "::")[2], Creator: "us::u::1",
		Target: identity, Launch: identity, MaxAttempts: 3,
	})
	if err != nil {
		l.t.Fatal(err)
	}
	return created.ID
}

// assigned returns an orchestrator on gateway a that has been assigned a launch of echo.
func (l *launches) assigned() (*tasktest.Session, *aetherv1.TaskAssignment) {
	l.t.Helper()
	o := l.a.Orchestrator("1")
	l.queue(echo)
	return o, o.Next()
}

func (l *launches) wantInvalidToken(a *aetherv1.TaskAssignment) {
	l.t.Helper()
	if _, err := l.b.Launch(a); !errors.Is(err, machine.ErrToken) {
		l.t.Errorf("a worker with the token of an ended attempt: %v", err)
	}
}

// wantTakeover checks that another orchestrator gets the launch long before the start deadline, and
// that its worker runs it.
func (l *launches) wantTakeover(attempt int32) {
	l.t.Helper()
	began := time.Now()
	l.b.MustLaunch(l.b.Orchestrator("2").Next())
	l.AwaitLaunch(echo, store.TaskRunning, attempt)
	if n, took := len(l.Launches(echo)), time.Since(began); n != 1 || took > 1100*time.Millisecond {
		l.t.Errorf("%d launches, after %v", n, took)
	}
}

// Whenever an orchestrator dies, the identity gets one launch and one worker, and only an attempt
// that reached the orchestrator counts.
func TestOrchestratorKilledAtEachStep(t *testing.T) {
	t.Parallel()
	for name, step := range map[string]func(*testing.T, *launches){
		"before the assignment": func(_ *testing.T, l *launches) {
			l.a.Orchestrator("1").End(false)
			l.queue(echo)
			l.wantTakeover(1)
		},
		"after the assignment is stored, before it is delivered": func(_ *testing.T, l *launches) {
			first := l.a.NewSession("orc::test::1")
			first.Worker.Profiles = []string{"process"}
			first.Worker.Deliver = func(*aetherv1.DownstreamMessage) bool {
				first.End(false)
				return false
			}
			_ = first.Begin("")
			l.queue(echo)
			synctest.Wait()
			l.wantTakeover(1)
		},
		"before its worker connects": func(_ *testing.T, l *launches) {
			first, got := l.assigned()
			first.End(false)
			l.AwaitLaunch(echo, store.TaskQueued, 2)
			l.wantInvalidToken(got)
			l.wantTakeover(2)
		},
		"while another one waits": func(_ *testing.T, l *launches) {
			first, _ := l.assigned()
			first.End(false)
			l.wantTakeover(2)
		},
		"after its worker has connected": func(_ *testing.T, l *launches) {
			first, got := l.assigned()
			l.b.MustLaunch(got)
			first.End(false)
			l.b.Orchestrator("2").WantNone(10 * time.Second)
			l.AwaitLaunch(echo, store.TaskRunning, 1)
		},
		"by a clean close": func(_ *testing.T, l *launches) {
			first, _ := l.assigned()
			first.End(true)
			l.wantTakeover(2)
		},
		"with its gateway": func(t *testing.T, l *launches) {
			first, _ := l.assigned()
			l.a.Kill()
			first.End(false)
			if x := l.AwaitLaunch(echo, store.TaskQueued, 2); !strings.Contains(x.Reason, "gateway is down") {
				t.Errorf("the reason is %q", x.Reason)
			}
			l.wantTakeover(2)
		},
		"just after a reconnect": func(t *testing.T, l *launches) {
			first, _ := l.assigned()
			first.End(false)
			l.StoreDown.Store(true) // its new session cannot adopt the launch
			back := l.b.Orchestrator("1")
			time.Sleep(2 * time.Second)
			back.End(true)
			l.StoreDown.Store(false)
			if x := l.AwaitLaunch(echo, store.TaskQueued, 2); x.Reason != "the orchestrator disconnected" {
				t.Errorf("the reason is %q", x.Reason)
			}
		},
	} {
		t.Run(name, func(t *testing.T) { withLaunches(t, step) })
	}
}

// An orchestrator that resumes keeps its launch and the start deadline. When it closes, another one
// gets the launch at once, as a new attempt with a new token.
func TestLaunchMovesToAnotherOrchestrator(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		first, one := l.assigned()
		due := l.Launches(echo)[0].DueAt
		l.b.Connect("orc::test::other", "other")
		first.End(false)
		back := l.b.Orchestrator("1")
		second := l.a.Connect("orc::test::2", dispatch.AnyProfile)
		second.WantNone(10 * time.Second)
		if x := l.AwaitLaunch(echo, store.TaskAssigned, 1); x.HolderSession != back.Session || !x.DueAt.Equal(due) || len(back.Assignments) > 0 {
			t.Errorf("after the resume: %+v", x)
		}
		back.End(true)
		two := second.Next()
		l.wantInvalidToken(one)
		worker := l.b.MustLaunch(two)
		if x := l.AwaitLaunch(echo, store.TaskRunning, 2); x.ID != one.GetTaskId() || worker.Context["lp.model"] != "m" || worker.Context["user"] != "u" {
			t.Errorf("%+v with the context %v", x, worker.Context)
		}
	})
}

func TestDeclinedLaunchGoesToAnotherOrchestrator(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		first, a := l.assigned()
		second := l.a.Orchestrator("2")
		if err := tasktest.Operate(t, first, aetherv1.TaskOperation_OP_TYPE_REJECT, a.GetTaskId()); err != nil {
			t.Fatal(err)
		}
		if next := second.Next(); next.GetAttempt() != 2 {
			t.Errorf("the second orchestrator got attempt %d", next.GetAttempt())
		}
	})
}

// Each attempt lasts until the start deadline, and the next one prefers another orchestrator. After
// the last one, the calls that are queued for the identity fail too.
func TestIdleOrchestratorsExhaustTheAttempts(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		first, one := l.assigned()
		second, began := l.a.Orchestrator("2"), time.Now()
		waiting, _, err := l.a.Tasks.Creation.Create(t.Context(), store.Task{Workspace: "w", Mode: store.TaskTargeted, Target: echo, Implementation: "echo", Owner: "us::u::"})
		if err != nil {
			t.Fatal(err)
		}
		two := second.Next()
		if took := time.Since(began); took < time.Minute || took > 64*time.Second || one.GetLaunchParams()[dispatch.TokenParam] == two.GetLaunchParams()[dispatch.TokenParam] {
			t.Errorf("the second attempt began after %v, or has the first token", took)
		}
		first.Next()
		if failed := l.AwaitLaunch(echo, store.TaskFailed, 3); failed.TokenHash != "" || failed.Reason != "the worker did not connect in time" {
			t.Errorf("%+v", failed)
		}
		if got, _, _ := l.Store.Task(t.Context(), waiting.ID); got.State != store.TaskFailed {
			t.Errorf("the queued task is %s", got.State)
		}
	})
}

// The slot of a launch becomes free when its worker connects to any gateway, also if the notice of
// that is lost.
func TestOrchestratorGetsMoreLaunchesThanItHoldsAtOnce(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		o := l.a.Orchestrator("1")
		for i := range 258 {
			l.queue(fmt.Sprint("ag::w::echo::", i))
		}
		synctest.Wait()
		if n := len(o.Assignments); n != 256 {
			t.Fatalf("the orchestrator holds %d launches", n)
		}
		l.b.MustLaunch(o.Next())
		synctest.Wait()
		if n := len(o.Assignments); n != 256 {
			t.Fatalf("after a worker has connected, the orchestrator holds %d launches", n)
		}
		l.NoticesLost.Store(true)
		l.b.MustLaunch(o.Next())
		time.Sleep(4 * time.Second)
		if n := len(o.Assignments); n != 256 {
			t.Errorf("after a lost notice, the orchestrator holds %d launches", n)
		}
	})
}

func TestLaunchesWithoutAnOrchestratorDoNotBlockOthers(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		l.registry.set(tasktest.EchoEntry, store.Implementation{Name: "rare", Profile: "gpu"})
		for i := range 256 {
			l.queue(fmt.Sprint("ag::w::rare::", i))
		}
		if _, a := l.assigned(); a.GetAssignedTo() != echo {
			t.Errorf("the orchestrator got %v", a)
		}
	})
}

// A session that cannot take frames must not cause a loop of assignments and requeues.
func TestFailedDeliveryPausesTheWorker(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		var tries atomic.Int32
		full := l.a.NewSession("orc::test::1")
		full.Worker.Profiles = []string{"process"}
		full.Worker.Deliver = func(*aetherv1.DownstreamMessage) bool { return tries.Add(1) > 20 }
		_ = full.Begin("")
		l.queue(echo)
		time.Sleep(5 * time.Second)
		if n := tries.Load(); n < 2 || n > 6 {
			t.Errorf("%d deliveries in 5 s", n)
		}
	})
}

// An unclaimed launch gets its reason once. It uses up no attempt, and goes to the first matching
// orchestrator.
func TestUnclaimedLaunchGetsAReason(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		l.a.Connect("orc::test::other", "other")
		l.queue(echo)
		after := func(d time.Duration, want string) store.Task {
			t.Helper()
			time.Sleep(d)
			x := l.AwaitLaunch(echo, store.TaskQueued, 1)
			if !strings.Contains(x.Reason, want) || want == "" && x.Reason != "" {
				t.Errorf("the reason is %q, want %q", x.Reason, want)
			}
			return x
		}
		after(4*time.Second, "")
		if first, again := after(6*time.Second, "profile process"), after(10*time.Second, "profile process"); again.Rev != first.Rev {
			t.Error("the same reason was written again")
		}
		l.registry.set(store.Implementation{Name: "other"})
		after(5*time.Second, "no longer registered")
		l.registry.set(tasktest.EchoEntry)
		l.a.Orchestrator("1").Next()
		if x := l.AwaitLaunch(echo, store.TaskAssigned, 1); x.Reason != "" {
			t.Errorf("the assigned launch still has the reason %q", x.Reason)
		}
	})
}
