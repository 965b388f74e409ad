package client

import (
	"slices"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func (p *peer) changeTask(op *aetherv1.TaskSubscriptionOperation, from, to aetherv1.TaskStatus, atMS int64) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskEvent{TaskEvent: &aetherv1.TaskEvent{
		TaskId: op.GetTaskId(), SubscriptionId: op.GetSubscriptionId(), EmittedAtUnixMs: atMS,
		Event: &aetherv1.TaskEvent_StatusChanged{StatusChanged: &aetherv1.TaskStatusChangedEvent{FromStatus: from, ToStatus: to}},
	}}})
}

func (p *peer) confirmFollow(op *aetherv1.TaskSubscriptionOperation) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskSubscriptionResponse{
		TaskSubscriptionResponse: &aetherv1.TaskSubscriptionOperationResponse{ClientRequestId: op.GetClientRequestId(), Success: true},
	}})
	pass(time.Minute)
}

func TestAFollowerLearnsThePresentStateOnceAfterAReconnect(t *testing.T) {
	const running, failed = aetherv1.TaskStatus_TASK_STATUS_RUNNING, aetherv1.TaskStatus_TASK_STATUS_FAILED
	bubble(t, func(t *testing.T, g *gateway) {
		var got []TaskStatus
		o := g.options()
		o.OnNotice = func(n Notice) {
			if change, ok := n.(TaskChanged); ok {
				got = append(got, change.Status)
			}
		}
		c, p := g.connect(o, g.welcomeTaskWorker)
		following := inBackground(func() { _, _ = c.FollowTask(t.Context(), "t", false) })
		op := p.next().GetTaskSubscriptionOp()
		p.changeTask(op, aetherv1.TaskStatus_TASK_STATUS_QUEUED, running, 1000) // it overtakes the response
		p.confirmFollow(op)
		expect(t, following)
		reconnect := func(status aetherv1.TaskStatus, atMS int64) {
			g.cut()
			p = g.welcomeTaskWorker()
			op = p.next().GetTaskSubscriptionOp()
			if start := op.GetStartTimestampUnixMs(); start > 0 && atMS >= start {
				p.changeTask(op, aetherv1.TaskStatus_TASK_STATUS_UNSPECIFIED, status, atMS)
			}
			p.confirmFollow(op)
		}
		reconnect(running, 1000)
		reconnect(failed, 1000)
		reconnect(failed, 900) // a retry has failed on a gateway whose clock is behind
		reconnect(failed, 900)
		g.close(c, p)
		if want := []TaskStatus{TaskRunning, TaskFailed, TaskFailed}; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}
