package dispatch_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const storeDelay = 10 * time.Millisecond

// slowQueue is a store that counts the work of queues. Its writes and its reads of queues respond after storeDelay.
type slowQueue struct {
	tappedTasks
	*queueCosts
}

type queueCosts struct{ commits, writes, rows, payloadBytes atomic.Int64 }

// configure leaves the gateways without the sweeps that would hide a queue that is not served.
func (c *queueCosts) configure(o *task.Options) {
	o.Store = slowQueue{o.Store, c}
	tasktest.NoSweeps(o)
}

func (s slowQueue) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	if !writes[0].Create {
		s.commits.Add(1)
		s.writes.Add(int64(len(writes)))
		time.Sleep(storeDelay)
	}
	return s.tappedTasks.SaveTasks(ctx, writes)
}

func (s slowQueue) QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error) {
	tasks, err := s.tappedTasks.QueuedTasks(ctx, f, limit)
	s.rows.Add(int64(len(tasks)))
	time.Sleep(storeDelay)
	return tasks, err
}

func (s slowQueue) SmallPayloads(ctx context.Context, ids []string, maxBytes int) (map[string][]byte, error) {
	payloads, err := s.tappedTasks.SmallPayloads(ctx, ids, maxBytes)
	for _, payload := range payloads {
		s.payloadBytes.Add(int64(len(payload)))
	}
	return payloads, err
}

const echoTasks = "tb::w::echo"

func plainTask(to, text string) *request {
	r := callTo(to, text)
	r.Call = nil
	return r
}

// queueTasks creates n tasks, and returns their payloads.
func (r requester) queueTasks(to string, n int) (texts []string) {
	for i := range n {
		texts = append(texts, fmt.Sprint(i))
		tasktest.CreateTask(r.t, r.Session, plainTask(to, texts[i]))
	}
	return texts
}

func (d *dispatching) slotWorker(n *tasktest.Node, identity string, slots int) *tasktest.Session {
	w := n.NewSession(identity)
	w.Worker.Instance, w.Worker.MaxTasks = "process", slots
	if err := w.Begin(""); err != nil {
		d.t.Fatal(err)
	}
	return w
}

// received returns the payloads of the assignments that a worker has got after a second.
func received(w *tasktest.Session) (texts []string) {
	for time.Sleep(time.Second); len(w.Assignments) > 0; {
		texts = append(texts, string(w.Next().GetPayload()))
	}
	return texts
}

// runNext completes a worker's next task, and returns its payload.
func (d *dispatching) runNext(w *tasktest.Session) string {
	a := w.Next()
	for _, op := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_COMPLETE} {
		if err := tasktest.Operate(d.t, w, op, a.GetTaskId()); err != nil {
			d.t.Fatal(err)
		}
	}
	return string(a.GetPayload())
}

func TestQueuedTasksShareCommitsAndArriveInOrder(t *testing.T) {
	for _, to := range []string{echoTasks, echo} {
		t.Run(to, func(t *testing.T) {
			var costs queueCosts
			withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
				want := d.caller(d.a, "alice").queueTasks(to, 40)[:32]
				if got := received(d.slotWorker(d.a, echo, 32)); !slices.Equal(got, want) || costs.commits.Load() > 2 {
					t.Errorf("after %d commits, the worker has %v", costs.commits.Load(), got)
				}
			})
		})
	}
}

func TestLargePayloadsAreAssignedAloneAndInOrder(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		large := strings.Repeat("x", 300<<10)
		want := []string{"a", "", large + "1", large + "2", "b", "c"}
		for _, text := range want {
			tasktest.CreateTask(t, d.caller(d.a, "alice").Session, plainTask(echoTasks, text))
		}
		if got := received(d.slotWorker(d.a, echo, 8)); !slices.Equal(got, want) || costs.payloadBytes.Load() != 3 {
			t.Errorf("the group has read %d bytes, and the worker has %.3q", costs.payloadBytes.Load(), got)
		}
	})
}

// slowAdoption is a store that takes long to list the tasks of one identity's earlier sessions.
type slowAdoption struct {
	tappedTasks
	identity string
}

func (s slowAdoption) AssignedTasks(ctx context.Context, identities []string, limit int) ([]store.Task, error) {
	if slices.Contains(identities, s.identity) {
		time.Sleep(5 * storeDelay)
	}
	return s.tappedTasks.AssignedTasks(ctx, identities, limit)
}

// A full worker that has just reconnected seems to have room, until its gateway has read its earlier tasks.
func TestReconnectOfAFullWorkerKeepsTheOrderOfItsPool(t *testing.T) {
	withDispatching(t, func(o *task.Options) {
		o.Store = slowAdoption{o.Store, echo}
		tasktest.NoSweeps(o)
	}, func(t *testing.T, d *dispatching) {
		full := d.slotWorker(d.a, echo, 2)
		time.Sleep(time.Second)
		texts := d.caller(d.a, "alice").queueTasks(echoTasks, 5)
		for range 2 {
			if err := tasktest.Operate(t, full, aetherv1.TaskOperation_OP_TYPE_CLAIM, full.Next().GetTaskId()); err != nil {
				t.Fatal(err)
			}
		}
		full.End(false)
		d.slotWorker(d.a, echo, 2)
		other := d.slotWorker(d.b, "ag::w::echo::2", 1)
		if got := []string{d.runNext(other), d.runNext(other), d.runNext(other)}; !slices.Equal(got, texts[2:]) {
			t.Errorf("the other worker has got %v, want %v", got, texts[2:])
		}
	})
}

func TestTwoGatewaysDoNotCompeteForAQueue(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		workers := []*tasktest.Session{d.slotWorker(d.a, echo, 16), d.slotWorker(d.b, "ag::w::echo::2", 16)}
		time.Sleep(time.Second)
		first := d.storeBacklog(40, "")
		for _, n := range []*tasktest.Node{d.b, d.a} {
			n.Tasks.Dispatcher().Dispatch(&first)
			synctest.Wait()
		}
		for _, w := range workers {
			if got := received(w); len(got) != 16 || !slices.IsSorted(got) {
				t.Errorf("%s has %v", w.Identity, got)
			}
		}
		if commits, writes, rows := costs.commits.Load(), costs.writes.Load(), costs.rows.Load(); commits > 4 || writes != 32 || rows != 33 {
			t.Errorf("%d commits, %d writes and %d rows", commits, writes, rows)
		}
	})
}

// storeBacklog stores queued tasks of a customer without a gateway's knowledge, and returns the first.
func (d *dispatching) storeBacklog(n int, customer string) store.Task {
	writes := make([]*store.TaskWrite, n)
	for i := range writes {
		id := fmt.Sprintf("%05d", i)
		writes[i] = &store.TaskWrite{Create: true, Task: store.Task{
			ID: id, RootID: id, Workspace: "w", Implementation: "echo", Mode: store.TaskPool, State: store.TaskQueued, MaxAttempts: 1, NotifiedRev: 1,
			Creator: "us::alice::1", Customer: customer, Payload: []byte(id), CreatedAt: time.Now(), ChangedAt: time.Now(),
			Priority: int32(aetherv1.TaskPriority_TASK_PRIORITY_NORMAL),
		}}
	}
	if err := d.Store.SaveTasks(d.t.Context(), writes); err != nil {
		d.t.Fatal(err)
	}
	time.Sleep(time.Millisecond)
	return writes[0].Task
}

func TestFreedSlotReadsLittleButPassesRejectedTasks(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		d.storeBacklog(70, "")
		w := d.slotWorker(d.a, echo, 1)
		d.runNext(w)
		time.Sleep(time.Second)
		if rows := costs.rows.Load(); rows != 4 {
			t.Errorf("two assignments have read %d rows", rows)
		}
		for range 4 {
			if err := tasktest.Operate(t, w, aetherv1.TaskOperation_OP_TYPE_REJECT, w.Next().GetTaskId()); err != nil {
				t.Fatal(err)
			}
		}
		if got := d.runNext(w); got != "00005" {
			t.Errorf("the worker got %s", got)
		}
	})
}

func TestTaskForAnIdlePoolIsStoredAsAssigned(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		w := d.slotWorker(d.a, echo, 4)
		synctest.Wait()
		for _, n := range []*tasktest.Node{d.a, d.b} {
			r := plainTask(echoTasks, "job")
			r.IdempotencyKey = n.Self().ID
			created, err := n.Tasks.Creation.CreateFor(t.Context(), tasktest.Person("alice"), r)
			if err != nil || created.GetStatus() != "pending_pool" {
				t.Fatal(created, err)
			}
			again, err := d.caller(n, "alice").try(r)
			got, row := received(w), tasktest.Stored(t, d.Cluster, created.GetTaskId())
			if err != nil || again != row.ID || !slices.Equal(got, []string{"job"}) || row.Rev != 1 {
				t.Errorf("through %s, the worker got %v after %d writes; the retry: %s, %v", n.Self().ID, got, row.Rev, again, err)
			}
		}
	})
}

// The tasks arrive at every moment of the rounds, also while a read that has missed the previous task is in flight.
func TestNewTaskOvertakesNoQueuedOne(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		want := []string{d.storeBacklog(1, "").ID}
		w := d.slotWorker(d.a, echo, 64)
		synctest.Wait()
		want = append(want, d.caller(d.a, "alice").queueTasks(echoTasks, 60)...)
		if got := received(w); !slices.Equal(got, want) {
			t.Errorf("the worker has %v", got)
		}
	})
}

// failingQueue is a store that fails to assign the first task of [dispatching.storeBacklog] a number of times.
type failingQueue struct {
	tappedTasks
	failures *atomic.Int64
}

func (s failingQueue) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	assignsFirst := func(w *store.TaskWrite) bool { return w.Task.ID == "00000" && w.Task.State == store.TaskAssigned }
	if slices.ContainsFunc(writes, assignsFirst) && s.failures.Add(-1) >= 0 {
		return errors.New("the store has refused the write")
	}
	return s.tappedTasks.SaveTasks(ctx, writes)
}

func TestOnlyATaskThatKeepsFailingIsOvertaken(t *testing.T) {
	for failures, want := range map[int64][]string{1: {"00000", "00001"}, 1000: {"00001", "00002"}} {
		t.Run(fmt.Sprint(failures, " failures"), func(t *testing.T) {
			var left atomic.Int64
			left.Store(failures)
			withDispatching(t, func(o *task.Options) { o.Store = failingQueue{o.Store, &left} }, func(t *testing.T, d *dispatching) {
				d.storeBacklog(3, "")
				w := d.slotWorker(d.a, echo, 1)
				if got := []string{d.runNext(w), d.runNext(w)}; !slices.Equal(got, want) {
					t.Errorf("the order is %q, want %q", got, want)
				}
			})
		})
	}
}

// hungQueue is a store whose reads of queues time out.
type hungQueue struct{ tappedTasks }

func (hungQueue) QueuedTasks(ctx context.Context, _ store.TaskFilter, _ int) ([]store.Task, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestGatewayWithAHungStoreDoesNotKeepOthersFromAQueue(t *testing.T) {
	withDispatching(t, func(o *task.Options) {
		if o.Presence.Self().ID == "a" {
			o.Store = hungQueue{o.Store}
		}
	}, func(t *testing.T, d *dispatching) {
		d.storeBacklog(20, "")
		d.slotWorker(d.a, "ag::w::echo::2", 1)
		synctest.Wait()
		w, began := d.slotWorker(d.b, echo, 1), time.Now()
		for range 19 {
			d.runNext(w)
		}
		if took := time.Since(began); took > 4*time.Second {
			t.Errorf("the tasks took %v", took)
		}
	})
}

func TestSilentGatewayDoesNotStallALocalWorker(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		d.storeBacklog(4, "")
		d.NoticesLost.Store(true)
		if got := received(d.slotWorker(d.a, echo, 4)); len(got) != 4 {
			t.Errorf("after a second, the worker has %v", got)
		}
	})
}

// slowPeers are gateways that take 300 ms to name their free slots.
type slowPeers struct{ dispatch.Peers }

func (p slowPeers) Call(ctx context.Context, to, kind string, request []byte) ([]byte, error) {
	if kind == "task.willing" {
		select {
		case <-time.After(300 * time.Millisecond):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return p.Peers.Call(ctx, to, kind, request)
}

func TestGatewayWithoutAFreeWorkerWaitsForASlowGateway(t *testing.T) {
	withDispatching(t, func(o *task.Options) {
		o.Peers = slowPeers{o.Peers}
		tasktest.NoSweeps(o)
	}, func(t *testing.T, d *dispatching) {
		w := d.slotWorker(d.b, echo, 1)
		time.Sleep(time.Second)
		queued := d.storeBacklog(1, "")
		d.a.Tasks.Dispatcher().Dispatch(&queued)
		if got := received(w); len(got) != 1 {
			t.Errorf("after a second, the worker has %v", got)
		}
	})
}
