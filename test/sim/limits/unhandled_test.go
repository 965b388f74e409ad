//go:build integration

package limits

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	typed "github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func startTyped(w *world.World, g *world.Gateway, id client.Identity, a *typed.Agent) *client.Client {
	o := client.Options{Identity: id}
	a.Configure(&o)
	return w.Host("worker").MustConnect(o, g)
}

// oneAttempt gives a job as few attempts as a task has by default.
var oneAttempt = map[string]string{"topics": "[{address: '" + pool + "', retry: {max_attempts: 1}}]"}

func TestOldWorkerLeavesNewWorkToANewerOne(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 2, Settings: oneAttempt}, func(t *testing.T, w *world.World) {
		render := client.Task(world.Workspace, "render")
		startTyped(w, w.Gateways[0], render, typed.New())
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")})
		task := mustCreate(t, creator, client.TaskSpec{Pool: "render", Type: "new"})
		_, err := typed.Send(t.Context(), creator, pool, "new", struct{}{})
		check(t, err)
		time.Sleep(4 * time.Minute)

		var attempts inbox[int]
		newer := typed.New()
		typed.OnTask(newer, "new", func(context.Context, *client.TaskRun, struct{}) error { return nil })
		typed.OnMessage(newer, "new", func(_ context.Context, m *client.Message, _ struct{}) error {
			attempts.add(m.Attempt)
			return nil
		})
		startTyped(w, w.Gateways[1], render, newer)
		deployed := now(t)
		deployed.within(35*time.Second, "the task", completesInAttempt(t, creator, task, 1))
		deployed.within(95*time.Second, "the job", attempts.has(1))
		wantEqual(t, "the job's attempt", attempts.all()[0], 1)
	})
}

func TestWorkThatNoWorkerKnowsFailsAfterTwentyFreeTries(t *testing.T) {
	inWorldWith(t, world.Options{Settings: oneAttempt}, func(t *testing.T, w *world.World) {
		var jobs, tasks inbox[int]
		var letters inbox[client.DeadLettered]
		unknown := client.Unhandled(context.Canceled)
		w.Host("worker").MustConnect(client.Options{
			Identity:    client.Task(world.Workspace, "render"),
			Handler:     func(_ context.Context, m *client.Message) error { jobs.add(m.Attempt); return unknown },
			TaskHandler: func(_ context.Context, run *client.TaskRun) error { tasks.add(run.Attempt); return unknown },
		})
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator"), OnNotice: notices(&letters)})
		id := mustCreate(t, creator, client.TaskSpec{Pool: "render"})
		_, err := creator.Send(t.Context(), pool, nil)
		check(t, err)
		time.Sleep(8 * time.Minute)
		task, err := creator.Task(t.Context(), id)
		check(t, err)
		wantEqual(t, "the task", task.Status, client.TaskFailed)
		wantEqual(t, "its runs", len(tasks.all()), 21)
		wantEqual(t, "the job's dead letters", len(letters.all()), 1)
		wantEqual(t, "its deliveries", len(jobs.all()), 21)
	})
}

// An agent with a state keeps the order of its messages, so a wait for a newer handler would block it.
func TestMistypedSubjectDoesNotBlockAnAgent(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var handled inbox[string]
		var letters inbox[client.DeadLettered]
		a := &typed.Agent{RetryUnknown: true}
		typed.OnMessage(a, "order", func(_ context.Context, m *client.Message, _ struct{}) error {
			handled.add(m.Subject)
			return nil
		})
		o := client.Options{Identity: agent("shop"), InOrder: true}
		a.Configure(&o)
		shop := w.Host("shop").MustConnect(o)
		sender := w.Host("sender").MustConnect(client.Options{Identity: agent("sender"), OnNotice: notices(&letters)})
		for _, subject := range []string{"oder", "order"} {
			_, err := typed.Send(t.Context(), sender, shop.Address(), subject, struct{}{})
			check(t, err)
		}
		now(t).within(time.Second, "the later message", handled.has(1))
		now(t).within(time.Second, "the dead letter", letters.has(1))
		wantEqual(t, "it names the subject", strings.Contains(letters.all()[0].LastError, `"oder"`), true)
	})
}
