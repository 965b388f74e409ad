//go:build integration

package gateway_test

import (
	"context"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// shortGrace is the grace window in tests that wait for it to end.
const shortGrace = 300 * time.Millisecond

// graceEnds disconnects the workers of running tasks. Each task fails, or is retried as its policy
// allows. The sweep finds a task whose gateway vanished too.
func graceEnds(t *testing.T, g *gatewaytest.Gateway) {
	t.Helper()
	boss := gatewaytest.DialTaskAgent(t, g, "boss", "1")
	running := func(impl string, r *aetherv1.CreateTaskRequest) (*gatewaytest.TaskClient, string) {
		t.Helper()
		w := gatewaytest.DialTaskWorker(t, g, impl)
		r.AssignmentMode, r.TargetImplementation = gatewaytest.Pooled, impl
		id := boss.Create(r).GetTaskId()
		if a := w.Assignment(); a.GetTaskId() != id {
			t.Errorf("%v", a)
		}
		gatewaytest.ExpectStatus(t, w.Op(gatewaytest.OpClaim, id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
		return w, id
	}
	worker, once := running("once", &aetherv1.CreateTaskRequest{})
	worker.Cut()
	if u := boss.AwaitNotice(once, "failed"); u.GetSummary() != "its worker did not reconnect in time" {
		t.Errorf("%v", u)
	}

	worker, twice := running("twice", &aetherv1.CreateTaskRequest{RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: 2, InitialDelayMs: 1}})
	worker.Cut()
	boss.AwaitNotice(twice, "queued")
	worker = gatewaytest.DialTaskWorker(t, g, "twice")
	if a := worker.Assignment(); a.GetTaskId() != twice {
		t.Errorf("%v", a)
	}
	gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpClaim, twice), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	worker.Cut()
	boss.AwaitNotice(twice, "failed")
	if info := boss.Get(twice); info.GetAttempt() != 2 {
		t.Errorf("%v", info)
	}

	// A gateway that is killed with its worker leaves an assigned task and a running one.
	vanished := func(impl string, begun bool) string {
		t.Helper()
		id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: impl}).GetTaskId()
		holder := machine.Holder{Identity: "ta::w::" + impl + "::vanished", Session: "none", Gateway: "vanished"}
		_, err := g.Tasks.Writer.Change(context.Background(), id, machine.AssignWorker{To: holder})
		if err == nil && begun {
			_, err = g.Tasks.Writer.Change(context.Background(), id, machine.Progress{Identity: holder.Identity})
		}
		if err != nil {
			t.Errorf("%s: %v", impl, err)
		}
		return id
	}
	handed, ran := vanished("handed", false), vanished("ran", true)
	worker = gatewaytest.DialTaskWorker(t, g, "handed")
	if a := worker.Assignment(); a.GetTaskId() != handed {
		t.Errorf("%v", a)
	}
	testwait.Eventually(t, "the task of the worker that vanished has failed", func() bool {
		return boss.Get(ran).GetStatus() == aetherv1.TaskStatus_TASK_STATUS_FAILED
	})
}

// outageTask is a task that keeps running during a database outage.
type outageTask struct {
	boss, worker *gatewaytest.TaskClient
	id           string
}

func newOutageTask(t *testing.T, g *gatewaytest.Gateway) *outageTask {
	t.Helper()
	l := &outageTask{boss: gatewaytest.DialTaskAgent(t, g, "boss", "2"), worker: gatewaytest.DialTaskAgent(t, g, "worker", "2")}
	l.id = l.boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: l.worker.Name}).GetTaskId()
	l.worker.Assignment()
	gatewaytest.ExpectStatus(t, l.worker.Op(gatewaytest.OpClaim, l.id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	return l
}

// expectUnavailable expects requests that need the database to fail with a retryable error.
func (l *outageTask) expectUnavailable(t *testing.T) {
	t.Helper()
	gatewaytest.ExpectRejected(t, l.worker.Op(gatewaytest.OpComplete, l.id), "ERR_UNAVAILABLE")
	if r := l.boss.Create(&aetherv1.CreateTaskRequest{IdempotencyKey: "later"}); r.GetSuccess() || r.GetErrorCode() != "ERR_UNAVAILABLE" {
		t.Errorf("%v", r)
	}
}

// expectRecovery expects the same requests to succeed.
func (l *outageTask) expectRecovery(t *testing.T) {
	t.Helper()
	var r *aetherv1.TaskOperationResponse
	testwait.Eventually(t, "the task is completed", func() bool {
		r = l.worker.Op(gatewaytest.OpComplete, l.id)
		return r.GetSuccess()
	})
	gatewaytest.ExpectStatus(t, r, aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	l.boss.AwaitNotice(l.id, "completed")
	if r := l.boss.Create(&aetherv1.CreateTaskRequest{IdempotencyKey: "later"}); !r.GetSuccess() {
		t.Errorf("%v", r)
	}
	if info := l.boss.Get(l.id); info.GetAttempt() != 1 {
		t.Errorf("%v", info)
	}
}
