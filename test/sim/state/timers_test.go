//go:build integration

package state

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestATimerThatOutlastsTheIdleTimeFiresOnce(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var running, launches atomic.Int32
		o := launcher.Options{
			Gateway: s.Host("launcher").MustConnect(client.Options{Identity: client.Orchestrator("account", "1")}),
			Address: "ag::" + world.Workspace + "::account::*", Pattern: true, Max: 1, Idle: 3 * time.Second,
			Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
			Process: func(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
				defer exited(launcher.Exit{})
				launches.Add(1)
				running.Add(1)
				defer running.Add(-1)
				options := s.options(ann, newBank().Agent)
				options.TaskToken = start.GetToken()
				c, err := s.Host("ann").Connect(ctx, options)
				if err == nil {
					<-ctx.Done()
					_ = c.Close(context.WithoutCancel(ctx))
				}
			},
		}
		var launching sync.WaitGroup
		s.t.Cleanup(launching.Wait)
		launching.Go(func() { _ = launcher.Run(s.t.Context(), o) })
		time.Sleep(settled)
		s.request("alarm", alarm{"ring.once", 30 * time.Second})
		time.Sleep(29 * time.Second)
		s.want("processes and sends before the time", []any{running.Load(), s.from(ann)}, "[0 []]")
		time.Sleep(30 * time.Second)
		s.want("processes, launches and sends", []any{running.Load(), launches.Load(), s.from(ann)}, "[0 2 [ring.once 0]]")
	})
}

func TestTheGatewayAcceptsTheTaskOfATimerInThreeYears(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.want("the reply", s.request("alarm", alarm{"ring.far", 3 * 365 * 24 * time.Hour}), "{}")
		s.want("its attempts", s.timerTasks(p, client.TaskQueued)[0].MaxAttempts, 100)
	})
}

func TestAStartReplacesATaskThatHasEnded(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		_, err := p.CancelTask(s.t.Context(), s.timerTasks(p, client.TaskQueued)[0].ID, "a mistake")
		s.check(err)
		s.check(p.Close(s.t.Context()))
		s.start(newBank().Agent)
		time.Sleep(10 * time.Second)
		s.want("sends", s.from(ann), "[ring.once 0]")
	})
}

func TestATimerWaitsWhileTheAgentHasMaxTasks(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		b := newBank()
		agent.OnTask(b.Agent, "long", func(context.Context, *client.TaskRun, none) error {
			time.Sleep(90 * time.Second)
			return nil
		})
		p := s.start(b.Agent, func(o *client.Options) { o.MaxTasks = 1 })
		_, err := agent.CreateTask(s.t.Context(), s.sender, client.TaskSpec{For: ann, Type: "long"}, none{})
		s.check(err)
		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		time.Sleep(80 * time.Second)
		s.request("deposit", 1)
		s.wantAccount(`{"balance":1}`)
		s.want("replaced tasks", s.timerTasks(p, client.TaskCancelled), "[]")
		time.Sleep(15 * time.Second)
		s.wantAccount(`{"balance":1,"fired":["ring.once"]}`)
	})
}

func TestOnlyTheAgentItselfFiresATimerEarly(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", 24 * time.Hour})
		id, err := agent.CreateTask(s.t.Context(), s.sender, client.TaskSpec{For: ann, Type: "aether.timer"}, map[string]string{"fire": "ring.once"})
		s.check(err)
		time.Sleep(settled)
		forged, err := s.sender.Task(s.t.Context(), id)
		s.check(err)
		s.wantText("the sender's task", forged.Reason, "only the agent's own task")
		s.wantAccount(`{"balance":0}`)

		s.check(agent.FireTimer(s.t.Context(), p.Client, "ring.once"))
		s.wantAccount(`{"balance":0,"fired":["ring.once"]}`)
		s.want("open tasks", s.timerTasks(p, client.TaskQueued), "[]")
		err = agent.FireTimer(s.t.Context(), p.Client, "ring.once")
		s.want("a second firing", err, `client: ERR_INVALID_ARGUMENT: the timer "ring.once" is not set`)
	})
}
