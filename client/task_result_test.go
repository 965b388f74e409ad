package client

import (
	"context"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func completedTask() *aetherv1.TaskInfo {
	return &aetherv1.TaskInfo{TaskId: "t", Status: aetherv1.TaskStatus_TASK_STATUS_COMPLETED, Attempt: 1}
}

func TestSetResultReturnsItsErrorAndSendsItAsTheCause(t *testing.T) {
	for name, c := range map[string]struct {
		value  any
		result string
		code   Code
	}{
		"markup":    {"<b>", `"<b>"`, ""},
		"too large": {strings.Repeat("x", maxResult), "", CodePayloadTooLarge},
		"no JSON":   {make(chan int), "", CodeInvalidArgument},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o, returned := g.options(), make(chan error, 1)
				o.TaskHandler = func(_ context.Context, run *TaskRun) error {
					returned <- run.SetResult(c.value)
					return nil
				}
				worker, p := g.connect(o, g.welcomeTaskWorker)
				p.assignTask(aetherv1.TaskStatus_TASK_STATUS_QUEUED)
				p.answerTaskOp(claimOp, "")
				op := p.answerTaskOp(completeOp, "")
				cause, _, _ := strings.Cut(op.GetResultError(), ": ")
				if err := expect(t, returned); CodeOf(err) != c.code || Code(cause) != c.code || string(op.GetResult()) != c.result {
					t.Errorf("SetResult returned %v, and the completion is %.200s", err, op.String())
				}
				g.close(worker, p)
			})
		})
	}
}

func TestAGatewayWithoutResultsIsAnErrorAndNoEmptyResult(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), func() *peer { return g.welcomeWithout(extensionResults) })
		if _, err := c.CompleteTaskWithResult(t.Context(), "t", 1); CodeOf(err) != CodeNotImplemented {
			t.Errorf("a completion with a result: %v", err)
		}
		read := inBackground(func() {
			task, err := c.Task(t.Context(), "t")
			if err == nil {
				_, err = task.Result()
			}
			if CodeOf(err) != CodeNotImplemented {
				t.Errorf("reading the result: %v", err)
			}
		})
		p.showTask(completedTask())
		expect(t, read)
		g.close(c, p)
	})
}

func TestAWaitReadsItsTaskAtOnceAfterAReconnect(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomePatiently)
		waited := inBackground(func() {
			if _, err := c.WaitTasks(t.Context(), "t"); err != nil {
				t.Error(err)
			}
		})
		p.showTask(runningTask())
		for polls := range 7 {
			pass(waitPolls.Delay(polls))
			p.showTask(runningTask())
		}
		pass(time.Millisecond)
		g.cut()
		p = g.welcomePatiently()
		reconnected := time.Now()
		p.showTask(completedTask())
		expect(t, waited)
		if late := time.Since(reconnected); late > time.Second || len(c.taskWaits.by) > 0 {
			t.Errorf("the wait has ended %v after the reconnect, and has left %v", late, c.taskWaits.by)
		}
		g.close(c, p)
	})
}
