package dispatch_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func fairQueues(o *task.Options) { o.FairQueues, o.MaxOpen, o.Maintenance = true, 20_000, nil }

func TestCustomersOfAPoolTakeTurns(t *testing.T) {
	const boss, other = "ag::w::boss::1", "ag::w::boss::2"
	type job struct{ text, creator, viewer string } // a text with "!" has a high priority
	for name, x := range map[string]struct {
		off  bool
		old  int // tasks without a customer
		jobs []job
		want string
	}{
		"by age without the setting": {off: true, jobs: []job{{"a1", "alice", ""}, {"a2", "alice", ""}, {"b1", "bob", ""}}, want: "a1 a2 b1"},
		"windows":                    {jobs: []job{{"a1", "alice", ""}, {"a2", "us::alice::2", ""}, {"a3", "alice", ""}, {"b1", "bob", ""}, {"b2", "bob", ""}}, want: "a1 b1 a2 b2 a3"},
		"viewers":                    {jobs: []job{{"a1", boss, "alice"}, {"a2", "alice", ""}, {"b1", boss, "bob"}, {"c1", boss, ""}}, want: "a1 b1 c1 a2"},
		"replicas":                   {jobs: []job{{"a1", "ta::w::import::1", ""}, {"a2", "ta::w::import::2", ""}, {"b1", boss, ""}, {"c1", other, ""}}, want: "a1 b1 c1 a2"},
		"a user's priority":          {jobs: []job{{"b1", "bob", ""}, {"b2", "bob", ""}, {"a1", "alice", ""}, {"a2!", "alice", ""}, {"a3!", boss, "alice"}}, want: "b1 a2! b2 a3! a1"},
		"an agent's priority":        {jobs: []job{{"a1", "alice", ""}, {"b1!", boss, ""}, {"b2!", boss, ""}}, want: "b1! b2! a1"},
		"rows without a customer":    {old: 3, jobs: []job{{"b1", "bob", ""}, {"b2", "bob", ""}}, want: "b1 00000 b2 00001 00002"},
	} {
		for _, slots := range []int{1, 8} {
			t.Run(fmt.Sprint(name, ", slots=", slots), func(t *testing.T) {
				withDispatching(t, func(o *task.Options) { o.FairQueues, o.Maintenance = !x.off, nil }, func(t *testing.T, d *dispatching) {
					if x.old > 0 {
						d.storeBacklog(x.old, "")
					}
					for _, j := range x.jobs {
						r, creator := plainTask(echoTasks, j.text), d.caller(d.b, j.creator)
						r.Viewer, creator.Apps = j.viewer, false
						if strings.HasSuffix(j.text, "!") {
							r.Priority = aetherv1.TaskPriority_TASK_PRIORITY_HIGH
						}
						tasktest.CreateTask(t, creator.Session, r)
					}
					w := d.slotWorker(d.a, echo, slots)
					var order []string
					for range x.old + len(x.jobs) {
						order = append(order, d.runNext(w))
					}
					if got := strings.Join(order, " "); got != x.want {
						t.Errorf("got %s, want %s", got, x.want)
					}
				})
			})
		}
	}
}

func TestTaskPassesAnotherCustomersBacklogOnTwoGateways(t *testing.T) {
	withDispatching(t, fairQueues, func(t *testing.T, d *dispatching) {
		d.storeBacklog(testtier.Size(200, 10_000), "us::alice::")
		workers := []*tasktest.Session{d.slotWorker(d.a, echo, 1), d.slotWorker(d.b, "ag::w::echo::2", 1)}
		for _, n := range []*tasktest.Node{d.a, d.b, d.b, d.a} {
			d.runNext(workers[0])
			d.runNext(workers[1])
			tasktest.CreateTask(t, d.caller(n, "bob").Session, plainTask(echoTasks, "bob"))
			for ahead := 0; d.runNext(workers[ahead%2]) != "bob"; ahead++ {
				if ahead == 4 {
					t.Fatal("five of Alice's tasks have started before Bob's")
				}
			}
		}
	})
}

// One read of a queue covers only 16 customers.
func TestManyCustomersTakeTurns(t *testing.T) {
	withDispatching(t, fairQueues, func(t *testing.T, d *dispatching) {
		const customers = 40
		d.storeBacklog(100, "us::alice::")
		for i := range customers {
			tasktest.CreateTask(t, d.caller(d.a, fmt.Sprint("user", i)).Session, plainTask(echoTasks, "other"))
		}
		w, others := d.slotWorker(d.a, echo, 4), 0
		for range customers + 4 {
			if d.runNext(w) == "other" {
				others++
			}
		}
		if others != customers {
			t.Errorf("only %d customers have had a turn", others)
		}
	})
}

// Customer numbers ascend, so the part of the queue that the reads have not reached yet never ends.
func TestNewCustomersDoNotStarveAWaitingOne(t *testing.T) {
	withDispatching(t, fairQueues, func(t *testing.T, d *dispatching) {
		const waiting = 40
		arrived := 0
		arrive := func() {
			arrived++
			tasktest.CreateTask(t, d.caller(d.a, fmt.Sprintf("user%03d", arrived)).Session, plainTask(echoTasks, "new"))
			time.Sleep(time.Millisecond)
		}
		for range waiting {
			arrive()
		}
		w := d.slotWorker(d.a, echo, 1)
		d.runNext(w)
		tasktest.CreateTask(t, d.caller(d.a, "alice").Session, plainTask(echoTasks, "alice"))
		for ahead := 0; d.runNext(w) != "alice"; ahead++ {
			if ahead == 2*waiting {
				t.Fatalf("Alice came after %d customers, and still waits after %d", waiting, ahead)
			}
			arrive()
		}
	})
}

// losingPeers lose both tries of the first assignment to another gateway.
type losingPeers struct {
	dispatch.Peers
	tries *atomic.Int64
}

func (p losingPeers) Call(ctx context.Context, to, kind string, request []byte) ([]byte, error) {
	if kind == "task.hand" && p.tries.Add(1) <= 2 {
		return nil, context.DeadlineExceeded
	}
	return p.Peers.Call(ctx, to, kind, request)
}

func TestFailedAssignmentCostsACustomerNoTurn(t *testing.T) {
	var tries atomic.Int64
	withDispatching(t, func(o *task.Options) {
		o.FairQueues, o.Peers = true, losingPeers{o.Peers, &tries}
		tasktest.NoSweeps(o)
	}, func(t *testing.T, d *dispatching) {
		w := d.slotWorker(d.b, echo, 1)
		time.Sleep(time.Second)
		ofAlice := d.storeBacklog(1, "us::alice::")
		d.a.Tasks.Dispatcher().Dispatch(&ofAlice)
		if got := received(w); len(got) > 0 || tries.Load() != 2 {
			t.Fatalf("the assignment was not lost, and the worker has %v", got)
		}
		tasktest.CreateTask(t, d.caller(d.a, "bob").Session, plainTask(echoTasks, "bob"))
		if got := d.runNext(w); got != ofAlice.ID {
			t.Errorf("the task %q has passed Alice's", got)
		}
	})
}
