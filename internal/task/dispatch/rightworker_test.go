package dispatch_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func withAttempts(n int32) *request {
	r := plainTask(echoTasks, "retried")
	r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: n}
	return r
}

func TestNextAttemptPrefersAnotherWorker(t *testing.T) {
	for name, end := range map[string]func(d *dispatching, old *tasktest.Session, id string){
		"after a failure": func(d *dispatching, old *tasktest.Session, id string) { d.operate(old, id, opFail) },
		"after a retry": func(d *dispatching, old *tasktest.Session, id string) {
			d.rewrite(id, func(t *store.Task) { t.MaxAttempts = 1 })
			d.operate(old, id, opFail)
			d.operate(d.caller(d.a, "ann").Session, id, aetherv1.TaskOperation_OP_TYPE_RETRY)
		},
	} {
		for _, far := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", on another gateway=", far), func(t *testing.T) {
				withDispatching(t, nil, func(t *testing.T, d *dispatching) {
					const busy = "ag::w::echo::busy"
					ann, old := d.caller(d.a, "ann"), d.slotWorker(d.a, echo, 8)
					id := tasktest.CreateTask(t, ann.Session, withAttempts(3))
					d.wantReceived(old, "retried")
					other := d.slotWorker(map[bool]*tasktest.Node{false: d.a, true: d.b}[far], busy, 8)
					ann.queueTasks(busy, 3)
					d.wantReceived(other, "0", "1", "2")
					d.operate(old, id, opClaim)
					end(d, old, id)
					old.WantNone(sweeps)
					d.wantReceived(other, "retried")
				})
			})
		}
	}
}

func TestNextAttemptWaitsForNoOtherWorkerAndNeedsNoPromptClaim(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		const full = "ag::w::echo::full"
		ann, w := d.caller(d.a, "ann"), d.slotWorker(d.a, echo, 8)
		d.slotWorker(d.b, full, 1)
		ann.queueTasks(full, 1)
		id := tasktest.CreateTask(t, ann.Session, withAttempts(2))
		d.operate(w, w.Next().GetTaskId(), opFail)
		w.Next()
		w.WantNone(time.Minute) // a worker of the base protocol may never claim
		if task := tasktest.Stored(t, d.Cluster, id); task.AssignedTo != echo || task.Turn != 2 {
			t.Errorf("the task has left its worker: %+v", task)
		}
	})
}

// service begins the session of a service that works for all workspaces, with one slot.
func (d *dispatching) service(n *tasktest.Node, specifier string) *tasktest.Session {
	a, _ := address.Parse("sv::echo::" + specifier)
	w := n.NewSession(a.String())
	w.Principal, w.Implementation = acl.Principal{Kind: acl.Service, Address: a, Workspaces: acl.All()}, "echo"
	w.Worker.Principal, w.Worker.Implementation, w.Worker.Instance, w.Worker.MaxTasks = w.Principal, "echo", "process", 1
	if err := w.Begin(""); err != nil {
		d.t.Fatal(err)
	}
	synctest.Wait()
	return w
}

// finishNext completes the task that a worker must have got at once, and returns its payload.
func (d *dispatching) finishNext(w *tasktest.Session) string {
	d.t.Helper()
	if synctest.Wait(); len(w.Assignments) == 0 {
		d.t.Fatalf("%s is idle", w.Identity)
	}
	return d.runNext(w)
}

func TestWorkspacesOfAServiceTakeTurns(t *testing.T) {
	for _, far := range []bool{false, true} {
		t.Run(fmt.Sprint("on another gateway=", far), func(t *testing.T) {
			withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
				w := d.service(map[bool]*tasktest.Node{false: d.a, true: d.b}[far], "1")
				create := func(workspace string, n int) {
					creator := d.a.Connect("ag::" + workspace + "::boss::1")
					for range n {
						tasktest.CreateTask(t, creator, plainTask(echoTasks, workspace))
					}
				}
				create("large", 12)
				create("medium", 2)
				create("small", 1)
				var order []string
				for range 15 {
					order = append(order, d.finishNext(w))
					create("large", 1)
				}
				want := []string{"large", "large", "medium", "small", "large", "medium", "large", "large"}
				if !slices.Equal(order[:len(want)], want) {
					t.Errorf("the order is %q", order)
				}
			})
		})
	}
}

// Reading a queue takes a while here, during which another workspace asks for the free slot.
func TestBusyWorkspaceDoesNotTakeAnothersTurn(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		w, large, small := d.service(d.a, "1"), d.a.Connect("ag::large::boss::1"), d.a.Connect("ag::small::boss::1")
		tasktest.CreateTask(t, large, plainTask(echoTasks, "large"))
		time.Sleep(time.Second)
		tasktest.CreateTask(t, small, plainTask(echoTasks, "small"))
		time.Sleep(time.Second)
		d.runNext(w)
		tasktest.CreateTask(t, large, plainTask(echoTasks, "large"))
		if got := []string{d.runNext(w), d.runNext(w)}; !slices.Equal(got, []string{"small", "large"}) {
			t.Errorf("the order is %q", got)
		}
	})
}

func TestWorkspaceWhoseWorkIsGoneBlocksNoReplicaOfAService(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		replicas := []*tasktest.Session{d.service(d.a, "1"), d.service(d.a, "2")}
		creators := map[string]*tasktest.Session{}
		create := func(workspace string) string {
			creators[workspace] = d.a.Connect("ag::" + workspace + "::boss::1")
			return tasktest.CreateTask(t, creators[workspace], plainTask(echoTasks, workspace))
		}
		create("first")
		create("first")
		gone := create("gone")
		create("last")
		d.operate(creators["gone"], gone, aetherv1.TaskOperation_OP_TYPE_CANCEL)
		d.finishNext(replicas[0])
		if got := d.finishNext(replicas[0]); got != "last" {
			t.Errorf("the service got the task of %s", got)
		}
		d.finishNext(replicas[1])
		create("new")
		create("newer")
		d.finishNext(replicas[0])
		d.finishNext(replicas[1])
	})
}

func TestNewTaskDoesNotOvertakeTheQueueOfItsTarget(t *testing.T) {
	var costs queueCosts
	withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
		w, ann := d.slotWorker(d.a, echo, 1), d.caller(d.a, "ann")
		time.Sleep(time.Second)
		ann.queueTasks(echo, 2)
		d.runNext(w) // the gateway now reads the queue, which takes a while
		ann.taskFor("", echo, "new")
		if got := []string{d.runNext(w), d.runNext(w)}; !slices.Equal(got, []string{"1", "new"}) {
			t.Errorf("the order is %q", got)
		}
		time.Sleep(time.Second)
		if task := tasktest.Stored(t, d.Cluster, ann.taskFor("", echo, "alone")); task.AssignedTo != echo || task.Rev != 1 {
			t.Errorf("without a backlog, a task is not stored as assigned: %+v", task)
		}
	})
}
