//go:build integration

package limits

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// concierge is a launcher's command. It passes its messages to handle, whose context ends with SIGTERM.
type concierge struct {
	w      *world.World
	handle func(context.Context, *client.Client, *client.Message)
	// saves is how long a process runs on after its session.
	saves                   time.Duration
	started, closed, exited inbox[string]
	hosts                   inbox[*world.Host]
	log                     logLines
}

func (p *concierge) launch(t *testing.T, name, scope string, room int) *world.Host {
	host := p.w.Host(name)
	o := launcher.Options{
		Gateway: host.MustConnect(client.Options{Identity: client.Orchestrator("support", name)}),
		Address: scope, Pattern: strings.HasSuffix(scope, "*"), Max: room, Idle: fleetIdle,
		Process: p.run, Ready: func() {}, Logger: slog.New(slog.NewTextHandler(&p.log, nil)),
	}
	go func() { _ = launcher.Run(t.Context(), o) }()
	time.Sleep(atOnce)
	return host
}

func (p *concierge) run(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
	p.started.add(start.GetId())
	defer exited(launcher.Exit{Cause: "exit status 0", Success: true})
	defer p.exited.add(start.GetId())
	host, connected := p.w.Host(start.GetId()), make(chan struct{})
	defer host.Crash()
	p.hosts.add(host)
	var c *client.Client
	c, err := host.Connect(ctx, client.Options{
		Identity: client.Agent(world.Workspace, "support", strings.TrimPrefix(start.GetIdentity(), customers)), TaskToken: start.GetToken(),
		Handler: func(_ context.Context, m *client.Message) error {
			<-connected
			if p.handle != nil {
				p.handle(ctx, c, m)
			}
			return ctx.Err()
		},
	}, p.w.Gateways[len(p.w.Gateways)-1])
	close(connected)
	if err != nil {
		return
	}
	<-ctx.Done()
	closing, cancel := context.WithTimeout(host.Context(), time.Second)
	defer cancel()
	_ = c.Close(closing)
	p.closed.add(start.GetId())
	pauseFor(host.Context(), p.saves)
}

func pauseFor(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

func TestTaskThatBlocksAFullLauncherIsNamed(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"own", "claimed", "assigned"} {
		inVariant(t, kind, func(t *testing.T, w *world.World) {
			var tasks inbox[string]
			p := &concierge{w: w, handle: func(ctx context.Context, c *client.Client, _ *client.Message) {
				spec := client.TaskSpec{Type: "export"}
				if kind != "own" {
					spec.For = c.Address()
				}
				id, _ := c.CreateTask(ctx, spec)
				tasks.add(id)
				go func() {
					pauseFor(ctx, time.Second)
					if kind != "assigned" {
						_, _ = c.ClaimTask(ctx, id)
					}
					pauseFor(ctx, 30*time.Second)
					_, _ = c.CancelTask(ctx, id, "")
				}()
			}}
			wantNamed := func(want string, logged int) {
				t.Helper()
				for _, g := range w.Gateways {
					var named []string
					for _, b := range statusAt(t, w, g).GetBlockingTasks() {
						named = append(named, b.GetAgent(), b.GetTaskId())
					}
					wantEqual(t, "the status", strings.Join(named, " "), want)
				}
				wantEqual(t, "the launcher's warnings", strings.Count(strings.Join(p.log.all(), ""), "task="+tasks.all()[0]), logged)
			}
			p.launch(t, "launcher", everyone, 1)
			sendTo(t, userAt(w, w.Gateways[0], "ann"), "first", 1)
			time.Sleep(10 * time.Second)
			wantNamed("", 0)

			answer, err := userAt(w, w.Gateways[0], "bea").Call(t.Context(), customers+"second", "hello")
			check(t, err)
			time.Sleep(15 * time.Second)
			task := tasks.all()[0]
			wantNamed(customers+"first0 "+task, 1)
			call, err := answer.Task(t.Context())
			check(t, err)
			if reason := call.QueueReason; reason == "" || strings.Contains(reason, task) || strings.Contains(reason, "first") {
				t.Errorf("the next customer reads %q", reason)
			}

			time.Sleep(12 * time.Second)
			wantNamed("", 1)
		})
	}
}

func TestOwnRunningTaskKeepsItsProcess(t *testing.T) {
	t.Parallel()
	for _, crowded := range []bool{false, true} {
		inVariant(t, crowded, func(t *testing.T, w *world.World) {
			p := &concierge{w: w, handle: func(ctx context.Context, c *client.Client, _ *client.Message) {
				id, _ := c.CreateTask(ctx, client.TaskSpec{Type: "export"})
				go func() {
					for range 20 {
						_ = c.Report(ctx, client.Progress{TaskID: id})
						pauseFor(ctx, time.Second)
					}
					_, _ = c.CompleteTask(ctx, id)
				}()
			}}
			p.launch(t, "launcher", everyone, 1)
			ann := userAt(w, w.Gateways[0], "ann")
			sendTo(t, ann, "first", 1)
			if crowded {
				sendTo(t, ann, "second", 1)
			}
			now(t).between(20*time.Second, 23*time.Second+fleetIdle, "the process stops after its task", p.exited.has(1))
		})
	}
}

func TestTasksThatAProcessDoesNotRunLeaveItIdle(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p := &concierge{w: w, handle: func(ctx context.Context, c *client.Client, _ *client.Message) {
			for _, spec := range []client.TaskSpec{{Pool: "others"}, {For: agent("other").String()}, {Type: "unclaimed"}} {
				if _, err := c.CreateTask(ctx, spec); err != nil {
					t.Error(err)
				}
			}
		}}
		p.launch(t, "launcher", everyone, 1)
		sendTo(t, userAt(w, w.Gateways[0], "ann"), "ann", 1)
		now(t).between(fleetIdle, fleetIdle+3*time.Second, "the process stops", p.exited.has(1))
	})
}

func TestMessagesKeepAProcessAfterItsReportTimeoutOnlyIfItResponds(t *testing.T) {
	t.Parallel()
	for _, responds := range []bool{false, true} {
		inVariant(t, responds, func(t *testing.T, w *world.World) {
			time.Sleep(15 * time.Second) // the start of the gateways counts as an outage
			p := &concierge{w: w, handle: func(ctx context.Context, c *client.Client, m *client.Message) {
				id, _ := c.CreateTask(ctx, client.TaskSpec{Type: "export", Attempts: 1, ReportTimeout: 3 * time.Second})
				_ = c.Report(ctx, client.Progress{TaskID: id})
				if responds {
					pauseFor(ctx, 15*time.Second)
					_, _ = m.Reply(ctx, nil)
				}
				<-ctx.Done()
			}}
			p.launch(t, "launcher", everyone, 2)
			ann := userAt(w, w.Gateways[0], "ann")
			sendTo(t, ann, "ann", 1)
			time.Sleep(6 * time.Second)
			sendTo(t, ann, "ann", 1)
			if !responds {
				now(t).between(30*time.Second, 45*time.Second, "a new process", p.started.has(2))
				return
			}
			time.Sleep(time.Minute)
			if len(p.closed.all()) > 0 {
				t.Error("the launcher has stopped a process that works on a message")
			}
		})
	}
}

func TestSuccessorStartsAfterTheExit(t *testing.T) {
	t.Parallel()
	for _, scope := range []string{everyone, customers + "ann0"} {
		inVariant(t, scope, func(t *testing.T, w *world.World) {
			p, ann := &concierge{w: w, saves: 40 * time.Second}, userAt(w, w.Gateways[0], "ann") // beyond the grace window
			p.launch(t, "a", scope, 1)
			p.launch(t, "b", scope, 1)
			sendTo(t, ann, "ann", 1)
			now(t).within(2*fleetIdle, "the idle process closes", p.closed.has(1))
			sendTo(t, ann, "ann", 1)
			now(t).between(p.saves-time.Second, p.saves+2*time.Second, "the successor", p.started.has(2))
		})
	}
}

func TestSuccessorWaitsForADeadLauncherOnlyForTheGraceWindow(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p, ann := &concierge{w: w, saves: time.Hour}, userAt(w, w.Gateways[0], "ann")
		first := p.launch(t, "a", everyone, 1)
		sendTo(t, ann, "ann", 1)
		now(t).within(2*fleetIdle, "the idle process closes", p.closed.has(1))
		first.Crash()
		p.launch(t, "b", everyone, 1)
		sendTo(t, ann, "ann", 1)
		now(t).between(29*time.Second, 42*time.Second, "the successor", p.started.has(2))
	})
}

func TestSuccessorOfACancelledReplicaStartsAfterTheExit(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p, ann := &concierge{w: w, saves: 10 * time.Second}, userAt(w, w.Gateways[0], "ann")
		p.launch(t, "a", everyone, 2)
		sendTo(t, ann, "ann", 1)
		time.Sleep(2 * time.Second)
		_, err := w.Operator(w.Gateways[0]).MoveTask(t.Context(), &adminv1.MoveTaskRequest{TaskId: p.started.all()[0], Action: "cancel"})
		check(t, err)
		now(t).within(5*time.Second, "the process closes", p.closed.has(1))
		sendTo(t, ann, "ann", 1)
		now(t).between(p.saves-time.Second, p.saves+2*time.Second, "the successor", p.started.has(2))
	})
}

func TestOnlyTheSenderBeyondItsLaunchesWaits(t *testing.T) {
	o := world.Options{Gateways: 2, Settings: map[string]string{"tasks.starts_per_sender": "2"}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		f, ann := startFleet(t, w, w.Gateways[0], "launcher", everyone, 16), userAt(w, w.Gateways[1], "ann")
		began := now(t)
		id := sendTo(t, ann, "ann", 3)
		_, err := ann.Call(t.Context(), customers+"ann2", "work")
		check(t, err)
		time.Sleep(3 * time.Second)
		sendTo(t, userAt(w, w.Gateways[1], "bob"), "bob", 2)
		now(t).within(time.Second, "the other sender's launches", f.started.has(4))
		wantReasons(t, w, id, "tasks.starts_per_")
		began.between(time.Minute, 67*time.Second, "the third launch of the first sender", f.started.has(5))
	})
}

func TestLauncherOfAnIdentityIsNoSender(t *testing.T) {
	o := world.Options{Gateways: 1, Settings: map[string]string{"tasks.starts_per_sender": "1"}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		f := startFleet(t, w, w.Gateways[0], "launcher", customers+"desk0", 1)
		for i, user := range []string{"ann", "bob"} {
			sendTo(t, userAt(w, w.Gateways[0], user), "desk", 1)
			now(t).within(2*time.Second, "the message of "+user, f.handled.has(i+1))
			now(t).within(2*fleetIdle, "the idle process stops", f.exited.has(i+1))
		}
	})
}
