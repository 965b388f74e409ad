//go:build integration

package orchestrator_test

import (
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The asynchronous client of the public Python SDK closes by cancelling its stream.
func TestACancelledStreamCompletesItsLaunch(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.TaskGrace = time.Millisecond })
	gatewaytest.Register(t, g, "echo", "process")
	orc, boss := gatewaytest.DialOrchestrator(t, g, "1", "process"), gatewaytest.DialTaskAgent(t, g, "boss", "1")
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("watch"))
	for _, text := range []string{"one", "two"} {
		boss.Send(gatewaytest.Chat(gatewaytest.Echo, text, "r"))
		a, init := gatewaytest.NextAssignment(orc), gatewaytest.AgentInit("w", "echo", "1")
		init.Delivery, init.Credentials = nil, map[string]string{"token": a.GetLaunchParams()["auth_token"]}
		agent := gatewaytest.MustDial(t, g.Addr, "", init)
		if got := string(agent.Message().GetPayload()); got != text {
			t.Fatalf("the agent got %q; want %q", got, text)
		}
		agent.Send(gatewaytest.Chat(boss.Name, "done", ""))
		boss.Message()
		(&gatewaytest.TaskClient{Peer: agent}).Get(a.GetTaskId()) // the response follows the end of the message's write
		agent.Cancel()
		testwait.Eventually(t, "the end of the launch", func() bool {
			got, err := op.GetTask(gatewaytest.Within(t, waitLimit), &adminv1.GetTaskRequest{TaskId: a.GetTaskId()})
			return err == nil && got.GetTask().GetStatus() == "completed"
		})
	}
}

func TestAWokenTaskHasItsCheckpointKey(t *testing.T) {
	t.Parallel()
	worker := gatewaytest.DialTaskAgent(t, gatewaytest.Start(t), "worker", "1")
	id := worker.Create(&aetherv1.CreateTaskRequest{TaskType: "t"}).GetTaskId()
	for _, key := range []string{"first", "second"} {
		worker.Op(gatewaytest.OpClaim, id)
		wait := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Hibernation: &aetherv1.HibernationDescriptor{CheckpointKey: key}}
		for _, op := range []*aetherv1.TaskOperation{
			{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, WaitSpec: wait}, {Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id},
		} {
			worker.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}})
		}
		worker.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskAssignment().GetCheckpointKey() == key })
	}
}
