//go:build integration

package limits

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// claimLimit is the time that a worker has for a claim after a report timeout.
const claimLimit = 3 * time.Second

// addTask creates another task of the pool, without a report timeout.
func (r *render) addTask() *render {
	r.t.Helper()
	id, err := r.creator.CreateTask(r.t.Context(), client.TaskSpec{Pool: "a", Workspace: world.Workspace})
	check(r.t, err)
	return &render{t: r.t, w: r.w, id: id}
}

func TestUnclaimedTasksLeaveAWorkerAfterItsReportTimeout(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 20*time.Second, 1)
		behind := r.addTask()
		time.Sleep(15 * time.Second)
		if task := behind.stored(); task.State != store.TaskAssigned {
			t.Fatalf("before the timeout, the unclaimed task is %s", task.State)
		}
		other := newRenderer(t, w, "2", w.Gateways[0])
		now(t).within(5*time.Second+claimLimit+3*tick, "the unclaimed task moves", other.assigned.has(1))
		r.addTask() // the hung worker is now the less busy one
		now(t).within(atOnce, "a new task avoids the hung worker", other.assigned.has(2))
		if task := behind.stored(); task.Attempt != 1 {
			t.Errorf("the move has cost an attempt: %s", task.Reason)
		}
	})
}

func TestNewTaskLeavesAWorkerAfterItsReportTimeout(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		r := startRender(t, w, 5*time.Second, 1)
		time.Sleep(20 * time.Second)
		r.addTask()
		now(t).within(atOnce, "the only worker gets it", r.worker.assigned.has(2))
		other := newRenderer(t, w, "2", w.Gateways[0])
		now(t).between(claimLimit-atOnce, claimLimit+2*tick, "it moves", other.assigned.has(1))
	})
}

func TestWorkerThatRecoversFromAReportTimeoutKeepsItsTasks(t *testing.T) {
	t.Parallel()
	claims := func(r *render) { _, _ = r.worker.ClaimTask(r.t.Context(), r.id) }
	reports := func(r *render) {
		for range 2 { // a late report is rejected, and the worker then gets the assignment again
			r.worker.report(client.Progress{TaskID: r.id})
			time.Sleep(time.Second)
		}
	}
	for name, c := range map[string]struct {
		after  time.Duration
		begins func(*render)
	}{
		"claims at once": {0, claims}, "claims late": {20 * time.Second, claims},
		"reports at once": {0, reports}, "reports late": {20 * time.Second, reports},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				r := startRender(t, w, 30*time.Second, 2)
				now(t).within(35*time.Second, "the second attempt", r.worker.assigned.has(2))
				next := r.addTask()
				time.Sleep(c.after + trip)
				c.begins(r)
				time.Sleep(20 * time.Second)
				if task := next.stored(); task.State != store.TaskAssigned {
					t.Errorf("its next task is %s: %s", task.State, task.Reason)
				}
			})
		})
	}
}

// hangingOnce is a launcher's command that works on one task at a time. Its first process hangs in its first task.
type hangingOnce struct {
	w       *world.World
	started atomic.Int32
}

func (h *hangingOnce) run(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
	defer exited(launcher.Exit{Cause: "exit status 0", Success: true})
	hangs, host := h.started.Add(1) == 1, h.w.Host(start.GetId())
	defer host.Crash()
	a, _ := address.Parse(start.GetIdentity())
	assigned := make(chan string, 16)
	o := client.Options{Identity: client.Task(a.Workspace(), a.Implementation()), TaskToken: start.GetToken()}
	if a.Prefix() == address.PrefixAgent {
		o.Identity = client.Agent(a.Workspace(), a.Implementation(), a.Specifier())
	}
	o.OnNotice = func(n client.Notice) {
		if task, ok := n.(client.TaskAssigned); ok {
			assigned <- task.ID
		}
	}
	c, err := host.Connect(ctx, o)
	for err == nil {
		select {
		case <-ctx.Done():
			return
		case id := <-assigned:
			_, err = c.ClaimTask(ctx, id)
			if hangs {
				<-ctx.Done()
				return
			}
			if err == nil {
				_, err = c.CompleteTask(ctx, id)
			}
		}
	}
}

func TestLauncherReplacesAProcessThatHangsInATask(t *testing.T) {
	t.Parallel()
	const pool, timeout, grace = "tb::" + world.Workspace + "::support", 5 * time.Second, 30 * time.Second
	for name, c := range map[string]struct {
		scope string
		room  int
		task  client.TaskSpec
		wait  time.Duration
	}{
		"a pool with room":    {pool, 2, client.TaskSpec{Pool: "support"}, 0},
		"a pool without room": {pool, 1, client.TaskSpec{Pool: "support"}, grace},
		"a pattern":           {everyone, 2, client.TaskSpec{For: customers + "acme"}, grace},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				time.Sleep(15 * time.Second) // the start of the gateways counts as an outage
				command := &hangingOnce{w: w}
				o := launcher.Options{
					Gateway: w.Host("launcher").MustConnect(client.Options{Identity: client.Orchestrator("support", "1")}, w.Gateways[0]),
					Address: c.scope, Pattern: strings.HasSuffix(c.scope, "*"), Max: c.room, Idle: 5 * time.Minute,
					Process: command.run, Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
				}
				go func() { _ = launcher.Run(t.Context(), o) }()
				time.Sleep(atOnce)
				c.task.Attempts, c.task.ReportTimeout = 2, timeout
				id, err := userAt(w, w.Gateways[1], "alice").CreateTask(t.Context(), c.task)
				check(t, err)
				r := &render{t: t, w: w, id: id}
				least := timeout + claimLimit + c.wait
				now(t).between(least, least+15*time.Second, "a new process completes the task", func() bool { return r.stored().State == store.TaskCompleted })
				if n := command.started.Load(); n != 2 {
					t.Errorf("%d processes have started", n)
				}
			})
		})
	}
}
