//go:build integration

package limits

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	reporters     = "ag::" + world.Workspace + "::reporter::*"
	reporterOfAnn = "ag::" + world.Workspace + "::reporter::ann"
	reporterPool  = "tb::" + world.Workspace + "::reporter"
)

// reporterProcess is a launched process.
type reporterProcess struct {
	*client.Client
	host *world.Host
}

// exit closes the client as at SIGTERM, with a second for its handlers.
func (p reporterProcess) exit() {
	ctx, cancel := context.WithTimeout(p.host.Context(), time.Second)
	defer cancel()
	_ = p.Close(ctx)
	time.Sleep(trip) // the operating system sends what is left
	p.host.Crash()
}

// launchReporters runs the launcher of a scope, and returns its processes.
func launchReporters(t *testing.T, w *world.World, scope string, handler func(context.Context, *client.TaskRun) error) *inbox[reporterProcess] {
	var started inbox[reporterProcess]
	start := func(token string) reporterProcess {
		o := client.Options{Identity: client.Agent(world.Workspace, "reporter", "ann"), TaskToken: token, TaskHandler: handler, MaxTasks: 1}
		o.Handler = func(context.Context, *client.Message) error { return nil }
		if scope == reporterPool {
			o.Identity = client.Task(world.Workspace, "reporter")
		}
		host := w.Host("reporter" + strings.Repeat("+", len(started.all())))
		p := reporterProcess{host.MustConnect(o, w.Gateways...), host}
		started.add(p)
		return p
	}
	o := launcher.Options{
		Gateway: w.Host("launcher").MustConnect(client.Options{Identity: client.Orchestrator("reporter", "1")}),
		Address: scope, Pattern: scope == reporters, Max: 1, Idle: 10 * time.Second, Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
		Process: func(ctx context.Context, launch *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
			p := start(launch.GetToken())
			select {
			case <-ctx.Done():
				if t.Context().Err() == nil {
					p.exit()
				}
				exited(launcher.Exit{Success: true})
			case <-p.host.Context().Done():
				exited(launcher.Exit{Cause: "the command ended"})
			}
		},
	}
	go func() { _ = launcher.Run(t.Context(), o) }()
	time.Sleep(2 * time.Second) // the launcher reports
	return &started
}

// wakeReporter sends the message that launches the first process.
func wakeReporter(t *testing.T, w *world.World, to string, started *inbox[reporterProcess]) reporterProcess {
	_, err := w.Host("boss").MustConnect(client.Options{Identity: agent("boss")}).Send(t.Context(), to, nil)
	check(t, err)
	now(t).within(5*time.Second, "the launch", started.has(1))
	time.Sleep(3 * time.Second) // its ack is stored, so the message launches nothing more
	return started.all()[0]
}

func mustCreate(t *testing.T, creator *client.Client, spec client.TaskSpec) string {
	t.Helper()
	id, err := creator.CreateTask(t.Context(), spec)
	check(t, err)
	return id
}

func TestOwnTasksOutliveTheirLaunchedProcess(t *testing.T) {
	crash := func(p reporterProcess) { p.host.Crash() }
	for name, c := range map[string]struct {
		scope, to string
		end       func(reporterProcess)
	}{
		"an agent crashes":            {reporters, reporterOfAnn, crash},
		"an agent is deployed":        {reporters, reporterOfAnn, reporterProcess.exit},
		"a pool's worker crashes":     {reporterPool, reporterPool, crash},
		"a pool's worker is deployed": {reporterPool, reporterPool, reporterProcess.exit},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				var finished inbox[string]
				started := launchReporters(t, w, c.scope, func(ctx context.Context, task *client.TaskRun) error {
					switch {
					case task.Attempt == 1 && task.Type == "in a backoff":
						return client.RetryAfter(errors.New("busy"), 40*time.Second)
					case task.Attempt == 1 && task.Type == "running":
						<-ctx.Done()
						return ctx.Err()
					}
					finished.add(string(task.Payload))
					return nil
				})
				first := wakeReporter(t, w, c.to, started)
				for _, spec := range []client.TaskSpec{{Type: "in a backoff", Attempts: 2}, {Type: "running", Attempts: 2}, {Type: "not begun"}} {
					spec.Payload = []byte(spec.Type + ";")
					mustCreate(t, first.Client, spec)
					time.Sleep(time.Second)
				}
				c.end(first)
				time.Sleep(50 * time.Second)
				if got := finished.all(); len(got) != 3 || len(strings.Join(got, "")) != len("in a backoff;running;not begun;") {
					t.Errorf("these tasks have finished: %q", got)
				}
			})
		})
	}
}

func TestADelayedOwnTaskLetsItsAgentStopAndLaunchesItAgain(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var runs inbox[string]
		started := launchReporters(t, w, reporters, slowTasks(&runs, 0))
		first := wakeReporter(t, w, reporterOfAnn, started)
		at := time.Now().Add(30 * time.Second)
		mustCreate(t, first.Client, client.TaskSpec{StartAt: at})
		time.Sleep(time.Until(at) - time.Millisecond)
		if first.host.Alive() || len(started.all()) != 1 || len(runs.all()) != 0 {
			t.Fatalf("before its time, the creator runs: %t; processes: %d; runs: %d", first.host.Alive(), len(started.all()), len(runs.all()))
		}
		now(t).within(3*time.Second, "the run", runs.has(1))
	})
}
