//go:build integration

package jobs

import (
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func createTask(t *testing.T, creator *peer, spec client.TaskSpec) string {
	t.Helper()
	id, err := creator.CreateTask(bounded(t), spec)
	must(t, err)
	return id
}

func taskOf(t *testing.T, p *peer, id string) *client.TaskInfo {
	t.Helper()
	info, err := p.Task(bounded(t), id)
	must(t, err)
	return info
}

// awaitAssigned waits until a worker has been assigned an attempt of a task.
func awaitAssigned(t *testing.T, worker *peer, id string, attempt int) {
	t.Helper()
	waits.Await(t, "the assignment", func() bool {
		return slices.ContainsFunc(noticesOf[client.TaskAssigned](worker), func(a client.TaskAssigned) bool { return a.ID == id && a.Attempt == attempt })
	})
}

// startTask creates a task and has the worker claim it.
func startTask(t *testing.T, creator, worker *peer, spec client.TaskSpec) string {
	t.Helper()
	id := createTask(t, creator, spec)
	awaitAssigned(t, worker, id, 1)
	_, err := worker.ClaimTask(bounded(t), id)
	must(t, err)
	return id
}

// taskNotices returns the notices that a task has a status.
func taskNotices(p *peer, id string, status client.TaskStatus) []client.Progressed {
	return slices.DeleteFunc(noticesOf[client.Progressed](p), func(n client.Progressed) bool {
		return n.Progress.Kind != client.TaskProgress || n.Progress.TaskID != id || n.Progress.State != string(status)
	})
}

func awaitTaskNotice(t *testing.T, p *peer, id string, status client.TaskStatus) client.Progress {
	t.Helper()
	waits.Await(t, "the notice that the task is "+string(status), func() bool { return len(taskNotices(p, id, status)) > 0 })
	return taskNotices(p, id, status)[0].Progress
}

func wantTask(t *testing.T, p *peer, id string, status client.TaskStatus, attempt int) {
	t.Helper()
	if info := taskOf(t, p, id); info.Status != status || info.Attempt != attempt {
		t.Fatalf("the task is %s at attempt %d (%q), want %s at attempt %d", info.Status, info.Attempt, info.Reason, status, attempt)
	}
}

func completeTask(t *testing.T, worker *peer, id string) {
	t.Helper()
	_, err := worker.CompleteTask(bounded(t), id)
	must(t, err)
}

// goOffline cuts a client off and waits until it has noticed.
func goOffline(t *testing.T, p *peer) {
	t.Helper()
	before := len(noticesOf[client.Disconnected](p))
	p.offline()
	waits.Await(t, "the client to notice the break", func() bool { return len(noticesOf[client.Disconnected](p)) > before })
}

func TestPoolWorkerKeepsItsAddressAndTaskAcrossRestarts(t *testing.T) {
	onOwn(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker()})
		address := worker.Address()
		for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
			id := startTask(t, boss, worker, client.TaskSpec{Pool: "worker"})
			d.stop(signal)
			if d.kind == cluster && signal == syscall.SIGKILL { // Redis forgets every session
				d.redis.Kill()
				d.redis.Start()
			}
			d.start()
			completeTask(t, worker, id)
			awaitTaskNotice(t, boss, id, client.TaskCompleted)
			wantTask(t, boss, id, client.TaskCompleted, 1)
			if worker.Address() != address {
				t.Fatalf("after %v the worker is %s, was %s", signal, worker.Address(), address)
			}
		}
		if n := len(noticesOf[client.TaskAssigned](worker)) + len(noticesOf[client.TaskInherited](worker)); n != 2 {
			t.Errorf("the worker got %d assignments for 2 tasks", n)
		}
	})
}

func TestTaskEndsDuringANetworkBreak(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker()})
		id := startTask(t, boss, worker, client.TaskSpec{Pool: "worker"})
		goOffline(t, worker)
		defer time.AfterFunc(2*time.Second, worker.online).Stop()
		completeTask(t, worker, id)
		wantTask(t, boss, id, client.TaskCompleted, 1)
	})
}

// loseAnswers keeps the gateway's frames from a client until its connection is
// reset by the returned function.
func loseAnswers(p *peer) (reset func()) {
	for _, proxy := range p.proxies {
		proxy.DelayDown(time.Hour)
	}
	return func() {
		p.offline()
		for _, proxy := range p.proxies {
			proxy.DelayDown(0)
		}
		p.online()
	}
}

func TestRetriedFailTaskDoesNotEndTheNextAttempt(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.agent("worker")})
		id := startTask(t, boss, worker, client.TaskSpec{For: worker.Address(), Attempts: 3, Pause: time.Millisecond})
		reset, failed, ctx := loseAnswers(worker), make(chan error, 1), bounded(t)
		go func() {
			_, err := worker.FailTask(ctx, id, "the model is down")
			failed <- err
		}()
		waits.Await(t, "the second attempt", func() bool { info := taskOf(t, boss, id); return info.Attempt == 2 && info.Worker != "" })
		reset()
		must(t, await(t, "FailTask", failed))
		awaitAssigned(t, worker, id, 2)
		completeTask(t, worker, id)
		wantTask(t, boss, id, client.TaskCompleted, 2)
	})
}

func TestRetriedCreateTaskCreatesOneTask(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker()})
		reset, created, ctx := loseAnswers(boss), make(chan error, 1), bounded(t)
		go func() {
			_, err := boss.CreateTask(ctx, client.TaskSpec{Pool: "worker"})
			created <- err
		}()
		waits.Await(t, "the assignment", func() bool { return len(noticesOf[client.TaskAssigned](worker)) > 0 })
		id := noticesOf[client.TaskAssigned](worker)[0].ID
		completeTask(t, worker, id)
		reset()
		must(t, await(t, "CreateTask", created))
		awaitTaskNotice(t, boss, id, client.TaskCompleted)
		all, _, err := boss.Tasks(bounded(t), client.TaskFilter{})
		if must(t, err); len(all) != 1 {
			t.Errorf("%d tasks were created", len(all))
		}
	})
}

func TestReconnectReportsMissedCancellationsAndOutcomes(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker()})
		spec := client.TaskSpec{Pool: "worker"}
		cancelled, paused, failed := startTask(t, boss, worker, spec), startTask(t, boss, worker, spec), startTask(t, boss, worker, spec)

		goOffline(t, worker)
		_, err := boss.CancelTask(bounded(t), cancelled, "not needed")
		must(t, err)
		_, err = boss.PauseTask(bounded(t), paused, "later")
		must(t, err)
		awaitTaskNotice(t, boss, cancelled, client.TaskCancelled)
		worker.online()
		if p := awaitTaskNotice(t, worker, cancelled, client.TaskCancelled); p.Summary != "not needed" {
			t.Errorf("the worker got %+v", p)
		}
		awaitTaskNotice(t, worker, paused, "waiting_input")

		goOffline(t, boss)
		_, err = worker.FailTask(bounded(t), failed, "broken")
		must(t, err)
		awaitAssigned(t, worker, createTask(t, worker, spec), 1) // the notice has had time to pass
		boss.online()
		if p := awaitTaskNotice(t, boss, failed, client.TaskFailed); p.Summary != "broken" {
			t.Errorf("the creator got %+v", p)
		}
		if n := len(taskNotices(boss, cancelled, client.TaskCancelled)); n != 1 {
			t.Errorf("the creator got %d notices of an outcome that it had not missed", n)
		}
	})
}

func TestWorkerGetsNoMoreThanMaxTasks(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker(), MaxTasks: 2})
		assigned := func(p *peer) int { return len(noticesOf[client.TaskAssigned](p)) }
		pooled, targeted := client.TaskSpec{Pool: "worker"}, client.TaskSpec{For: worker.Address()}
		first, second := startTask(t, boss, worker, pooled), startTask(t, boss, worker, targeted)
		queued := []string{createTask(t, boss, pooled), createTask(t, boss, pooled), createTask(t, boss, pooled)}
		own := createTask(t, boss, targeted)
		worker.resetAndResume(t)

		other := d.connect(client.Options{Identity: d.worker(), MaxTasks: 1})
		for i, id := range queued {
			awaitAssigned(t, other, id, 1)
			if n := assigned(other); n != i+1 {
				t.Fatalf("a worker with room for 1 task has got %d after it ended %d", n, i)
			}
			completeTask(t, other, id)
		}
		if n := assigned(worker); n != 2 {
			t.Fatalf("a worker with room for 2 tasks got %d", n)
		}
		// In a cluster, another gateway than the worker's stores the cancellation.
		_, err := boss.CancelTask(bounded(t), first, "")
		must(t, err)
		awaitAssigned(t, worker, own, 1)
		wantTask(t, boss, second, client.TaskRunning, 1)
	})
}

func TestNewProcessGetsANoticeOfEachInheritedTask(t *testing.T) {
	onDev(t, func(t *testing.T, d *deployment) {
		boss, old := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.agent("worker")})
		id := startTask(t, boss, old, client.TaskSpec{For: old.Address(), Payload: []byte("job")})
		old.crash()
		next := d.connect(client.Options{Identity: d.agent("worker"), WaitForIdentity: timeout})
		waits.Await(t, "the inherited task", func() bool { return len(noticesOf[client.TaskInherited](next)) > 0 })
		next.resetAndResume(t)
		_, err := next.ClaimTask(bounded(t), id)
		must(t, err)
		completeTask(t, next, id)
		wantTask(t, boss, id, client.TaskCompleted, 1)
		got := noticesOf[client.TaskInherited](next)
		if len(got) != 1 || got[0].Task.ID != id || string(got[0].Task.Payload) != "job" || got[0].Status != client.TaskRunning {
			t.Errorf("the new process got %+v", got)
		}
	})
}

func TestDiagnosticTextIsRepairedAndTruncated(t *testing.T) {
	onShared(t, func(t *testing.T, d *deployment) {
		boss, worker := d.connect(client.Options{Identity: d.agent("boss")}), d.connect(client.Options{Identity: d.worker()})
		trace, huge := strings.Repeat("frame 1\n", 1024), "\xff\x00"+strings.Repeat("é", 3<<20)
		cleaned := func(s string) bool {
			return strings.HasPrefix(s, "\uFFFD\uFFFDé") && strings.HasSuffix(s, "é [truncated]") && len(s) <= 16<<10
		}
		id := startTask(t, boss, worker, client.TaskSpec{Pool: "worker"})
		_, err := worker.FailTask(bounded(t), id, trace)
		must(t, err)
		if info := taskOf(t, boss, id); info.Status != client.TaskFailed || info.Reason != trace {
			t.Errorf("the task is %s with a reason of %d bytes", info.Status, len(info.Reason))
		}

		id = startTask(t, boss, worker, client.TaskSpec{Pool: "worker"})
		must(t, worker.Report(bounded(t), client.Progress{TaskID: id, State: "busy", Summary: huge, Step: client.Step{Detail: huge}}))
		waits.Await(t, "the progress", func() bool {
			return slices.ContainsFunc(noticesOf[client.Progressed](boss), func(n client.Progressed) bool {
				return cleaned(n.Progress.Summary) && cleaned(n.Progress.Step.Detail)
			})
		})
		_, err = worker.FailTask(bounded(t), id, huge)
		must(t, err)
		if p := awaitTaskNotice(t, boss, id, client.TaskFailed); !cleaned(p.Summary) || !cleaned(taskOf(t, boss, id).Reason) {
			t.Errorf("the reason has %d bytes and begins with %.20q", len(p.Summary), p.Summary)
		}
	})
}
