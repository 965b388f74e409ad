package task_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// newReplica returns a worker of the pool backend, which only creates tasks.
func newReplica(n *tasktest.Node, name string) *tasktest.Session {
	s := n.NewSession("ta::w::backend::" + name)
	s.Apps = true
	return s
}

func keyedImport() *aetherv1.CreateTaskRequest {
	return &aetherv1.CreateTaskRequest{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "importer", IdempotencyKey: "order-7"}
}

// failedImport has a new replica create a task, and makes that fail.
func failedImport(t *testing.T, n *tasktest.Node, replica string) string {
	t.Helper()
	s := newReplica(n, replica)
	id := tasktest.CreateTask(t, s, keyedImport())
	if err := tasktest.Operate(t, s, aetherv1.TaskOperation_OP_TYPE_FAIL, id); err != nil {
		t.Fatal(err)
	}
	return id
}

func retryAsOperator(t *testing.T, n *tasktest.Node, id string) (warning string) {
	t.Helper()
	moved, err := n.Tasks.Operator.Command(t.Context(), id, machine.Command{Event: machine.Retry})
	if err != nil || moved.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_QUEUED {
		t.Fatal(moved, err)
	}
	return moved.Warning
}

func TestRetryTakesTheKeyBackUnlessAnotherTaskHoldsIt(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		n := boss.Node
		first, second := failedImport(t, n, "1"), failedImport(t, n, "2")
		if own := tasktest.CreateTask(t, newReplica(n, "1"), keyedImport()); first == second || own != first {
			t.Fatalf("the failed task %s is %s for another process, and %s for its creator", first, second, own)
		}
		if warning := retryAsOperator(t, n, first); warning != "" {
			t.Errorf("the key was free, but: %s", warning)
		}
		if warning := retryAsOperator(t, n, second); !strings.Contains(warning, "now belongs to "+first) {
			t.Errorf("the warning is %q", warning)
		}
		if got := tasktest.CreateTask(t, newReplica(n, "3"), keyedImport()); got != first {
			t.Errorf("a new process gets %s, want the retried %s", got, first)
		}
		for _, op := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_CANCEL, aetherv1.TaskOperation_OP_TYPE_RETRY} {
			if err := tasktest.Operate(t, newReplica(n, "3"), op, first); err != nil {
				t.Fatal(err)
			}
		}
		if tasktest.Stored(t, c, first).SharedKey == "" {
			t.Error("a creator's retry has not taken the key back")
		}
	})
}

func TestBulkRetrySkipsATaskWhoseKeyAnotherHolds(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		n := boss.Node
		retryAll := func(dryRun bool) (retried, skipped []operator.Retried) {
			results, _, err := n.Tasks.Operator.RetryCalls(t.Context(), operator.BulkRetry{Filter: store.TaskFilter{NoCalls: true}, DryRun: dryRun}, "")
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range results {
				if r.Skipped == "" {
					retried = append(retried, r)
				} else {
					skipped = append(skipped, r)
				}
			}
			return retried, skipped
		}
		for i := range 4 {
			failedImport(t, n, fmt.Sprint(i))
		}
		retried, skipped := retryAll(false)
		if len(retried) != 1 || len(skipped) != 3 {
			t.Fatalf("of four equal tasks, %v are retried and %v skipped", retried, skipped)
		}
		for _, dryRun := range []bool{true, false} {
			if again, skipped := retryAll(dryRun); len(again) != 0 || len(skipped) != 3 || !strings.Contains(skipped[0].Skipped, retried[0].ID+" now holds its idempotency key") {
				t.Errorf("dry run %v: %v are retried and %v skipped", dryRun, again, skipped)
			}
		}
		if state := tasktest.Stored(t, c, skipped[0].ID).State; state != store.TaskFailed {
			t.Errorf("a skipped task is %s", state)
		}
	})
}

// keyLookups runs a function after the next lookup that has only a shared key, and returns its error.
type keyLookups struct {
	healthyTasks
	after *atomic.Pointer[func() error]
}

type healthyTasks = store.Tasks

func (s keyLookups) ExistingTask(ctx context.Context, t *store.Task) (store.Task, bool, error) {
	found, ok, err := s.healthyTasks.ExistingTask(ctx, t)
	if t.ID == "" && t.IdempotencyKey == "" {
		if after := s.after.Swap(nil); after != nil {
			err = (*after)()
		}
	}
	return found, ok, err
}

func TestRetryThatLosesTheRaceForItsKeyRunsWithoutIt(t *testing.T) {
	var after atomic.Pointer[func() error]
	configure := func(o *task.Options) { o.Store = keyLookups{o.Store, &after} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		failed, winner := failedImport(t, boss.Node, "1"), ""
		retryFails := func(when string, lookup func() error) {
			after.Store(&lookup)
			_, err := boss.Node.Tasks.Operator.Command(t.Context(), failed, machine.Command{Event: machine.Retry})
			if c.StoreDown.Store(false); err == nil || err.Code != wireerr.Unavailable || tasktest.Stored(t, c, failed).State != store.TaskFailed {
				t.Fatalf("when %s fails, the retry returns %v", when, err)
			}
		}
		retryFails("the lookup", func() error { return tasktest.ErrDown })
		retryFails("the write", func() error { c.StoreDown.Store(true); return nil })

		after.Store(new(func() error {
			winner = tasktest.CreateTask(t, newReplica(boss.Node, "2"), keyedImport())
			return nil
		}))
		if warning := retryAsOperator(t, boss.Node, failed); winner == failed || !strings.Contains(warning, "now belongs to "+winner) {
			t.Errorf("the winner is %s, and the warning %q", winner, warning)
		}
	})
}

// noticeLog is a router that records the notices to each recipient, and can lose them.
type noticeLog struct {
	task.Router
	lose   atomic.Bool
	mu     sync.Mutex
	states map[string][]string
}

func (l *noticeLog) install(o *task.Options) {
	l.Router, l.states, o.Router = o.Router, map[string][]string{}, l
}

func (l *noticeLog) Notify(u *aetherv1.ProgressUpdate, stored func()) error {
	if l.lose.Load() {
		return nil
	}
	l.mu.Lock()
	l.states[u.GetRecipient()] = append(l.states[u.GetRecipient()], u.GetState())
	l.mu.Unlock()
	return l.Router.Notify(u, stored)
}

func (l *noticeLog) of(s *tasktest.Session) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Join(l.states[s.Identity], " ")
}

func TestEachOfManyCreatorsGetsTheEnd(t *testing.T) {
	var log noticeLog
	tasktest.WithBoss(t, log.install, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		replicas, ids := make([]*tasktest.Session, 60), make([]string, 60)
		var all sync.WaitGroup
		for i := range replicas {
			replicas[i] = newReplica(boss.Node, fmt.Sprint(i))
			all.Go(func() {
				response, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), &replicas[i].Caller, keyedImport())
				if ids[i] = response.GetTaskId(); err != nil || response.GetNoticeFollows() {
					t.Error(response, err)
				}
			})
		}
		all.Wait()
		if err := tasktest.Operate(t, replicas[0], aetherv1.TaskOperation_OP_TYPE_CANCEL, ids[0]); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		for i, s := range replicas {
			if ids[i] != ids[0] || log.of(s) != "cancelled" {
				t.Errorf("replica %d has the task %s and the notices %q", i, ids[i], log.of(s))
			}
		}
	})
}

func TestRepeaterGetsThePresentStateEvenIfTheLogLosesIt(t *testing.T) {
	var log noticeLog
	tasktest.WithBoss(t, log.install, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		first, worker := newReplica(boss.Node, "first"), boss.Node.Connect("ta::w::importer::1")
		id := tasktest.CreateTask(t, first, keyedImport())
		work := func(op aetherv1.TaskOperation_OpType) {
			if err := tasktest.Operate(t, worker, op, id); err != nil {
				t.Fatal(err)
			}
		}
		repeat := func(name string, lost bool) *tasktest.Session {
			s := newReplica(boss.Node, name)
			log.lose.Store(lost)
			defer log.lose.Store(false)
			response, err := s.Node.Tasks.Creation.CreateFor(t.Context(), &s.Caller, keyedImport())
			if err != nil || response.GetTaskId() != id || !response.GetNoticeFollows() {
				t.Fatal(response, err)
			}
			return s
		}
		worker.Next()
		work(aetherv1.TaskOperation_OP_TYPE_CLAIM)
		during, overtaken := repeat("during", false), repeat("overtaken", true)
		work(aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		later, unlucky := repeat("later", false), repeat("unlucky", true)
		synctest.Wait()
		if log.of(later) != "completed" {
			t.Errorf("at once, a later creator has %q", log.of(later))
		}
		time.Sleep(time.Minute)
		for s, want := range map[*tasktest.Session]string{
			first: "running completed", during: "running completed", overtaken: "completed", later: "completed", unlucky: "completed",
		} {
			if log.of(s) != want {
				t.Errorf("%s has the notices %q, want %q", s.Identity, log.of(s), want)
			}
		}
		if repeat("first", false); log.of(first) != "running completed completed" {
			t.Errorf("a creator that has lost its response gets %q", log.of(first))
		}
	})
}

func TestEndedReminderWithAnotherTimeIsLogged(t *testing.T) {
	var log strings.Builder
	logged := func(o *task.Options) {
		o.Logger = slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
	}
	tasktest.WithBoss(t, logged, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		for _, creator := range []*tasktest.Session{boss, newReplica(boss.Node, "1")} {
			reminder := keyedImport()
			reminder.StartAtMs = time.Now().Add(time.Hour).UnixMilli()
			moved := proto.CloneOf(reminder)
			moved.StartAtMs++
			id := tasktest.CreateTask(t, creator, reminder)
			warns := func(r *aetherv1.CreateTaskRequest) bool {
				log.Reset()
				if got := tasktest.CreateTask(t, creator, r); got != id {
					t.Errorf("the key returns %s, want %s", got, id)
				}
				return strings.Contains(log.String(), "put the time into the key") && strings.Contains(log.String(), id)
			}
			if warns(moved) {
				t.Error("a reminder that still waits causes the warning")
			}
			if err := tasktest.Operate(t, creator, aetherv1.TaskOperation_OP_TYPE_CANCEL, id); err != nil {
				t.Fatal(err)
			}
			if warns(reminder) || !warns(moved) {
				t.Errorf("%s: only another time must cause the warning", creator.Identity)
			}
		}
	})
}
