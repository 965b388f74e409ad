package dispatch_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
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
		ann.call(pool, alice)
		for _, request := range []string{two, `{"Name":"two","Arguments":{}}`, `{"name":"two","list":false}`, `{"list":true,"arguments":null}`} {
			id := ann.call(pool, request)
			time.Sleep(100 * time.Millisecond)
			if tasktest.Stored(t, d.Cluster, id).State == store.TaskQueued {
				t.Fatalf("%s stays queued", request)
			}
			connector.wantRun(request)
		}
		worker := d.server(d.b, "ag::w::echo::2", oneAtATime())
		ann.call(pool, two) // the worker is busy
		connector.WantNone(time.Second)
		worker.wantRun(alice, two)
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
