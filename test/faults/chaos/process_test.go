//go:build integration

package chaos

import (
	"fmt"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/test/faults/chaos/check"
)

// node is one gateway of a deployment. It records the start and the end of each process.
type node struct {
	*testgateway.Gateway
	tb    testing.TB
	rec   *recorder
	index int
	data  string // of an embedded gateway's store

	clients *faultproxy.Proxy
	links   map[string]*faultproxy.Proxy // to "rabbitmq", "redis", "postgres"

	starts atomic.Int32
	up     bool // the history has no end of the latest process
}

// newNode prepares a gateway that logs into dir.
func newNode(tb testing.TB, rec *recorder, dir string, index int, g *testgateway.Gateway) *node {
	g.LogPrefix = filepath.Join(dir, fmt.Sprint("gateway", index))
	return &node{Gateway: g, tb: tb, rec: rec, index: index, clients: faultproxy.New(tb, g.GRPC)}
}

// name returns the name of the current process, which changes with each start.
func (n *node) name() string { return fmt.Sprintf("g%d/%d", n.index, n.starts.Load()) }

// start starts a process and does not wait for it to be ready.
func (n *node) start() {
	n.tb.Helper()
	n.starts.Add(1)
	must(n.tb, n.Launch())
	n.up = true
	n.rec.note(check.Event{Kind: check.Up, Gateway: n.name()})
}

// kill ends the process with SIGKILL and returns when it is gone.
func (n *node) kill() { n.end(syscall.SIGKILL, 0) }

// end ends the process by a signal, and kills it when that takes too long.
func (n *node) end(s syscall.Signal, limit time.Duration) {
	if !n.up {
		return
	}
	n.Signal(s)
	if limit > 0 {
		if err := n.WaitAtMost(limit); err != nil {
			n.tb.Errorf("gateway %s after SIGTERM: %v", n.name(), err)
		}
	}
	n.Kill()
	n.rec.note(check.Event{Kind: check.Down, Gateway: n.name()})
	n.up = false
}

// ready asks /readyz.
func (n *node) ready() bool { return testservices.Ready(n.HTTP, 2*time.Second) }

// awaitReady waits until the gateway is ready. Like a service manager, it restarts a gateway that
// exits meanwhile, for example because its servers were down.
func (n *node) awaitReady(limit time.Duration) {
	n.tb.Helper()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(limit); !n.ready(); <-tick.C {
		n.revive()
		if time.Now().After(deadline) {
			n.tb.Fatalf("gateway %s is not ready after %v; the end of its log:\n%s", n.name(), limit, n.Tail())
		}
	}
}

// revive starts the gateway again if its process ended by itself. It reports
// whether it had.
func (n *node) revive() bool {
	if !n.up || n.Running() {
		return false
	}
	n.end(0, 0)
	n.start()
	return true
}
