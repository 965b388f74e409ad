package client

import (
	"context"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// These tests script the races that a real gateway cannot be made to lose. test/conformance has the handler's rules.

const (
	taskCreator = "ag::demo::boss::1"
	claimOp     = aetherv1.TaskOperation_OP_TYPE_CLAIM
	completeOp  = aetherv1.TaskOperation_OP_TYPE_COMPLETE
)

// welcomeTaskWorker accepts the next stream for a client that may have a task handler.
func (g *gateway) welcomeTaskWorker() *peer {
	p := g.welcomePatiently()
	pass(time.Millisecond) // the session's first poll finds no task
	return p
}

func runningTask() *aetherv1.TaskInfo {
	return &aetherv1.TaskInfo{TaskId: "t", Status: aetherv1.TaskStatus_TASK_STATUS_RUNNING, Attempt: 1, AssignedTo: "ag::demo::echo::1", CreatorActorId: taskCreator}
}

func (p *peer) assignTask(status aetherv1.TaskStatus) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: &aetherv1.TaskAssignment{TaskId: "t", Attempt: 1, Status: status}}})
}

func (p *peer) noticeTask(source string, status TaskStatus) {
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ProgressUpdate{ProgressUpdate: &aetherv1.ProgressUpdate{
		TaskId: "t", Source: source, State: string(status), Recipient: "ag::demo::echo::1", Kind: aetherv1.ProgressKind_PROGRESS_KIND_TASK,
		Metadata: map[string]string{"attempt": "1"},
	}}})
}

// answerTaskOp expects an operation, and accepts it unless there is a rejection.
func (p *peer) answerTaskOp(want aetherv1.TaskOperation_OpType, rejection string) *aetherv1.TaskOperation {
	p.t.Helper()
	frame := p.next()
	op := frame.GetTaskOp()
	if op == nil || op.GetOp() != want {
		p.t.Fatalf("got %v, want %v", frame, want)
	}
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperationResponse{
		RequestId: op.GetRequestId(), Success: rejection == "", Error: rejection, Task: runningTask(),
	}}})
	return op
}

// showTask answers the next query.
func (p *peer) showTask(info *aetherv1.TaskInfo) {
	p.t.Helper()
	frame := p.next()
	if frame.GetTaskQuery() == nil {
		p.t.Fatalf("not a query: %v", frame)
	}
	p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskQuery{TaskQuery: &aetherv1.TaskQueryResponse{
		RequestId: frame.GetTaskQuery().GetRequestId(), Success: true, Task: info, Tasks: []*aetherv1.TaskInfo{info},
	}}})
}

// heldTasks is a client whose task handler passes on its context, and returns when release is closed.
type heldTasks struct {
	*Client
	runs    chan context.Context
	release chan struct{}
}

func (g *gateway) holdTasks() (*heldTasks, *peer) {
	h, o := &heldTasks{runs: make(chan context.Context, 8), release: make(chan struct{})}, g.options()
	o.TaskHandler = func(ctx context.Context, _ *TaskRun) error {
		h.runs <- ctx
		<-h.release
		return nil
	}
	c, p := g.connect(o, g.welcomeTaskWorker)
	h.Client = c
	return h, p
}

func (h *heldTasks) startRun(p *peer) context.Context {
	p.assignTask(aetherv1.TaskStatus_TASK_STATUS_QUEUED)
	p.answerTaskOp(claimOp, "")
	return expect(p.t, h.runs)
}

func TestAClosingClientRunsATaskWhoseClaimHasLostItsResponse(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		close(h.release)
		p.assignTask(aetherv1.TaskStatus_TASK_STATUS_QUEUED)
		lost := p.next().GetTaskOp()
		closed := inBackground(func() { _ = h.Close(t.Context()) })
		p.quiet()
		g.cut()
		p = g.welcomeTaskWorker()
		if again := p.answerTaskOp(claimOp, ""); again.GetOperationId() != lost.GetOperationId() {
			t.Error("the repeated claim is a new operation")
		}
		p.answerTaskOp(completeOp, "")
		g.close(h.Client, p)
		expect(t, closed)
		expect(t, h.runs)
		noneOf(t, h.runs)
	})
}

func TestALateOrForeignNoticeDoesNotStopATaskHandler(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		run := h.startRun(p)
		p.noticeTask(taskCreator, TaskWaitingInput)
		p.showTask(runningTask())
		p.noticeTask("ag::demo::other::1", TaskCancelled)
		p.showTask(runningTask())
		p.quiet()
		noneOf(t, run.Done())
		close(h.release)
		p.answerTaskOp(completeOp, "")
		g.close(h.Client, p)
	})
}

func TestALostNoticeStillStopsATaskHandler(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		run := h.startRun(p)
		gone := &aetherv1.TaskInfo{TaskId: "t", Status: aetherv1.TaskStatus_TASK_STATUS_CANCELLED}
		p.showTask(gone) // the poll
		p.showTask(gone)
		expect(t, run.Done())
		close(h.release)
		p.showTask(gone)
		g.close(h.Client, p)
	})
}

func TestAResultThatMeetsAShortPauseIsRepeated(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		h.startRun(p)
		close(h.release)
		p.answerTaskOp(completeOp, "ERR_INVALID_ARGUMENT: the task is paused")
		p.showTask(runningTask())
		p.answerTaskOp(completeOp, "")
		g.close(h.Client, p)
		noneOf(t, h.runs)
	})
}

func TestACloseIsNotCleanWhileTheLaunchingTaskIsOpen(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		paused := runningTask()
		paused.Status = aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT
		p.assignTask(paused.GetStatus())
		pass(time.Millisecond)
		closed := inBackground(func() { _ = h.Close(t.Context()) })
		p.showTask(paused) // a resume may follow this last poll
		noneOf(t, p.eof)
		expect(t, closed)
	})
}

func TestOnlyAReportThatMayBeLostIsRepeated(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcomeTaskWorker)
		report := func(task string) {
			err := c.ReportAttempt(t.Context(), 1, Progress{TaskID: task})
			if err != nil {
				t.Fatal(err)
			}
			p.next()
		}
		report("stored")
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Heartbeat{Heartbeat: p.next().GetHeartbeat()}})
		report("t")
		p.noticeTask(taskCreator, TaskFailed)
		report("lost")
		pass(time.Minute)
		g.cut()
		p = g.welcomeTaskWorker()
		if r := p.next().GetProgress(); r.GetTaskId() != "lost" || r.GetAttempt() != 1 {
			t.Errorf("the repeated report is %v", r)
		}
		p.quiet()
		g.close(c, p)
	})
}

func TestTheDrainOfRunWaitsForAClaimedTaskButNotForTheLaunch(t *testing.T) {
	for status, want := range map[aetherv1.TaskStatus]time.Duration{
		aetherv1.TaskStatus_TASK_STATUS_QUEUED: 28 * time.Second, aetherv1.TaskStatus_TASK_STATUS_RUNNING: 0,
	} {
		t.Run(status.String(), func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				c, p := g.connect(g.options(), g.welcomeTaskWorker)
				p.assignTask(status)
				claimed := inBackground(func() { _, _ = c.ClaimTask(t.Context(), "t") })
				p.answerTaskOp(claimOp, "")
				expect(t, claimed)
				go func() {
					<-p.eof
					p.finish(nil)
				}()
				began := time.Now()
				err := c.closeAtSignal(t.Context())
				if err != nil || time.Since(began) != want {
					t.Errorf("closed after %v with %v, want a clean close after %v", time.Since(began), err, want)
				}
			})
		})
	}
}

func TestTheNextAttemptWaitsAtMostAMinuteForAHungHandler(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		h, p := g.holdTasks()
		run := h.startRun(p)
		p.noticeTask(taskCreator, TaskFailed)
		expect(t, run.Done())
		pass(90 * time.Second)
		p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: &aetherv1.TaskAssignment{TaskId: "t", Attempt: 2}}})
		pass(25 * time.Second)
		p.quiet()
		next := runningTask()
		next.Attempt, next.Status = 2, aetherv1.TaskStatus_TASK_STATUS_QUEUED
		p.showTask(next)
		p.answerTaskOp(claimOp, "")
		next = runningTask()
		next.Attempt = 2
		p.showTask(next)
		expect(t, h.runs)
		close(h.release)
		if op := p.answerTaskOp(completeOp, ""); op.GetAttempt() != 2 {
			t.Errorf("the client completed attempt %d", op.GetAttempt())
		}
		g.close(h.Client, p)
	})
}

// Any other list would cost as much as the tasks of all agents of the implementation, at each end of a launch.
func TestALaunchedClientAsksOnlyForTasksByIDWhenItCloses(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		o.Token, o.TaskToken, o.TaskHandler = "", "tt_x", func(context.Context, *TaskRun) error { return nil }
		c, p := g.connect(o, g.welcomeTaskWorker)
		closed := inBackground(func() { _ = c.Close(t.Context()) })
		if frame := p.next(); len(frame.GetTaskQuery().GetFilter().GetTaskIds()) == 0 {
			t.Errorf("the client sends %v", frame)
		}
		g.cut()
		pass(time.Minute)
		expect(t, closed)
	})
}
