package e2e

import (
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// gateway is a deployment: a gateway and its storage. Its process may be killed and restarted.
type gateway struct {
	mode     string // "dev" or "serve"
	env      []string
	args     []string
	browsers *sync.Map  // if set, users connect as browsers; records the tests that did so
	*process            // the running one
	past     []*process // killed or stopped processes
}

// common holds the settings of every test gateway: no limits, because tests send at full speed, and
// a short heartbeat interval.
var common = []string{
	"AETHER_RATE_MESSAGES=0", "AETHER_RATE_BYTES=0", "AETHER_ADMISSION_RATE=0",
	"AETHER_SESSION_HEARTBEAT_INTERVAL=1s", "AETHER_WORKSPACES_AUTO_CREATE=true",
	"AETHER_OPS_ADDR=off",
}

// startDev starts `gateway dev` in a directory of its own.
func startDev(tb testing.TB) *gateway {
	tb.Helper()
	g := &gateway{
		mode: "dev", env: append([]string{"AETHER_JWT_KEY_FILE=" + keyFile(tb)}, common...),
		args: []string{"dev", "--data-dir", tb.TempDir(), "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"},
	}
	g.begin(tb)
	return g
}

// starting bounds the gateways that start at once. Each declares streams and
// opens a dozen connections; a slow broker would let a crowd of them time out.
var starting = make(chan struct{}, 2)

// startServe starts `gateway serve` on a broker and a database, with more
// settings.
func startServe(tb testing.TB, broker, database string, env ...string) *gateway {
	tb.Helper()
	g := &gateway{
		mode: "serve",
		env: append([]string{
			"AETHER_JWT_KEY_FILE=" + keyFile(tb), "AETHER_RABBITMQ_STREAM_URL=" + broker, "AETHER_POSTGRES_URL=" + database,
		}, common...),
		args: []string{"serve", "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"},
	}
	g.env = append(g.env, env...)
	starting <- struct{}{}
	defer func() { <-starting }()
	if _, stderr, code, err := command(g.env, "migrate", "up"); err != nil || code != 0 {
		tb.Fatalf("gateway migrate up: exit %d, %v\n%s", code, err, stderr)
	}
	g.begin(tb)
	return g
}

// begin starts the first process. When the test ends the last one must end
// cleanly.
func (g *gateway) begin(tb testing.TB) {
	tb.Helper()
	g.process = launch(tb, g.env, g.args...)
	tb.Cleanup(func() {
		g.terminate()
		g.awaitExit()
		for _, p := range append(g.past, g.process) {
			p.finish()
		}
	})
}

// restart starts a new process on the data of the previous one, which must have ended. The ports
// change.
func (g *gateway) restart() {
	g.tb.Helper()
	g.past = append(g.past, g.process)
	g.process = launch(g.tb, g.env, g.args...)
}

// kill ends the process with SIGKILL. It clears the addresses, because another test's gateway may
// get the ports.
func (g *gateway) kill() {
	g.Kill()
	g.grpc, g.http = "", ""
}

// ready reports whether /readyz succeeds.
func (g *gateway) ready() bool { return testservices.Ready(g.http, patience) }

// awaitReady waits until /readyz reports the given state.
func (g *gateway) awaitReady(tb testing.TB, ready bool) {
	tb.Helper()
	if !eventually(patience, func() bool { return g.ready() == ready }) {
		tb.Fatalf("readiness is still %v after %v", !ready, patience)
	}
}

// eventually polls a condition and reports whether it became true in time.
func eventually(within time.Duration, yes func() bool) bool {
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(patience); !yes(); <-tick.C {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}
