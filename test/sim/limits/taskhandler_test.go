//go:build integration

package limits

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// slowTasks returns a task handler that takes some time, and records the id of each run.
func slowTasks(runs *inbox[string], takes time.Duration) func(context.Context, *client.TaskRun) error {
	return func(ctx context.Context, task *client.TaskRun) error {
		runs.add(task.ID)
		world.Sleep(ctx, takes)
		return task.Report(ctx, client.Progress{Completion: 1})
	}
}

// completesInAttempt returns the condition that a task has ended. Any other end fails the test.
func completesInAttempt(t *testing.T, creator *client.Client, id string, attempt int) func() bool {
	return func() bool {
		task, err := creator.Task(t.Context(), id)
		check(t, err)
		if !task.Status.Over() {
			time.Sleep(time.Second)
			return false
		}
		if task.Status != client.TaskCompleted || task.Attempt != attempt {
			t.Fatalf("the task is %s in attempt %d: %s", task.Status, task.Attempt, task.Reason)
		}
		return true
	}
}

func TestRestartsOfWorkersAndGatewaysFailNoTaskAndRunNoneTwice(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")}, w.Gateways...)
		var ids []string
		for range 60 {
			id, err := creator.CreateTask(t.Context(), client.TaskSpec{Pool: "render"})
			check(t, err)
			ids = append(ids, id)
		}
		var runs inbox[string]
		options := client.Options{Identity: client.Task(world.Workspace, "render"), MaxTasks: 4, TaskHandler: slowTasks(&runs, 5*time.Second)}
		var closing sync.WaitGroup
		for round := range 10 {
			g, other := w.Gateways[round%2], w.Gateways[1-round%2]
			worker := w.Host(fmt.Sprint("worker", round)).MustConnect(options, g, other)
			time.Sleep(time.Millisecond << round) // before, during and after the claims
			closing.Go(func() { _ = worker.Close(t.Context()) })
			check(t, g.Stop())
			g.Start()
			g.AwaitReady(time.Minute)
		}
		closing.Wait()
		if len(runs.all()) == 0 {
			t.Fatal("no restart has met a task")
		}
		options.MaxTasks = len(ids)
		w.Host("last").MustConnect(options, w.Gateways...)
		for _, id := range ids {
			now(t).within(time.Minute, "the end", completesInAttempt(t, creator, id, 1))
		}
		if got := len(runs.all()); got != len(ids) {
			t.Errorf("%d tasks had %d runs", len(ids), got)
		}
	})
}

func TestALongTaskHandlerSurvivesAPauseAndResumeWhileItIsOffline(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		var runs inbox[string]
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")}, w.Gateways[0])
		worker := w.Host("worker").MustConnect(client.Options{Identity: agent("1"), TaskHandler: slowTasks(&runs, 2*time.Minute)}, w.Gateways[1])
		id, err := creator.CreateTask(t.Context(), client.TaskSpec{For: worker.Address()})
		check(t, err)
		now(t).within(5*time.Second, "the run", runs.has(1))
		check(t, w.Gateways[1].Stop())
		_, err = creator.PauseTask(t.Context(), id, "")
		check(t, err)
		_, err = creator.ResumeTask(t.Context(), id)
		check(t, err)
		w.Gateways[1].Start()
		now(t).within(3*time.Minute, "the end", completesInAttempt(t, creator, id, 1))
	})
}

func TestATaskHandlerThatHangsLosesItsNextAttemptToAnotherWorker(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var runs inbox[string]
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("creator")}, w.Gateways...)
		options := client.Options{Identity: client.Task(world.Workspace, "render")}
		options.TaskHandler = func(context.Context, *client.TaskRun) error {
			<-t.Context().Done()
			return nil
		}
		w.Host("hung").MustConnect(options, w.Gateways...)
		id, err := creator.CreateTask(t.Context(), client.TaskSpec{Pool: "render", Attempts: 2, ReportTimeout: 5 * time.Second})
		check(t, err)
		time.Sleep(30 * time.Second)
		options.TaskHandler = slowTasks(&runs, time.Second)
		w.Host("healthy").MustConnect(options, w.Gateways...)
		now(t).within(15*time.Second, "the end", completesInAttempt(t, creator, id, 2))
	})
}

func TestEveryKindOfCreatorGetsEachReportOnce(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		var runs inbox[string]
		worker := w.Host("worker").MustConnect(client.Options{Identity: agent("1"), TaskHandler: slowTasks(&runs, 0)}, w.Gateways[0])
		for i, o := range []client.Options{
			{Identity: client.Service("backend", "1")},
			{Identity: client.Service("backend", "2")},
			{Identity: client.Task(world.Workspace, "importer")},
			{Identity: client.UniqueTask(world.Workspace, "importer", "1")},
			{Identity: agent("creator")},
			{Identity: client.User("ann", "tab"), Workspace: world.Workspace},
		} {
			var reports inbox[string]
			o.OnNotice = func(n client.Notice) {
				if p, ok := n.(client.Progressed); ok && p.Progress.Kind != client.TaskProgress {
					reports.add(p.Progress.TaskID)
				}
			}
			creator := w.Host(fmt.Sprint("creator", i)).MustConnect(o, w.Gateways[i%2])
			id := mustCreate(t, creator, client.TaskSpec{For: worker.Address()})
			time.Sleep(time.Second)
			if got := reports.all(); len(got) != 1 || got[0] != id {
				t.Errorf("%s got the reports %q", o.Identity, got)
			}
		}
	})
}
