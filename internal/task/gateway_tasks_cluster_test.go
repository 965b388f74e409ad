//go:build integration

package task_test

import (
	"fmt"
	"sync"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// Tasks created on one gateway are assigned to workers on the other, and reassigned if a worker
// vanishes. Of many concurrent claims and completions, one wins.
func TestTasksAcrossGateways(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	boss := gatewaytest.DialTaskAgent(t, c.A, "boss", "1")

	target := gatewaytest.DialTaskAgent(t, c.B, "worker", "1")
	id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: target.Name}).GetTaskId()
	if a := target.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, target.Op(gatewaytest.OpClaim, id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	boss.AwaitNotice(id, "running")
	boss.Follow(t, id)
	target.Report(&aetherv1.ProgressReport{TaskId: id, Completion: 0.5})
	boss.Event(func(e *aetherv1.TaskEvent) bool { return e.GetTaskId() == id && e.GetProgress().GetProgress() == 0.5 })
	gatewaytest.ExpectStatus(t, target.Op(gatewaytest.OpComplete, id), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	boss.AwaitNotice(id, "completed")

	first := gatewaytest.DialTaskWorker(t, c.B, "job")
	id = boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "job"}).GetTaskId()
	if a := first.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	second := gatewaytest.DialTaskWorker(t, c.A, "job")
	first.Cut()
	if a := second.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, second.Op(gatewaytest.OpComplete, id), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)

	// The gateway of a worker vanishes with it.
	third := gatewaytest.DialTaskWorker(t, c.B, "night")
	id = boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "night"}).GetTaskId()
	if a := third.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}

	race(t, boss, []*gatewaytest.Gateway{c.A, c.B})
	fourth := gatewaytest.DialTaskWorker(t, c.A, "night")
	c.B.Stop()
	if a := fourth.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
}

// race has 50 agents on several gateways claim one task, and complete it.
func race(t *testing.T, boss *gatewaytest.TaskClient, gateways []*gatewaytest.Gateway) {
	t.Helper()
	var racers []*gatewaytest.TaskClient
	for i := range 50 {
		racers = append(racers, gatewaytest.DialTaskAgent(t, gateways[i%len(gateways)], "racer", fmt.Sprint(i)))
	}
	id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "racer"}).GetTaskId()
	for _, op := range []aetherv1.TaskOperation_OpType{gatewaytest.OpClaim, gatewaytest.OpComplete} {
		var mu sync.Mutex
		var wg sync.WaitGroup
		won := 0
		for _, r := range racers {
			wg.Go(func() {
				if r.Op(op, id).GetSuccess() {
					mu.Lock()
					won++
					mu.Unlock()
				}
			})
		}
		wg.Wait()
		if won != 1 {
			t.Errorf("%v: %d have won", op, won)
		}
	}
	if info := boss.Get(id); info.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_COMPLETED || info.GetAttempt() != 1 {
		t.Errorf("%v", info)
	}
}
