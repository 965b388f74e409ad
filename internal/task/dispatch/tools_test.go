package dispatch_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// connector joins an MCP server with the tool "two" to the pool of echo.
func (d *dispatching) connector() *callServer {
	d.t.Helper()
	at, _ := address.Parse(echo)
	document := []byte(`{"initialize":{"capabilities":{}},"lists":{"tools/list":[{"name":"two"}]}}`)
	cards := card.Registry{Store: d.Store}
	if err := cards.Announce(d.t.Context(), at, &aetherv1.AgentCard{Protocol: aetherv1.AgentCard_PROTOCOL_MCP, Document: document}); err != nil {
		d.t.Fatal(err)
	}
	w := &callServer{requester: requester{d.a.NewSession(echo), d.t}}
	w.Apps, w.Worker.Instance, w.Worker.OnlyTools = true, "process", true
	if err := w.Begin(""); err != nil {
		d.t.Fatal(err)
	}
	if err := d.a.Tasks.Turns.ServeCalls(&w.Caller, oneAtATime()); err != nil {
		d.t.Fatal(err)
	}
	return w
}

func TestConnectorGetsAnAmbiguousRequestOnlyWithoutOtherWorkers(t *testing.T) {
	const pool, alice, two = "tb::w::echo", `{"name":"Alice"}`, `{"name":"two"}`
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		connector, ann := d.connector(), d.caller(d.b, "ann")
		for _, request := range []string{two, alice, `{"Name":"two","Arguments":{}}`, `{"name":"two","list":false}`, `{"list":true,"arguments":null}`} {
			id := ann.call(pool, request)
			time.Sleep(100 * time.Millisecond)
			if tasktest.Stored(t, d.Cluster, id).State == store.TaskQueued {
				t.Fatalf("%s stays queued", request)
			}
			connector.wantRun(request)
		}
		worker := d.server(d.b, "ag::w::echo::2", oneAtATime())
		ann.call(pool, alice)
		ann.call(pool, two) // the worker is busy
		connector.WantNone(time.Second)
		worker.wantRun(alice, two)
	})
}

func TestAmbiguousRequestThatHasRunWaitsForItsWorker(t *testing.T) {
	const request = `{"name":"Alice"}`
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		connector, worker := d.connector(), d.server(d.b, "ag::w::echo::2", oneAtATime())
		call := callTo("tb::w::echo", request)
		call.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2}
		tasktest.CreateTask(t, d.caller(d.b, "ann").Session, call)
		worker.start().failWith("the worker restarts")
		worker.End(true)
		connector.WantNone(time.Minute)
		d.server(d.b, "ag::w::echo::3", oneAtATime()).wantRun(request)
	})
}

// supervisor is a launcher that runs the replicas of every address.
type supervisor struct{ dispatch.Launcher }

func (supervisor) Supervised(string) (failure string, ok bool) { return "", true }

func TestAmbiguousRequestWaitsForALaunchedWorker(t *testing.T) {
	const request = `{"name":"two"}`
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		for _, dispatcher := range []*dispatch.Dispatcher{d.a.Tasks.Dispatcher(), d.b.Tasks.Dispatcher()} {
			dispatcher.SetLauncher(supervisor{dispatcher.Launcher()})
		}
		connector := d.connector()
		d.caller(d.b, "ann").call("tb::w::echo", request)
		connector.WantNone(time.Second)
		d.server(d.b, "ag::w::echo::2", oneAtATime()).wantRun(request)
	})
}

// saveStep stores a finished step of the call.
func (c claimed) saveStep(name string) {
	c.by.t.Helper()
	r := &aetherv1.SaveStep{TaskId: c.GetTaskId(), Turn: c.GetTurn(), Step: &aetherv1.CallStep{Name: name}}
	if err := c.by.Node.Tasks.Turns.SaveStep(c.by.t.Context(), &c.by.Caller, r); err != nil {
		c.by.t.Fatal(err)
	}
}

// faultySteps is a store whose reads of steps fail while down is set.
type faultySteps struct {
	healthyTasks
	down *atomic.Bool
}

type healthyTasks = store.Tasks

func (s faultySteps) CallSteps(ctx context.Context, q store.StepQuery) ([]store.CallStep, error) {
	if s.down.Load() {
		return nil, tasktest.ErrDown
	}
	return s.healthyTasks.CallSteps(ctx, q)
}

// Another kind of worker would ignore the steps, and repeat their effects.
func TestAmbiguousRequestStaysWithTheConnectorThatStoredItsSteps(t *testing.T) {
	const request = `{"name":"two"}`
	for name, outage := range map[string]bool{"readable steps": false, "unreadable steps": true} {
		t.Run(name, func(t *testing.T) {
			var down atomic.Bool
			withDispatching(t, func(o *task.Options) { o.Store = faultySteps{o.Store, &down} }, func(t *testing.T, d *dispatching) {
				connector, call := d.connector(), callTo("tb::w::echo", request)
				if err := d.a.Tasks.Turns.ServeCalls(&connector.Caller, resumableSlots(8)); err != nil {
					t.Fatal(err)
				}
				call.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2}
				tasktest.CreateTask(t, d.caller(d.b, "ann").Session, call)
				first := connector.start()
				first.saveStep("check")
				worker := d.server(d.b, "ag::w::echo::2", resumableSlots(1))
				first.failWith("the server has restarted")
				if outage {
					down.Store(true)
					worker.WantNone(sweeps)
					down.Store(false)
				}
				if next := connector.Next(); next.GetTaskId() != first.GetTaskId() || len(worker.Assignments) > 0 {
					t.Errorf("the connector got %v, and the other worker %d calls", next, len(worker.Assignments))
				}
			})
		})
	}
}

func TestAmbiguousRequestWithStepsWaitsForItsBusyConnector(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		connector, call := d.connector(), callTo("tb::w::echo", `{"name":"two"}`)
		if err := d.a.Tasks.Turns.ServeCalls(&connector.Caller, resumableSlots(1)); err != nil {
			t.Fatal(err)
		}
		call.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2}
		tasktest.CreateTask(t, d.caller(d.b, "ann").Session, call)
		first := connector.start()
		first.saveStep("check")
		worker := d.server(d.a, "ag::w::echo::2", resumableSlots(1))
		first.failWith("the server has restarted")
		d.caller(d.b, "bob").call("tb::w::echo", `{"name":"two","arguments":{}}`)
		second := connector.start()
		worker.WantNone(time.Minute)
		second.complete()
		if next := connector.Next(); next.GetTaskId() != first.GetTaskId() {
			t.Errorf("the connector got %v", next)
		}
	})
}
