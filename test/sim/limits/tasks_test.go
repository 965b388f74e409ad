//go:build integration

package limits

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// endlessCall is a call from the first gateway whose handler runs until its context ends.
type endlessCall struct {
	*client.Answer
	worker    *world.Host
	cancelled inbox[error]
}

func callEndlessly(t *testing.T, w *world.World, workerAt *world.Gateway) *endlessCall {
	t.Helper()
	c := &endlessCall{worker: w.Host("worker")}
	var running inbox[struct{}]
	worker := c.worker.MustConnect(client.Options{Identity: agent(workerAt.Name)}, workerAt)
	go func() {
		_ = worker.Serve(c.worker.Context(), func(ctx context.Context, call *client.Call) error {
			_, _ = call.WriteString("working")
			running.add(struct{}{})
			<-ctx.Done()
			c.cancelled.add(ctx.Err())
			return ctx.Err()
		})
	}()
	caller := w.Host("caller").MustConnect(client.Options{Identity: client.User("alice", workerAt.Name)}, w.Gateways[0])
	var err error
	c.Answer, err = caller.Call(t.Context(), worker.Address(), "work")
	check(t, err)
	now(t).within(time.Second, "the handler starts", running.has(1))
	time.Sleep(time.Second)
	return c
}

func TestCancellationReachesItsHandlerWithinASecond(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for _, g := range w.Gateways {
			c := callEndlessly(t, w, g)
			cancelled := now(t)
			check(t, c.Cancel(t.Context()))
			cancelled.within(time.Second, "the handler's context ends on "+g.Name, c.cancelled.has(1))
		}
	})
}

func TestCallOfALostWorkerFailsAfterThirtySeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := callEndlessly(t, w, w.Gateways[1])
		var ended inbox[error]
		go func() {
			_, err := c.Text(t.Context())
			ended.add(err)
		}()
		c.worker.Crash()
		now(t).between(30*time.Second, 30*time.Second+2*tick, "the call ends", ended.has(1))
		if err := ended.all()[0]; client.CodeOf(err) != "CLIENT_CALL_FAILED" {
			t.Errorf("the call ended with %v", err)
		}
	})
}

func TestTaskThatHasNotBegunReturnsAfterFiveSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		time.Sleep(15 * time.Second) // just after a start, the wait is longer
		var first, second inbox[client.TaskAssigned]
		lost, id := w.Host("first"), client.Task(world.Workspace, "render")
		lost.MustConnect(client.Options{Identity: id, OnNotice: notices(&first)}, w.Gateways[0])
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")})
		_, err := creator.CreateTask(t.Context(), client.TaskSpec{Pool: "render", Type: "page"})
		check(t, err)
		now(t).within(atOnce, "the first assignment", first.has(1))
		w.Host("second").MustConnect(client.Options{Identity: id, OnNotice: notices(&second)}, w.Gateways[1])
		lost.Crash()
		now(t).between(5*time.Second, 5*time.Second+2*tick, "the second assignment", second.has(1))
	})
}

// runningTask starts a task on a new worker. The condition reports whether the task has left that state.
func runningTask(t *testing.T, w *world.World, creator *client.Client, name string) (worker *world.Host, interrupted func() bool) {
	t.Helper()
	worker = w.Host(name)
	c := worker.MustConnect(client.Options{Identity: agent(name)})
	id, err := creator.CreateTask(t.Context(), client.TaskSpec{For: c.Address(), Type: "page"})
	check(t, err)
	time.Sleep(atOnce)
	_, err = c.ClaimTask(t.Context(), id)
	check(t, err)
	return worker, func() bool {
		info, err := creator.Task(t.Context(), id)
		check(t, err)
		return info.Status != client.TaskRunning || info.Attempt != 1
	}
}

func TestGraceWindowStartsAgainAfterAnOutage(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(g *world.Gateway, on bool){
		"Redis": (*world.Gateway).CutOffRedis,
		"all gateways": func(g *world.Gateway, on bool) {
			if on {
				_ = g.Stop() // the test fails later if the stop lost a task
			} else {
				g.Start()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")})
				_, kept := runningTask(t, w, creator, "returns")
				dies, lost := runningTask(t, w, creator, "dies")
				fault(w.Gateways[0], true)
				dies.Vanish()
				time.Sleep(time.Minute)
				fault(w.Gateways[0], false)
				back := now(t)
				time.Sleep(28 * time.Second)
				// The window starts at the last sweep of the outage. A new gateway is ready a few seconds later.
				back.between(30*time.Second-tick, 35*time.Second, "the task of the dead worker fails", lost)
				time.Sleep(10 * time.Second)
				if kept() {
					t.Error("the worker that reconnected has lost its task")
				}
			})
		})
	}
}

// launch sends a message to an offline agent, and returns the orchestrator that is asked to launch it.
func launch(t *testing.T, w *world.World) (orchestrator *world.Host, assigned *inbox[client.Assigned]) {
	t.Helper()
	_, err := w.Operator(w.Gateways[0]).RegisterImplementation(t.Context(), &adminv1.RegisterImplementationRequest{
		Implementation: &adminv1.Implementation{Implementation: "a", Profile: "local"},
	})
	check(t, err)
	orchestrator, assigned = orchestrate(w, "first")
	connect(t, w, w.Gateways[0], window(0)).store(agent("lazy").Address(), "wake up")
	now(t).within(time.Second, "the launch", assigned.has(1))
	return orchestrator, assigned
}

func orchestrate(w *world.World, name string) (*world.Host, *inbox[client.Assigned]) {
	h, assigned := w.Host(name), &inbox[client.Assigned]{}
	h.MustConnect(client.Options{Identity: client.Orchestrator("local", name, "local"), OnNotice: notices(assigned)}, w.Gateways[1])
	return h, assigned
}

// attemptFailed returns the condition that the first attempt of a launch has failed.
func attemptFailed(t *testing.T, w *world.World, a *client.Assignment) func() bool {
	operator := w.Operator(w.Gateways[0])
	return func() bool {
		r, err := operator.GetTask(t.Context(), &adminv1.GetTaskRequest{TaskId: a.TaskID})
		check(t, err)
		return r.GetTask().GetAttempt() > 1
	}
}

func TestLaunchIsRetriedAfterSixtySeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		_, assigned := launch(t, w)
		launched := now(t)
		time.Sleep(59 * time.Second)
		launched.between(60*time.Second-trip, 60*time.Second+tick+trip, "the attempt fails", attemptFailed(t, w, assigned.all()[0].Assignment))
		now(t).within(10*time.Second, "the second attempt, after its backoff", assigned.has(2))
	})
}

func TestLaunchOfACrashedAgentFailsAfterThirtySeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		_, assigned := launch(t, w)
		a, process := assigned.all()[0].Assignment, w.Host("agent")
		process.MustConnect(client.Options{Identity: agent("lazy"), TaskToken: a.Token}, w.Gateways[0])
		time.Sleep(time.Second)
		process.Crash()
		crashed := now(t)
		time.Sleep(29 * time.Second)
		crashed.between(30*time.Second, 30*time.Second+tick+trip, "the attempt fails", attemptFailed(t, w, a))
	})
}

func TestLaunchOfALostOrchestratorMovesWithinAboutASecond(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		first, _ := launch(t, w)
		_, assigned := orchestrate(w, "second")
		first.Crash()
		now(t).within(time.Second+atOnce, "the second attempt", assigned.has(1))
	})
}

func TestCancelledLaunchEndsItsAgentWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		_, assigned := launch(t, w)
		a := assigned.all()[0].Assignment
		var left inbox[client.Disconnected]
		w.Host("agent").MustConnect(client.Options{Identity: agent("lazy"), TaskToken: a.Token, OnNotice: notices(&left)}, w.Gateways[1])
		time.Sleep(time.Second)
		cancelled := now(t)
		_, err := w.Operator(w.Gateways[0]).MoveTask(t.Context(), &adminv1.MoveTaskRequest{TaskId: a.TaskID, Action: "cancel"})
		check(t, err)
		cancelled.within(2*time.Second, "the agent's session ends", left.has(1))
	})
}
