package turn_test

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestRejectedReportTimeoutStartsNothing(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		for _, bad := range []struct {
			ms   int64
			call *aetherv1.CallRequest
			code wireerr.Code
			text string
		}{
			{-1, nil, wireerr.InvalidArgument, "report_timeout is -1 ms"},
			{999, nil, wireerr.InvalidArgument, "report_timeout is 999 ms"},
			{7*24*3_600_000 + 1, nil, wireerr.InvalidArgument, "report_timeout"},
			{math.MaxInt64, nil, wireerr.InvalidArgument, "report_timeout"},
			{1000, &aetherv1.CallRequest{}, wireerr.InvalidArgument, "report_timeout is only for tasks"},
		} {
			_, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, &aetherv1.CreateTaskRequest{
				AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "echo", ReportTimeoutMs: bad.ms, Call: bad.call,
			})
			if err == nil || err.Code != bad.code || !strings.Contains(err.Message, bad.text) {
				t.Errorf("%d ms: %v", bad.ms, err)
			}
		}
		if n, err := c.Store.CountTasks(t.Context(), store.TaskFilter{}, 10); n != 0 || err != nil {
			t.Errorf("%d tasks, %v", n, err)
		}
	})
}

func TestLargestReportIsCutChargedAndErased(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		used := func() int64 {
			usage, err := c.Store.UsageOf(t.Context(), "w")
			if err != nil {
				t.Fatal(err)
			}
			return usage[store.UsageTasks]
		}
		id, tasks, long := tasktest.CreateTask(t, boss, &aetherv1.CreateTaskRequest{}), boss.Node.Tasks, strings.Repeat("ü", 8<<10)
		owned, _, _ := tasks.Turns.Owned(t.Context(), id, boss.Identity, 0)
		before := used()
		tasks.Turns.Report(&aetherv1.ProgressReport{
			TaskId: id, State: long[:256], Summary: long, Metadata: map[string]string{"k": long[:8<<10]},
			Step: &aetherv1.ProgressStep{Name: long, Detail: long, StepType: long},
		}, owned)
		time.Sleep(2 * time.Second)
		if size := len(tasktest.Stored(t, c, id).LastReport); size < 4000 || size > taskevent.MaxProgress || used()-before != int64(size) {
			t.Errorf("%d bytes are stored, and %d charged", size, used()-before)
		}
		if _, err := tasks.Operator.Erase(t.Context(), store.TaskFilter{Creator: boss.Identity}); err != nil || used() != 0 {
			t.Errorf("%d bytes remain, %v", used(), err)
		}
	})
}

// unwrittenBeats is a store that takes no heartbeat.
type unwrittenBeats struct{ storedTasks }

type storedTasks = store.Tasks

func (unwrittenBeats) BeatTasks(context.Context, []store.TaskBeat) error { return tasktest.ErrDown }

func TestReportCountsBeforeItIsStored(t *testing.T) {
	configure := func(o *task.Options) { o.Store = unwrittenBeats{o.Store} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		worker := c.Start("b", 0).Connect("ag::w::echo::1")
		id := tasktest.CreateTask(t, boss, &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: worker.Identity, ReportTimeoutMs: 3000,
		})
		worker.Next()
		if err := tasktest.Operate(t, worker, aetherv1.TaskOperation_OP_TYPE_CLAIM, id); err != nil {
			t.Fatal(err)
		}
		for range 5 {
			worker.Node.Tasks.Turns.Beat(id)
			time.Sleep(2 * time.Second)
		}
		reporting := tasktest.Stored(t, c, id).State
		time.Sleep(3 * time.Second)
		if silent := tasktest.Stored(t, c, id).State; reporting != store.TaskRunning || silent != store.TaskFailed {
			t.Errorf("the task is %s while it reports, and then %s", reporting, silent)
		}
	})
}

// Followers get no report after the end, so one who begins then depends on the stored report.
func TestLastReportIsStoredBeforeTheResult(t *testing.T) {
	for _, result := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL} {
		t.Run(result.String(), func(t *testing.T) {
			tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
				id := reportAndEnd(t, boss, result)
				if stored := taskevent.DecodeProgress(tasktest.Stored(t, c, id).LastReport, time.Now()); stored.GetMessage() != "page 6" {
					t.Errorf("the stored report is %v", stored)
				}
			})
		})
	}
}

func TestResultCountsIfItsReportCannotBeStored(t *testing.T) {
	configure := func(o *task.Options) { o.Store = unwrittenBeats{o.Store} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		id := reportAndEnd(t, boss, aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		if state := tasktest.Stored(t, c, id).State; state != store.TaskCompleted {
			t.Errorf("the task is %s", state)
		}
	})
}

func reportAndEnd(t *testing.T, worker *tasktest.Session, result aetherv1.TaskOperation_OpType) (id string) {
	id = tasktest.CreateTask(t, worker, &aetherv1.CreateTaskRequest{})
	owned, _, _ := worker.Node.Tasks.Turns.Owned(t.Context(), id, worker.Identity, 0)
	worker.Node.Tasks.Turns.Report(&aetherv1.ProgressReport{TaskId: id, Summary: "page 6"}, owned)
	if err := tasktest.Operate(t, worker, result, id); err != nil {
		t.Fatal(err)
	}
	return id
}
