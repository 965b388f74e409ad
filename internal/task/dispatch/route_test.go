package dispatch_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/turn"
)

// spreadPool is a pool with one worker on some gateways, and a caller on the first gateway.
type spreadPool struct {
	*tasktest.Cluster
	t       *testing.T
	nodes   []*tasktest.Node
	caller  *tasktest.Session
	queries traffic
	claimed chan claimedCall
}

type claimedCall struct {
	id string
	by *tasktest.Session
}

func (c claimedCall) operate(t *testing.T, op aetherv1.TaskOperation_OpType) bool {
	return c.by.Node.Tasks.Turns.Operate(t.Context(), &c.by.Caller, &aetherv1.TaskOperation{Op: op, TaskId: c.id, Turn: 1}).GetSuccess()
}

// newSpreadPool puts the workers on the last gateways. Each has served a call.
func newSpreadPool(t *testing.T, gateways, withWorkers int, slots uint32, changes ...func(*task.Options)) *spreadPool {
	p := &spreadPool{Cluster: tasktest.NewCluster(t), t: t, claimed: make(chan claimedCall, 1000)}
	p.Configure = func(o *task.Options) {
		o.Store, o.Maintenance = tap{tappedTasks: o.Store, queries: &p.queries}, nil // no sweep repairs a missed call
		for _, change := range changes {
			change(o)
		}
	}
	for i := range gateways {
		p.nodes = append(p.nodes, p.Start(fmt.Sprint("g", i), 0))
	}
	p.caller = p.nodes[0].Connect("ag::w::boss::1")
	for _, n := range p.nodes[gateways-withWorkers:] {
		w := p.serve(n, &aetherv1.ServeCalls{Concurrency: slots})
		p.call(toAgent(w.Identity))
		p.complete(p.next())
	}
	time.Sleep(5 * time.Second) // a new gateway sends to all
	p.call()
	p.complete(p.next())
	p.queries.take()
	p.Notices.Store(0)
	return p
}

// serve adds a worker that claims each call at once.
func (p *spreadPool) serve(n *tasktest.Node, r *aetherv1.ServeCalls) *tasktest.Session {
	w := n.NewSession("ag::w::bot::" + n.Self().ID)
	w.Worker.Instance = "process"
	w.Worker.Deliver = func(m *aetherv1.DownstreamMessage) bool {
		go func() {
			if c := (claimedCall{m.GetTaskAssignment().GetTaskId(), w}); c.operate(p.t, aetherv1.TaskOperation_OP_TYPE_CLAIM) {
				p.claimed <- c
			}
		}()
		return true
	}
	if w.Begin("") != nil || n.Tasks.Turns.ServeCalls(&w.Caller, r) != nil {
		p.t.Fatal("the worker does not serve")
	}
	synctest.Wait()
	return w
}

func toAgent(identity string) func(*aetherv1.CreateTaskRequest) {
	return func(r *aetherv1.CreateTaskRequest) {
		r.AssignmentMode, r.TargetAgentId, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, identity, ""
	}
}

func (p *spreadPool) call(changes ...func(*aetherv1.CreateTaskRequest)) string {
	r := &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "bot",
		Call: &aetherv1.CallRequest{}, IdempotencyKey: uuid.NewString(),
	}
	for _, change := range changes {
		change(r)
	}
	created, err := p.caller.Node.Tasks.Creation.CreateFor(p.t.Context(), &p.caller.Caller, r)
	if err != nil {
		p.t.Error(err)
	}
	return created.GetTaskId()
}

func (p *spreadPool) next() (c claimedCall) {
	p.t.Helper()
	select {
	case c = <-p.claimed:
	case <-time.After(time.Second):
		p.t.Fatal("no worker has claimed a call")
	}
	synctest.Wait()
	return c
}

func (p *spreadPool) complete(c claimedCall) {
	if !c.operate(p.t, aetherv1.TaskOperation_OP_TYPE_COMPLETE) {
		p.t.Error("the completion failed")
	}
	synctest.Wait()
}

func TestNoticesOfACallDoNotGrowWithTheGateways(t *testing.T) {
	const calls = 10
	for _, c := range []struct{ gateways, withWorkers, notices int }{{2, 1, 4}, {10, 1, 4}, {50, 1, 4}, {10, 9, 10}, {50, 20, 10}} {
		t.Run(fmt.Sprintf("%d gateways, %d with workers", c.gateways, c.withWorkers), func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				p := newSpreadPool(t, c.gateways, c.withWorkers, 1)
				want := func(what string, notices int, changes ...func(*aetherv1.CreateTaskRequest)) {
					for range calls {
						p.call(changes...)
						p.complete(p.next())
					}
					if n := int(p.Notices.Swap(0)); n != calls*notices {
						t.Errorf("%d %s took %d notices, want %d each", calls, what, n, notices)
					}
				}
				agent := toAgent(fmt.Sprint("ag::w::bot::g", c.gateways-1))
				want("calls to the pool", c.notices)
				want("calls to an agent", 4, agent)
				p.queries.want(t, map[string]int{"write": 4 * calls})
			})
		})
	}
}

func TestTaskAndItsProgressSpareGatewaysWithoutAFollower(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c, progress := tasktest.NewCluster(t), &traffic{}
		for i := range 8 {
			c.Start(fmt.Sprint("idle", i), 0)
		}
		boss, worker := c.Start("home", 0).Connect("ag::w::boss::1"), c.Start("work", 0).Connect("ag::w::bot::1")
		time.Sleep(5 * time.Second)
		c.Notices.Store(0)
		r := &aetherv1.CreateTaskRequest{}
		toAgent(worker.Identity)(r)
		created, _ := boss.Node.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, r)
		report := func() {
			worker.Node.Tasks.Turns.Report(&aetherv1.ProgressReport{TaskId: created.GetTaskId()}, turn.Ownership{Workspace: "w"})
			time.Sleep(2 * time.Second)
		}
		if report(); c.Notices.Load() != 3 {
			t.Errorf("%d notices, want the request, the response and the transition", c.Notices.Load())
		}
		follow := &aetherv1.TaskSubscriptionOperation{Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: created.GetTaskId()}
		boss.Node.Tasks.Queries.Subscribe(t.Context(), &boss.Caller, follow, func(e *aetherv1.TaskEvent) { progress.add(fmt.Sprint(e.GetProgress() != nil)) })
		report()
		progress.want(t, map[string]int{"true": 2}) // the stored report, and the new one
	})
}

func TestLinkedCallsAcrossGatewaysStartWithOneWrite(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		p := newSpreadPool(t, 2, 2, 1)
		parent := p.call(toAgent("ag::w::bot::g0"))
		p.caller = p.next().by
		for link := range aetherv1.CallParent_Link_name {
			p.queries.take()
			p.call(func(r *aetherv1.CreateTaskRequest) {
				r.Call.Parent = &aetherv1.CallParent{TaskId: parent, Turn: 1, Link: aetherv1.CallParent_Link(link)}
			})
			child := p.next()
			stored, _, _ := p.Store.Task(t.Context(), child.id)
			if n := p.queries.take()["write"]; n != 1 || stored.ParentID != parent {
				t.Errorf("link %d: %d writes, and the parent %q", link, n, stored.ParentID)
			}
			p.complete(child)
		}
	})
}

func TestFullPoolIsSearchedAtABoundedRateAndMissesNoSlot(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const withWorkers, calls = 15, 10
		p := newSpreadPool(t, withWorkers+1, withWorkers, 1)
		var last claimedCall
		for range withWorkers {
			p.call()
			last = p.next()
		}
		p.Notices.Store(0)
		var queued []string
		for range calls {
			queued = append(queued, p.call())
			time.Sleep(time.Millisecond)
		}
		if n := p.Notices.Load(); n > 6*calls+2*withWorkers {
			t.Errorf("%d queued calls took %d notices", calls, n)
		}
		for _, id := range queued {
			p.complete(last)
			if last = p.next(); last.id != id {
				t.Fatal("a call has overtaken", id)
			}
		}
		for range 3 { // the backoff hides the one free slot
			time.Sleep(time.Second)
			p.call()
			synctest.Wait()
			p.complete(last)
			p.complete(p.next())
			p.call()
			last = p.next()
		}
	})
}

func TestNewCallDoesNotOvertakeThoseThatAnotherGatewayHasQueued(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		p := newSpreadPool(t, 3, 1, 1)
		p.call()
		running, queued := p.next(), p.call()
		p.caller = p.nodes[1].Connect(p.caller.Identity) // another caller could have the next turn
		p.CallQueuesDown.Store(true)
		p.complete(running)
		p.CallQueuesDown.Store(false)
		if late := p.call(); p.next().id != queued {
			t.Error("the first call is", late)
		}
	})
}

func TestFirstWorkerOfAGatewayGetsItsShare(t *testing.T) {
	for name, c := range map[string]struct {
		lost  bool
		slots uint32
		after time.Duration
	}{
		"at once":                                {false, 2, 0},
		"without its notice, later":              {true, 2, 9 * time.Second},
		"without its notice, if others are full": {true, 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				p := newSpreadPool(t, 3, 1, c.slots)
				p.call()
				p.next()
				p.NoticesLost.Store(c.lost)
				w := p.serve(p.nodes[1], &aetherv1.ServeCalls{Concurrency: 1})
				p.NoticesLost.Store(false)
				time.Sleep(time.Second + c.after)
				if p.call(); p.next().by != w {
					t.Error("the busy worker got the call")
				}
			})
		})
	}
}

func TestWhenBusyOfOneWorkerHoldsForItsPool(t *testing.T) {
	for caller := range 2 {
		t.Run(fmt.Sprint("caller on gateway ", caller), func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				p := newSpreadPool(t, 2, 1, 2)
				p.serve(p.nodes[0], &aetherv1.ServeCalls{Concurrency: 1, WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_QUEUE})
				p.caller = p.nodes[caller].Connect("ag::w::boss::2")
				inChat := func(r *aetherv1.CreateTaskRequest) { r.ContextId = "chat" }
				p.call(inChat)
				first, second := p.next(), p.call(inChat)
				if time.Sleep(time.Second); len(p.claimed) > 0 {
					t.Fatal("two calls of the conversation run")
				}
				if p.complete(first); p.next().id != second {
					t.Error("another call runs")
				}
			})
		})
	}
}

func TestEndOfAParallelCallAdmitsABlockedOne(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		p := newSpreadPool(t, 2, 1, 2)
		p.call(func(r *aetherv1.CreateTaskRequest) { r.ContextId = "chat" })
		first := p.next()
		p.call(func(r *aetherv1.CreateTaskRequest) {
			r.ContextId, r.Call.WhenBusy = "chat", aetherv1.WhenBusy_WHEN_BUSY_QUEUE
		})
		if time.Sleep(time.Second); len(p.claimed) > 0 {
			t.Fatal("two calls of the conversation run")
		}
		p.complete(first)
		p.next()
	})
}
