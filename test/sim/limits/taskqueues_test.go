//go:build integration

package limits

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestFairQueueLetsATaskPassAnotherCustomersBacklog(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 2}, func(t *testing.T, w *world.World) {
		host := w.Host("app")
		backend := host.MustConnect(client.Options{Identity: agent("backend")}, w.Gateways[0])
		newTaskCast(t, w) // Alice and Bob become members
		create := func(viewer string) {
			_, err := backend.CreateTask(t.Context(), client.TaskSpec{Pool: "import", Type: viewer, Viewer: viewer})
			check(t, err)
		}
		for range testtier.Size(40, 10_000) {
			create("alice")
		}
		var started inbox[string]
		for _, g := range w.Gateways {
			host.MustConnect(client.Options{Identity: client.Task(world.Workspace, "import"), MaxTasks: 1, TaskHandler: func(ctx context.Context, task *client.TaskRun) error {
				started.add(task.Type)
				world.Sleep(ctx, 100*time.Millisecond)
				return nil
			}}, g)
		}
		time.Sleep(350 * time.Millisecond)
		before := len(started.all())
		create("bob")
		time.Sleep(time.Second)
		if ahead := slices.Index(started.all()[before:], "bob"); before == 0 || ahead < 0 || ahead > 8 {
			t.Errorf("after %d tasks, these have started: %v", before, started.all()[before:])
		}
	})
}

func TestWorkersOperationsShareCommitsAndKeepTheirOrder(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		var ids, want, got []string
		for range 16 {
			ids = append(ids, c.boss.create(&newTask{TargetAgentId: c.worker.address}))
		}
		const commit = 100 * time.Millisecond
		w.Gateways[0].SetLatency(commit / 2)
		for _, kind := range []aetherv1.TaskOperation_OpType{gatewaytest.OpClaim, gatewaytest.OpComplete} {
			for _, id := range ids {
				name := fmt.Sprint(len(want))
				want = append(want, name)
				c.worker.write(&up{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &taskOp{Op: kind, TaskId: id, RequestId: name, OperationId: name}}})
			}
			slices.Reverse(ids) // a task's completion directly follows its claim
		}
		time.Sleep(10 * commit)
		for _, f := range c.worker.frames.all() {
			if response := f.GetTaskOp(); response != nil {
				got = append(got, response.GetRequestId()+response.GetError())
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the responses are %v", got)
		}
	})
}

func TestReportOnARunningTaskNeedsNoRead(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{})
		c.worker.report(&taskReport{TaskId: id, Summary: "first"})
		w.Gateways[1].FailStore(world.StoreRefuses)
		c.worker.report(&taskReport{TaskId: id, Summary: "second"})
		wantEqual(t, "reports without the store", c.boss.updates("second"), 1)
		w.Gateways[1].FailStore(world.StoreHealthy)
		connect(t, w, w.Gateways[1], agent("stranger")).report(&taskReport{TaskId: id, Summary: "forged"})
		c.boss.apply(id, gatewaytest.OpCancel)
		time.Sleep(trip)
		c.worker.report(&taskReport{TaskId: id, Summary: "late"})
		c.boss.wantUnseen("forged")
		wantEqual(t, "reports after the end", c.boss.updates("late"), 0)
	})
}
