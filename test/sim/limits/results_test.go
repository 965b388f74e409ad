//go:build integration

package limits

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	sdkagent "github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// resultOf returns a task's result, or the code of the error in its place.
func resultOf(task *client.TaskInfo, err error) string {
	var result json.RawMessage
	if err == nil {
		result, err = task.Result()
	}
	return string(result) + string(client.CodeOf(err))
}

// resultInMessage is resultOf for the message about a task's end.
func resultInMessage(t *testing.T, payload string) string {
	t.Helper()
	var end struct {
		Result json.RawMessage `json:"result"`
		Error  string          `json:"result_error"`
	}
	check(t, json.Unmarshal([]byte(payload), &end))
	code, _, _ := strings.Cut(end.Error, ":")
	return string(end.Result) + code
}

// completeWith completes a task. It returns the result that its creator then reads, if the message about the end has the same.
func (c taskCast) completeWith(t *testing.T, op *taskOp) string {
	t.Helper()
	earlier := len(c.boss.texts())
	op.Op = gatewaytest.OpComplete
	wantEqual(t, "the completion's error", c.worker.operate(op).GetError(), "")
	task := c.boss.task(op.GetTaskId())
	wantEqual(t, "the status", task.GetStatus(), aetherv1.TaskStatus_TASK_STATUS_COMPLETED)
	code, _, _ := strings.Cut(task.GetResultError(), ":")
	now(t).within(tick, "the message about the end", func() bool { return len(c.boss.texts()) > earlier })
	wantEqual(t, "the message has the same result", resultInMessage(t, c.boss.texts()[earlier]) == string(task.GetResult())+code, true)
	return string(task.GetResult()) + code
}

// newCastWithOutput returns a cast whose worker may also write events.
func newCastWithOutput(t *testing.T, w *world.World) taskCast {
	c := newTaskCast(t, w)
	c.worker = connect(t, w, w.Gateways[0], agent("writer"), func(i *aetherv1.InitConnection) {
		i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:calls"}, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:tasks"})
	})
	return c
}

// markup returns a JSON text of a size, which an encoder that escapes HTML would make six times as long.
func markup(size int) []byte { return []byte(`"` + strings.Repeat("<", size-2) + `"`) }

func TestOnlyCreatorsTheirReplicasAndOperatorsReadAResult(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		l, ctx := newLab(t, w), t.Context()
		id := l.start()
		_, err := l.worker.CompleteTaskWithResult(ctx, id, "the total")
		check(t, err)
		const result = `"the total"`
		for actor, want := range map[string]string{
			"creator": result, "second creator": result, "sibling": result, "viewer": "", "watcher": "", "staff": "", "stranger": missing, "another pool": missing,
		} {
			wantEqual(t, actor, resultOf(l.actors[actor].Task(ctx, id)), want)
		}
		listed, _, err := l.actors["creator"].Tasks(ctx, client.TaskFilter{})
		wantEqual(t, "an item of a list", resultOf(listed[0], err), string(client.CodeInvalidArgument))

		request := &adminv1.GetTaskRequest{TaskId: id, IncludeEvents: true}
		shown, err := w.Operator(w.Gateways[0]).GetTask(ctx, request)
		check(t, err)
		wantEqual(t, "an operator", string(shown.GetResult()), result)
		token := w.Token(auth.Claims{Kind: auth.KindViewer, Subject: "vera", Workspaces: []string{world.Workspace}})
		shown, err = adminv1.NewAdminClient(w.Host("console").Dial(w.Gateways[0], token)).GetTask(ctx, request)
		check(t, err)
		wantEqual(t, "a viewer of the workspace reads it", strings.Contains(shown.String(), "total"), false)
	})
}

func TestTaskCompletesWithItsResultOrWithTheCause(t *testing.T) {
	for payloadLimit, limit := range map[string]int{"1000000": 256 << 10, "64KiB": 32 << 10} {
		t.Run(payloadLimit, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: map[string]string{"max_payload": payloadLimit}}, func(t *testing.T, w *world.World) {
				c := newCastWithOutput(t, w)
				for name, row := range map[string]struct {
					op   *taskOp
					want string
				}{
					"none":               {&taskOp{}, ""},
					"the largest":        {&taskOp{Result: markup(limit)}, string(markup(limit))},
					"too large":          {&taskOp{Result: markup(limit + 1)}, "ERR_PAYLOAD_TOO_LARGE"},
					"no JSON":            {&taskOp{Result: []byte("{")}, "ERR_INVALID_ARGUMENT"},
					"no UTF-8":           {&taskOp{Result: []byte("\"\xff\"")}, "ERR_INVALID_ARGUMENT"},
					"the worker's cause": {&taskOp{ResultError: "ERR_INVALID_ARGUMENT: \x00" + strings.Repeat("x", 5000)}, "ERR_INVALID_ARGUMENT"},
					"other output": {&taskOp{Turn: 1, Events: []*aetherv1.StoredEvent{
						{Kind: aetherv1.StoredEvent_KIND_DATA, Name: "result", MediaType: "application/json", Data: []byte("1")},
					}}, ""},
				} {
					row.op.TaskId = c.start(c.boss, &newTask{Notify: true})
					if got := c.completeWith(t, row.op); got != row.want {
						t.Errorf("%s: got %.40q", name, got)
					}
				}
			})
		})
	}
}

func TestMisplacedResultIsRejected(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c, one := newCastWithOutput(t, w), []byte("1")
		id := c.start(c.boss, &newTask{})
		for name, op := range map[string]*taskOp{
			"with a failure":  {Op: gatewaytest.OpFail, Result: one},
			"with a cause":    {Op: gatewaytest.OpComplete, Result: one, ResultError: "ERR_INTERNAL: why"},
			"with events":     {Op: gatewaytest.OpComplete, Result: one, Turn: 1, Events: []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT}}},
			"an unknown code": {Op: gatewaytest.OpComplete, ResultError: "why: not"},
		} {
			op.TaskId = id
			code, _, _ := strings.Cut(c.worker.operate(op).GetError(), ":")
			wantEqual(t, name, code, "ERR_INVALID_ARGUMENT")
		}
		wantEqual(t, "the status", c.boss.task(id).GetStatus(), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
	})
}

func TestRetriedTaskHasOnlyTheResultOfItsLastAttempt(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{Notify: true})
		for _, result := range []string{"1", "", "3"} {
			wantEqual(t, "the result", c.completeWith(t, &taskOp{TaskId: id, Result: []byte(result)}), result)
			c.boss.apply(id, gatewaytest.OpRetry)
			wantEqual(t, "the result of the open task", string(c.boss.task(id).GetResult()), "")
			time.Sleep(tick)
			c.worker.apply(id, gatewaytest.OpClaim)
		}
	})
}

func TestResultsCountAgainstTheQuotaAndNeverHoldAnEndBack(t *testing.T) {
	inWorldWith(t, withSmallQuota(), func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		start := func() string { return c.start(c.boss, &newTask{Notify: true}) }
		// A long history has used the room that each task pays for in advance.
		second := c.start(c.boss, &newTask{Notify: true, RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: 2}})
		c.worker.operate(&taskOp{Op: gatewaytest.OpFail, TaskId: second, Reason: strings.Repeat("x", 8000)})
		time.Sleep(5 * time.Second)
		c.worker.apply(second, gatewaytest.OpClaim)
		first, small := start(), start()
		occupy(t, w, world.Workspace, 30)

		// The store has room for this result, and the log has none for its copy.
		wantEqual(t, "the completion's error", c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: first, Result: markup(220_000)}).GetError(), "")
		wantEqual(t, "the size of the result", len(c.boss.task(first).GetResult()), 220_000)
		now(t).within(tick, "the message about the end", func() bool { return len(c.boss.texts()) == 1 })
		wantEqual(t, "the message has the cause", resultInMessage(t, c.boss.texts()[0]) == "ERR_QUOTA_EXCEEDED", true)

		time.Sleep(3 * tick)
		wantEqual(t, "a further result is dropped", c.completeWith(t, &taskOp{TaskId: second, Result: markup(220_000)}) == "ERR_QUOTA_EXCEEDED", true)
		wantEqual(t, "a small result", c.completeWith(t, &taskOp{TaskId: small, Result: []byte("7")}), "7")
	})
}

func TestTaskWithALongHistoryCompletesBeyondTheReserve(t *testing.T) {
	inWorldWith(t, withSmallQuota(), func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: 2}})
		c.worker.operate(&taskOp{Op: gatewaytest.OpFail, TaskId: id, Reason: strings.Repeat("x", 8000)})
		time.Sleep(5 * time.Second)
		c.worker.apply(id, gatewaytest.OpClaim)
		occupy(t, w, world.Workspace, 200)
		wantEqual(t, "the completion's error", c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: id, Result: markup(5000)}).GetError(), "")
		wantEqual(t, "the cause", strings.HasPrefix(c.boss.task(id).GetResultError(), "ERR_QUOTA_EXCEEDED: "), true)
	})
}

func TestRepeatedMessageAboutAnEndHasTheResultAndTheKey(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{TaskType: "sum", Notify: true, IdempotencyKey: "order-7"})
		brokerFaults["killed"](w, true)
		c.boss.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: id, Result: []byte(`{"sum": 3}`)})
		w.Gateways[0].Kill()
		time.Sleep(40 * time.Second)
		brokerFaults["killed"](w, false)
		time.Sleep(recoveryLimit)
		wantEqual(t, "the messages", strings.Join(distinctMessages(w, client.Options{Identity: agent("boss")}), "\n"),
			fmt.Sprintf(`%s task.completed {"task_id":%q,"task_type":"sum","status":"completed","reason":"","key":"order-7","result":{"sum":3}}`, c.boss.address, id))
	})
}

func TestLateCreatorGetsTheResultInItsMessage(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		worker, spec := listen(w, w.Gateways[0], importer), keyedImport()
		spec.Notify = true
		id := mustCreate(t, listen(w, w.Gateways[0], client.User("alice", "1")).Client, spec)
		worker.claim(t, id)
		_, err := worker.CompleteAttemptWithResult(t.Context(), id, 1, 42)
		check(t, err)
		late := listen(w, w.Gateways[0], client.User("alice", "2"))
		mustCreate(t, late.Client, spec)
		m, err := late.Receive(t.Context())
		check(t, err)
		m.Ack()
		wantEqual(t, "the result", resultInMessage(t, string(m.Payload)), "42")
	})
}

func TestResultForAFormerMemberWaitsUntilSheReturns(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		f, worker := &formerMember{World: w, t: t}, listen(w, w.Gateways[0], importer)
		alice := listen(w, w.Gateways[0], client.User("alice", "tab"), func(c *auth.Claims) { c.ExpiresAt = time.Now().Add(tokenLife) })
		id := mustCreate(t, alice.Client, client.TaskSpec{Pool: "importer", Notify: true})
		worker.claim(t, id)
		check(t, alice.Close(t.Context()))
		time.Sleep(tokenLife + tick)
		_, err := worker.CompleteTaskWithResult(t.Context(), id, 42)
		check(t, err)

		elsewhere := f.signIn("tab", otherWorkspace, w.Gateways[1])
		f.wantHandled()
		check(t, elsewhere.Close(t.Context()))
		f.signIn("tab", world.Workspace, w.Gateways[1])
		now(t).within(5*tick, "the message", f.got.has(1))
		wantEqual(t, "the result", resultInMessage(t, f.got.all()[0]), "42")
	})
}

// isResultGone returns a function that reports whether the store has deleted the event with a task's result.
func isResultGone(t *testing.T, w *world.World, id string) func() bool {
	return func() bool {
		_, found, err := w.Database.Store().LastTaskEvent(t.Context(), id, store.EventData)
		check(t, err)
		return !found
	}
}

func TestErasureOfTheCreatorDeletesTheResult(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.alice, &newTask{})
		c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: id, Result: []byte("42")})
		gone := isResultGone(t, w, id)
		wantEqual(t, "the result is gone before the erasure", gone(), false)
		_, err := w.Operator(w.Gateways[0]).EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "alice"})
		check(t, err)
		now(t).within(5*time.Minute, "the result is gone", gone)
	})
}

func TestRetentionDeletesAResultWithItsTaskAndFreesItsQuota(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"tasks.completed_retention": "1m"}}, func(t *testing.T, w *world.World) {
		const size = 250_000
		c := newTaskCast(t, w)
		occupied := func() int64 {
			usage, err := w.Database.Store().UsageOf(t.Context(), world.Workspace)
			check(t, err)
			return usage.Total()
		}
		id := c.start(c.boss, &newTask{})
		c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: id, Result: markup(size)})
		time.Sleep(30 * time.Second)
		wantEqual(t, "the size of the result before its retention ends", len(c.boss.task(id).GetResult()), size)
		wantEqual(t, "the result counts against the quota", occupied() > size, true)

		now(t).within(15*time.Minute, "the result is gone", isResultGone(t, w, id))
		wantEqual(t, "the task", c.boss.task(id), nil)
		now(t).within(time.Minute, "the quota is free", func() bool { return occupied() < size/10 })
	})
}

// serveDoubling runs a worker of the pool importer, whose handler takes some time to double a number.
func serveDoubling(w *world.World, takes time.Duration) {
	var a sdkagent.Agent
	sdkagent.OnTaskResult(&a, "double", func(ctx context.Context, _ *client.TaskRun, n int) (any, error) {
		world.Sleep(ctx, takes)
		switch n {
		case -1:
			return nil, errors.New("it is negative")
		case -2:
			return func() {}, nil
		case -3:
			return nil, nil
		case -4:
			return "four", nil
		}
		return 2 * n, nil
	})
	o := client.Options{Identity: importer, MaxTasks: 64}
	a.Configure(&o)
	w.Host("worker").MustConnect(o, w.Gateways[0])
}

func createDoubling(t *testing.T, c *client.Client, n int) string {
	return mustCreate(t, c, client.TaskSpec{Pool: "importer", Type: "double", Payload: fmt.Append(nil, n), Attempts: 1})
}

func TestWaitReturnsEachEndInOrderAcrossAKill(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		serveDoubling(w, time.Minute)
		creator := w.Host("creator").MustConnect(client.Options{Identity: agent("boss")}, w.Gateways[1], w.Gateways[0])
		var ids []string
		for n := -4; n < 40; n++ {
			ids = append(ids, createDoubling(t, creator, n))
		}
		time.AfterFunc(30*time.Second, w.Gateways[1].Kill)
		ends, err := sdkagent.WaitTasks[int](t.Context(), creator, ids...)
		check(t, err)
		for i, want := range []string{"cannot be decoded as int", "has no result", "cannot be encoded as JSON", "ended as failed"} {
			wantEqual(t, fmt.Sprint(ends[i].Err, " says: ", want), strings.Contains(fmt.Sprint(ends[i].Err), want), true)
		}
		wantEqual(t, "the status after a value that is no JSON", ends[2].Status, client.TaskCompleted)
		for n, end := range ends[4:] {
			wantEqual(t, "the end", end, sdkagent.TaskEnd[int]{ID: ids[4+n], Status: client.TaskCompleted, Result: 2 * n})
		}
		optional, err := sdkagent.WaitTasks[*int](t.Context(), creator, ids[1])
		check(t, errors.Join(err, optional[0].Err))
	})
}

func TestCreatorWaitsForTheNoticeAndAReplicaPolls(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		const takes = time.Minute
		serveDoubling(w, takes)
		backend := client.Task(world.Workspace, "backend")
		creator, sibling := listen(w, w.Gateways[1], backend), listen(w, w.Gateways[1], backend)
		for waiter, slack := range map[*listener]time.Duration{creator: atOnce, sibling: 5 * time.Second} {
			id, began := createDoubling(t, creator.Client, 2), time.Now()
			tasks, err := waiter.WaitTasks(t.Context(), id)
			check(t, err)
			wantEqual(t, "the result", resultOf(tasks[0], nil), "4")
			if late := time.Since(began) - takes; late > slack {
				t.Errorf("the wait has ended %v after the task, want at most %v", late, slack)
			}
		}

		open := createDoubling(t, creator.Client, 2)
		_, err := creator.WaitTasks(t.Context(), open, "unknown")
		wantEqual(t, "a wait for an unknown task", client.CodeOf(err), client.CodeNotFound)
		brief, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err = creator.WaitTasks(brief, open)
		wantEqual(t, "a wait ends with its context", errors.Is(err, context.DeadlineExceeded), true)
		task, err := creator.Task(t.Context(), open)
		check(t, err)
		wantEqual(t, "the task after both waits", task.Status, client.TaskRunning)
	})
}
