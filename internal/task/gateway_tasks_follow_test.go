//go:build integration

package task_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// A task that a worker creates while it works on one task is that task's child. A subscriber sees
// the child and the worker's progress, but no report that has a recipient.
func TestSubscriberFollowsAWorkersTasks(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss, worker := gatewaytest.DialTaskAgent(t, g, "boss", "1"), gatewaytest.DialTaskWorker(t, g, "worker")
	id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "worker"}).GetTaskId()
	worker.Assignment()
	boss.Follow(t, id)
	worker.Report(&aetherv1.ProgressReport{TaskId: id, Completion: 0.25, Recipient: "ag::w::boss::2"})
	worker.Heartbeat()
	worker.Report(&aetherv1.ProgressReport{TaskId: id, State: "reading", Completion: 0.5, Summary: "half", Metadata: map[string]string{"k": "v"}})
	e := boss.Event(func(e *aetherv1.TaskEvent) bool { return e.GetProgress() != nil })
	if p := e.GetProgress(); e.GetTaskId() != id || e.GetWorkspace() != "w" || e.GetSubscriptionId() == "" ||
		p.GetState() != "reading" || p.GetProgress() != 0.5 || p.GetMessage() != "half" || p.GetMetadata()["k"] != "v" {
		t.Errorf("%v", e)
	}
	child := worker.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.SelfAssign}).GetTaskId()
	if info := worker.Get(child); info.GetParentTaskId() != id || info.GetRootTaskId() != id {
		t.Errorf("the child: %v", info)
	}
	e = boss.Event(func(e *aetherv1.TaskEvent) bool { return e.GetChildLifecycle() != nil })
	if c := e.GetChildLifecycle(); e.GetTaskId() != id || c.GetChildTaskId() != child || c.GetLifecycle() != "created" {
		t.Errorf("%v", e)
	}
	// The agent now works on two tasks, so a third has no parent. Nor does an agent's other work
	// belong to a task.
	other := worker.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.SelfAssign}).GetTaskId()
	if info := worker.Get(other); info.GetParentTaskId() != "" {
		t.Errorf("one of two: %v", info)
	}
	own := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.SelfAssign}).GetTaskId()
	beside := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.SelfAssign}).GetTaskId()
	if info := boss.Get(beside); own == beside || info.GetParentTaskId() != "" {
		t.Errorf("an agent's: %v", info)
	}
}
