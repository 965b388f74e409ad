package task_test

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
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

func TestTaskKeepsItsKeyThroughItsEndAndARetry(t *testing.T) {
	for _, end := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_CANCEL} {
		t.Run(end.String(), func(t *testing.T) {
			tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
				creator := newReplica(boss.Node, "first")
				first := tasktest.CreateTask(t, creator, keyedImport())
				for _, op := range []aetherv1.TaskOperation_OpType{end, aetherv1.TaskOperation_OP_TYPE_RETRY} {
					if err := tasktest.Operate(t, creator, op, first); err != nil {
						t.Fatal(err)
					}
					creator = newReplica(boss.Node, op.String())
					if got := tasktest.CreateTask(t, creator, keyedImport()); got != first {
						t.Errorf("after %v, a new process gets %s, want %s", op, got, first)
					}
				}
			})
		})
	}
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
