package dispatch_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// dispatching is two gateways whose callers and workers a test drives step by step.
type dispatching struct {
	*tasktest.Cluster
	t    *testing.T
	a, b *tasktest.Node
}

func withDispatching(t *testing.T, configure func(*task.Options), test func(*testing.T, *dispatching)) {
	tasktest.Virtual(t, func(t *testing.T) {
		d := &dispatching{Cluster: tasktest.NewCluster(t), t: t}
		d.Configure = configure
		d.a, d.b = d.Start("a", 0), d.Start("b", 0)
		time.Sleep(time.Second)
		test(t, d)
	})
}

// withEachQueue runs a test for the two addresses of the worker echo.
func withEachQueue(t *testing.T, test func(t *testing.T, d *dispatching, to string)) {
	t.Parallel()
	for name, to := range map[string]string{"target": echo, "pool": "tb::w::echo"} {
		t.Run(name, func(t *testing.T) {
			withDispatching(t, nil, func(t *testing.T, d *dispatching) { test(t, d, to) })
		})
	}
}

// requester is a session that makes calls.
type requester struct {
	*tasktest.Session
	t *testing.T
}

// caller returns a session on a gateway. A name without a prefix is a user.
func (d *dispatching) caller(n *tasktest.Node, name string) requester {
	if !strings.Contains(name, "::") {
		name = "us::" + name + "::1"
	}
	s := n.NewSession(name)
	s.Apps, s.Worker = true, nil
	a, _ := address.Parse(name)
	if kind, ok := map[address.Prefix]acl.Kind{address.PrefixUser: acl.User, address.PrefixService: acl.Service}[a.Prefix()]; ok {
		s.Principal = acl.Principal{Kind: kind, Address: a, Workspace: "w", Workspaces: acl.All()}
	}
	return requester{s, d.t}
}

func callTo(to, text string) *request {
	r := &request{AssignmentMode: targeted, TargetAgentId: to, Call: &aetherv1.CallRequest{}, Payload: []byte(text)}
	if pool, ok := strings.CutPrefix(to, "tb::w::"); ok {
		r.AssignmentMode, r.TargetAgentId, r.TargetImplementation = pooled, "", pool
	}
	return r
}

func (r requester) try(call *request) (string, *wireerr.Error) {
	response, err := r.Node.Tasks.Creation.CreateFor(r.t.Context(), &r.Caller, call)
	return response.GetTaskId(), err
}

// call makes a call for each text, and returns the id of the last.
func (r requester) call(to string, texts ...string) (id string) {
	r.t.Helper()
	for _, text := range texts {
		id = tasktest.CreateTask(r.t, r.Session, callTo(to, text))
	}
	return id
}

func (r requester) callWith(priority aetherv1.TaskPriority, to, text string) {
	r.t.Helper()
	call := callTo(to, text)
	call.Priority = priority
	tasktest.CreateTask(r.t, r.Session, call)
}

// callServer is a worker that serves calls. released receives its ReleaseCall frames.
type callServer struct {
	requester
	released chan *aetherv1.ReleaseCall
}

func (d *dispatching) server(n *tasktest.Node, identity string, serve *aetherv1.ServeCalls) *callServer {
	d.t.Helper()
	w := &callServer{requester{n.NewSession(identity), d.t}, make(chan *aetherv1.ReleaseCall, 64)}
	w.Apps, w.Worker.Instance = true, "process"
	w.Worker.Notify = func(m *aetherv1.DownstreamMessage) {
		if r := m.GetReleaseCall(); r != nil && len(w.released) < cap(w.released) {
			w.released <- r
		}
	}
	if err := w.Begin(""); err != nil {
		d.t.Fatal(err)
	}
	if err := n.Tasks.Turns.ServeCalls(&w.Caller, serve); err != nil {
		d.t.Fatal(err)
	}
	synctest.Wait()
	return w
}

func oneAtATime() *aetherv1.ServeCalls { return &aetherv1.ServeCalls{Concurrency: 1} }

// claimed is a turn of a call that a worker has claimed.
type claimed struct {
	*aetherv1.TaskAssignment
	by *callServer
}

// start claims the worker's next call. The assignment must not have waited for a sweep.
func (w *callServer) start() claimed {
	w.t.Helper()
	synctest.Wait()
	if len(w.Assignments) == 0 {
		w.t.Fatalf("%s has no assignment", w.Identity)
	}
	c := claimed{<-w.Assignments, w}
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM})
	return c
}

func (c claimed) do(op *aetherv1.TaskOperation) {
	c.by.t.Helper()
	op.TaskId, op.Turn = c.GetTaskId(), c.GetTurn()
	if err := c.by.Node.Tasks.Turns.Apply(c.by.t.Context(), &c.by.Caller, op); err != nil {
		c.by.t.Fatal(err)
	}
	synctest.Wait()
}

func (c claimed) text() string { return string(c.GetPayload()) }

func (c claimed) complete() {
	c.by.t.Helper()
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE})
}

// run completes the worker's next n calls, and returns their texts.
func (w *callServer) run(n int) (texts []string) {
	w.t.Helper()
	for range n {
		c := w.start()
		texts = append(texts, c.text())
		time.Sleep(time.Millisecond)
		c.complete()
	}
	return texts
}

func (w *callServer) wantRun(texts ...string) {
	w.t.Helper()
	if got := w.run(len(texts)); !slices.Equal(got, texts) {
		w.t.Errorf("%s ran %q, want %q", w.Identity, got, texts)
	}
}

// rewrite changes a stored task behind the gateways' backs.
func (d *dispatching) rewrite(id string, change func(*store.Task)) {
	d.t.Helper()
	call := tasktest.Stored(d.t, d.Cluster, id)
	change(&call)
	if _, done, err := storetest.UpdateTask(d.t.Context(), d.Store, call); !done || err != nil {
		d.t.Fatal(done, err)
	}
}

func TestAnotherUsersCallGetsTheNextFreeSlot(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		const queued, duration = 2000, 2 * time.Second
		w, ann := d.server(d.a, echo, oneAtATime()), d.caller(d.b, "ann")
		d.repeatCall(ann.call(to, "0", "1", "2", "3"), queued-3)
		for i, n := range []*tasktest.Node{d.b, d.a, d.b} {
			running, began := w.start(), time.Now()
			d.caller(n, "bob").call(to, "bob")
			time.Sleep(duration)
			running.complete()
			next := w.start()
			if took := time.Since(began); running.text() != fmt.Sprint(i) || next.text() != "bob" || took >= 2*duration {
				t.Fatalf("call %s ran, and call %s started after %v", running.text(), next.text(), took)
			}
			next.complete()
		}
	})
}

func TestCallersTakeTurnsAndKeepTheirOrder(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		d.caller(d.a, "zoe").call(to, "z1", "z2")
		d.caller(d.b, "us::zoe::2").call(to, "z3", "z4")
		d.caller(d.b, "ann").call(to, "a1", "a2")
		web := d.caller(d.a, "sv::web::1")
		web.EndUser = "x"
		web.call(to, "x1", "x2", "x3")
		web.EndUser = "y"
		web.call(to, "y1")
		d.server(d.b, echo, oneAtATime()).wantRun("z1", "a1", "x1", "y1", "z2", "a2", "x2", "z3", "x3", "z4")
	})
}

func TestFreeSlotsAreSharedAmongCallers(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		d.caller(d.a, "ann").call(to, slices.Repeat([]string{"ann"}, 10)...)
		d.caller(d.a, "bob").call(to, "bob", "bob")
		w, started := d.server(d.b, echo, &aetherv1.ServeCalls{Concurrency: 6}), map[string]int{}
		for len(w.Assignments) > 0 {
			started[w.start().text()]++
		}
		if started["ann"] != 4 || started["bob"] != 2 {
			t.Errorf("started %v", started)
		}
	})
}

func TestEveryOneOfManyCallersGetsItsTurn(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		const callers = 2*store.MaxCallers + 3
		for i := range callers {
			name := fmt.Sprint("u", i)
			d.caller(d.a, name).call(to, name, name, name)
		}
		served := map[string]int{}
		for _, name := range d.server(d.b, echo, oneAtATime()).run(3 * callers / 2) {
			served[name]++
		}
		for i := range callers {
			if n := served[fmt.Sprint("u", i)]; n < 1 || n > 2 {
				t.Errorf("caller %d had %d turns in one and a half rounds", i, n)
			}
		}
	})
}

func TestPriorityOfAUserOrdersOnlyTheUsersCalls(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		const low, high = aetherv1.TaskPriority_TASK_PRIORITY_LOW, aetherv1.TaskPriority_TASK_PRIORITY_PREEMPT
		ann, web, boss := d.caller(d.a, "ann"), d.caller(d.a, "sv::web::1"), d.caller(d.b, "ag::w::boss::1")
		boss.callWith(low, to, "boss low")
		d.caller(d.b, "bob").callWith(low, to, "bob low")
		ann.call(to, "ann")
		ann.callWith(high, to, "ann high")
		web.EndUser = "x"
		web.call(to, "x")
		web.callWith(high, to, "x high")
		boss.callWith(high, to, "boss high")
		d.server(d.b, echo, oneAtATime()).wantRun("boss high", "bob low", "ann high", "x high", "ann", "x", "boss low")
	})
}

func TestCallThatNeedsAResumableHandlerBlocksNoOther(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		ann := d.caller(d.a, "ann")
		for range 3 {
			d.rewrite(ann.call(to, "begun"), func(c *store.Task) { c.Replay.Required = true })
		}
		ann.call(to, "first", "second")
		plain := d.server(d.b, echo, oneAtATime())
		plain.wantRun("first", "second")
		plain.WantNone(10 * time.Second)
		ann.call(to, "third")
		plain.wantRun("third")

		successor := cmp.Or(callTo(to, "").GetTargetAgentId(), "ag::w::echo::2")
		if successor == echo {
			plain.End(true)
		}
		d.server(d.a, successor, &aetherv1.ServeCalls{Concurrency: 1, Resumable: true}).wantRun("begun", "begun", "begun")
		plain.WantNone(time.Second)
	})
}

func TestCallThatAPoolsWorkerHasRejectedBlocksNoOther(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		ann := d.caller(d.a, "ann")
		for range 3 {
			d.rewrite(ann.call("tb::w::echo", "rejected"), func(c *store.Task) { c.Missed = echo })
		}
		ann.call("tb::w::echo", "first", "second")
		d.server(d.b, echo, oneAtATime()).wantRun("first", "second")
	})
}

// slowSaves is a store whose writes of tasks take 100 ms.
type slowSaves struct{ promptStore }

type promptStore = store.Tasks

func (s slowSaves) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	time.Sleep(100 * time.Millisecond)
	return s.promptStore.SaveTasks(ctx, writes)
}

func TestPageOfAQueueIsAssignedAtOnce(t *testing.T) {
	t.Parallel()
	for _, to := range []string{echo, echoPool} {
		t.Run(to, func(t *testing.T) {
			withDispatching(t, func(o *task.Options) { o.Store = slowSaves{o.Store} }, func(t *testing.T, d *dispatching) {
				d.caller(d.b, "ann").call(to, make([]string, 60)...)
				w := d.server(d.a, echo, &aetherv1.ServeCalls{Concurrency: 50})
				time.Sleep(350 * time.Millisecond)
				if n := len(w.Assignments); n != 50 {
					t.Errorf("the worker got %d calls in the time of three writes", n)
				}
			})
		})
	}
}
