package client

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// signalClient begins the close of [Run]. The channel is closed when the client has closed.
func (p *peer) signalClient(c *Client) <-chan struct{} {
	go func() {
		select {
		case <-p.eof:
		case <-p.stream.Context().Done():
		}
		p.finish(nil)
	}()
	return inBackground(func() { _ = c.closeAtSignal(p.t.Context()) })
}

// operateByHand makes an operation of the program, and accepts it.
func (p *peer) operateByHand(c *Client, op aetherv1.TaskOperation_OpType) {
	p.t.Helper()
	done := inBackground(func() { _, _ = c.moveTask(p.t.Context(), op, "t", "") })
	p.answerTaskOp(op, "")
	expect(p.t, done)
}

// wantCloseAfterCompletion checks that the client stays open exactly until the program completes its task.
func (p *peer) wantCloseAfterCompletion(c *Client, closed <-chan struct{}) {
	p.t.Helper()
	p.quiet()
	if isClosed(closed) {
		p.t.Fatal("the client has closed while its task was running")
	}
	p.operateByHand(c, completeOp)
	p.quiet()
	if !isClosed(closed) {
		p.t.Fatal("the client still waits after its task has ended")
	}
}

func TestTheDrainOfRunOffersNoFurtherTask(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o, release := g.options(), make(chan struct{})
		o.OnNotice = func(n Notice) {
			<-release
			if task, ok := n.(TaskAssigned); ok {
				t.Errorf("the program got the task %q", task.ID)
			}
		}
		c, p := g.connect(o, g.welcomeTaskWorker)
		assign := func(id string) {
			p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: &aetherv1.TaskAssignment{
				TaskId: id, Attempt: 1, Status: aetherv1.TaskStatus_TASK_STATUS_QUEUED,
			}}})
			p.quiet()
		}
		p.operateByHand(c, claimOp)
		assign("queued before the signal")
		closed := p.signalClient(c)
		assign("assigned after the signal")
		close(release)
		p.wantCloseAfterCompletion(c, closed)
	})
}

// A program without a task handler may be working on a task that it has never claimed.
func TestAClosingClientReturnsUnclaimedTasksOnlyIfItHasATaskHandler(t *testing.T) {
	for name, handler := range map[string]func(context.Context, *TaskRun) error{
		"with a handler":    func(context.Context, *TaskRun) error { return nil },
		"without a handler": nil,
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				o.TaskHandler = handler
				c, p := g.connect(o, g.welcomePatiently)
				p.operateByHand(c, claimOp)
				closed := p.signalClient(c)
				p.quiet()
				drain := p.drain.Load()
				if drain == nil || drain.GetReturnUnclaimed() != (handler != nil) {
					t.Errorf("the client has announced %v", drain)
				}
				p.wantCloseAfterCompletion(c, closed)
			})
		})
	}
}

func TestTheDrainOfRunWaitsForAClaimInFlight(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomeTaskWorker)
		go func() { _, _ = c.ClaimTask(t.Context(), "t") }()
		claim := p.next().GetTaskOp()
		closed := p.signalClient(c)
		p.quiet()
		if isClosed(closed) {
			t.Fatal("the client has closed during the claim")
		}
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperationResponse{
			RequestId: claim.GetRequestId(), Success: true, Task: runningTask(),
		}}})
		p.wantCloseAfterCompletion(c, closed)
	})
}

func TestTheDrainOfRunWaitsForAResumedTask(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomeTaskWorker)
		p.operateByHand(c, claimOp)
		p.noticeTask(taskCreator, TaskWaitingInput)
		p.quiet()
		closed := p.signalClient(c)
		p.showTask(runningTask())
		p.wantCloseAfterCompletion(c, closed)
	})
}

func TestTheDrainOfRunNamesItsTasksAndEndsAtCloseTimeout(t *testing.T) {
	for timeout, want := range map[time.Duration]time.Duration{0: 28 * time.Second, 15 * time.Second: 14 * time.Second} {
		t.Run(timeout.String(), func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				var log bytes.Buffer
				o := g.options()
				o.CloseTimeout, o.Logger = timeout, slog.New(slog.NewTextHandler(&log, nil))
				c, p := g.connect(o, g.welcomeTaskWorker)
				p.operateByHand(c, claimOp)
				began := time.Now()
				<-p.signalClient(c)
				took := time.Since(began).Round(time.Second)
				if took != want || strings.Count(log.String(), "tasks=[t] close_timeout=") != 1 {
					t.Errorf("closed after %s, want %s; the log:\n%s", took, want, &log)
				}
			})
		})
	}
}

func TestTheDrainOfRunNamesNoTasksIfNoneIsClaimed(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		var log bytes.Buffer
		o := g.options()
		o.Logger = slog.New(slog.NewTextHandler(&log, nil))
		c, p := g.connect(o, g.welcomeTaskWorker)
		<-p.signalClient(c)
		if strings.Contains(log.String(), "close_timeout=") {
			t.Errorf("the log:\n%s", &log)
		}
	})
}
