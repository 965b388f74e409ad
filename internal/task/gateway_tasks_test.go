//go:build integration

package task_test

import (
	"fmt"
	"sync"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// A connected agent gets its task at once. The creator gets notices, and other principals cannot
// see the task.
func TestTargetedTask(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss, worker, stranger := gatewaytest.DialTaskAgent(t, g, "boss", "1"), gatewaytest.DialTaskAgent(t, g, "worker", "1"), gatewaytest.DialTaskAgent(t, g, "boss", "2")
	created := boss.Create(&aetherv1.CreateTaskRequest{
		TaskType: "review", AssignmentMode: gatewaytest.Targeted, TargetAgentId: worker.Name, Payload: []byte("read this"),
		Metadata: map[string]string{"k": "v"}, ContextId: "ctx",
	})
	id := created.GetTaskId()
	if !created.GetSuccess() || created.GetStatus() != "assigned" || created.GetAssignedTo() != worker.Name {
		t.Fatalf("%v", created)
	}
	a := worker.Assignment()
	if a.GetTaskId() != id || string(a.GetPayload()) != "read this" || a.GetMetadata()["k"] != "v" || a.GetWorkspace() != "w" ||
		a.GetAssignedTo() != worker.Name || a.GetSpecifier() != "1" || a.GetTargetImplementation() != "worker" || a.GetTaskType() != "review" {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpClaim, id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	if u := boss.AwaitNotice(id, "running"); u.GetSource() != worker.Name || u.GetRecipient() != boss.Name || u.GetMetadata()["task_type"] != "review" || u.GetMetadata()["started_at_ms"] == "0" {
		t.Errorf("%v", u)
	}
	for _, op := range []aetherv1.TaskOperation_OpType{gatewaytest.OpRetry, gatewaytest.OpCancel, gatewaytest.OpComplete, gatewaytest.OpFail, gatewaytest.OpPause, gatewaytest.OpResume, gatewaytest.OpReject, gatewaytest.OpClaim} {
		gatewaytest.ExpectRejected(t, stranger.Op(op, id), "ERR_NOT_FOUND")
	}
	none := stranger.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: "none"})
	foreign := stranger.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
	if none.GetSuccess() || foreign.GetSuccess() || none.GetError() != foreign.GetError() {
		t.Errorf("a foreign task: %v, none: %v", foreign, none)
	}
	if list := stranger.Query(&aetherv1.TaskQuery{}); !list.GetSuccess() || list.GetTotalCount() != 0 {
		t.Errorf("%v", list)
	}
	gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpComplete, id), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	boss.AwaitNotice(id, "completed")
	gatewaytest.ExpectRejected(t, worker.Op(gatewaytest.OpComplete, id), "ERR_INVALID_ARGUMENT")
	gatewaytest.ExpectRejected(t, worker.Op(gatewaytest.OpRetry, id), "ERR_PERMISSION_DENIED")
	info := boss.Get(id)
	if info.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_COMPLETED || info.GetAttempt() != 1 || info.GetCreatorActorId() != boss.Name ||
		info.GetCompletedAt() == 0 || info.GetStartedAt() == 0 || info.GetContextId() != "ctx" || info.GetAssignedTo() != worker.Name {
		t.Errorf("%v", info)
	}
	// The creator may retry an ended task.
	gatewaytest.ExpectStatus(t, boss.Op(gatewaytest.OpRetry, id), aetherv1.TaskStatus_TASK_STATUS_QUEUED)
	if a := worker.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	if info := boss.Get(id); info.GetAttempt() != 2 {
		t.Errorf("%v", info)
	}
	// If the creator completes the task, the worker is notified to stop.
	gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpClaim, id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	gatewaytest.ExpectStatus(t, boss.Op(gatewaytest.OpComplete, id), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	if u := worker.AwaitNotice(id, "completed"); u.GetSource() != boss.Name {
		t.Errorf("%v", u)
	}
}

// A task for an offline identity stays queued and is assigned when it connects.
func TestTargetedTaskWaits(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss := gatewaytest.DialTaskAgent(t, g, "boss", "1")
	created := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: "ag::w::worker::1"})
	if !created.GetSuccess() || created.GetAssignedTo() != "" {
		t.Fatalf("%v", created)
	}
	worker := gatewaytest.DialTaskAgent(t, g, "worker", "1")
	if a := worker.Assignment(); a.GetTaskId() != created.GetTaskId() {
		t.Errorf("%v", a)
	}
	// A worker that disconnects before it has begun gets the task again.
	if err := worker.Leave(); err == nil {
		t.Fatal("the stream ended without a status")
	}
	boss.AwaitNotice(created.GetTaskId(), "queued")
	worker = gatewaytest.DialTaskAgent(t, g, "worker", "1")
	if a := worker.Assignment(); a.GetTaskId() != created.GetTaskId() {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpFail, created.GetTaskId()), aetherv1.TaskStatus_TASK_STATUS_FAILED)
	boss.AwaitNotice(created.GetTaskId(), "failed")
}

// A pool's task has one worker. If that worker rejects it or disconnects, another one gets it.
func TestPoolHandsOver(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss := gatewaytest.DialTaskAgent(t, g, "boss", "1")
	first := gatewaytest.DialTaskWorker(t, g, "worker")
	created := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "worker", Payload: []byte("p")})
	if !created.GetSuccess() || created.GetStatus() != "pending_pool" {
		t.Fatalf("%v", created)
	}
	id := created.GetTaskId()
	if a := first.Assignment(); a.GetTaskId() != id || string(a.GetPayload()) != "p" || a.GetAssignedTo() != first.Name {
		t.Errorf("%v", a)
	}
	second := gatewaytest.DialTaskWorker(t, g, "worker")
	gatewaytest.ExpectStatus(t, first.Op(gatewaytest.OpReject, id), aetherv1.TaskStatus_TASK_STATUS_QUEUED)
	if a := second.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectRejected(t, first.Op(gatewaytest.OpComplete, id), "ERR_NOT_FOUND") // late
	third := gatewaytest.DialTaskWorker(t, g, "worker")
	second.Cut()
	if a := third.Assignment(); a.GetTaskId() != id {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, third.Op(gatewaytest.OpComplete, id), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	boss.AwaitNotice(id, "completed")
}

// Of many concurrent claims of a task, one succeeds. The same holds for completions.
func TestConcurrentTaskOperationsHaveOneWinner(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss := gatewaytest.DialTaskAgent(t, g, "boss", "1")
	const n = 20
	var workers []*gatewaytest.TaskClient
	for i := range n {
		workers = append(workers, gatewaytest.DialTaskAgent(t, g, "worker", fmt.Sprint(i)))
	}
	id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "worker"}).GetTaskId()
	race := func(op aetherv1.TaskOperation_OpType) (won int) {
		var mu sync.Mutex
		var wg sync.WaitGroup
		for _, w := range workers {
			wg.Go(func() {
				if w.Op(op, id).GetSuccess() {
					mu.Lock()
					won++
					mu.Unlock()
				}
			})
		}
		wg.Wait()
		return won
	}
	if won := race(gatewaytest.OpClaim); won != 1 {
		t.Errorf("%d have claimed it", won)
	}
	if won := race(gatewaytest.OpComplete); won != 1 {
		t.Errorf("%d have completed it", won)
	}
	if won := race(gatewaytest.OpComplete); won != 0 {
		t.Errorf("%d have completed it once more", won)
	}
	if info := boss.Get(id); info.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_COMPLETED || info.GetAttempt() != 1 {
		t.Errorf("%v", info)
	}
}
