package chaos

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/test/chaos/check"
)

// node is one gateway of a deployment: a succession of processes on the same ports.
type node struct {
	tb      testing.TB
	rec     *recorder
	index   int
	program string
	args    []string
	env     []string
	dir     string // of its logs
	data    string // of an embedded gateway's store

	grpc, http int
	clients    *faultproxy.Proxy
	links      map[string]*faultproxy.Proxy // to "rabbitmq", "redis", "postgres"

	starts  atomic.Int32
	running *child // nil: it was killed
	ended   []*child
}

// child is one process.
type child struct {
	*testservices.Child
	name string
}

// name returns the name of the current process, which changes with each start.
func (n *node) name() string { return fmt.Sprintf("g%d/%d", n.index, n.starts.Load()) }

// start starts a process and does not wait for it to be ready.
func (n *node) start() {
	n.tb.Helper()
	n.starts.Add(1)
	log := filepath.Join(n.dir, fmt.Sprintf("gateway%d.%d.log", n.index, n.starts.Load()))
	must(n.tb, os.RemoveAll(log)) // an earlier run may have kept it
	started, err := testservices.StartChild(testservices.Command(n.dir, n.env, n.program, n.args...), log)
	must(n.tb, err)
	c := &child{Child: started, name: n.name()}
	n.running = c
	n.rec.note(check.Event{Kind: check.Up, Gateway: c.name})
}

func (n *node) signal(s syscall.Signal) {
	if n.running != nil {
		n.running.Signal(s)
	}
}

// kill ends the process with SIGKILL and returns when it is gone.
func (n *node) kill() { n.end(syscall.SIGKILL, 0) }

// end ends the process by a signal, and kills it when that takes too long.
func (n *node) end(s syscall.Signal, limit time.Duration) {
	c := n.running
	if c == nil {
		return
	}
	n.signal(s)
	if limit > 0 {
		if err := c.WaitAtMost(limit); err != nil {
			n.tb.Errorf("gateway %s after SIGTERM: %v", c.name, err)
		}
	}
	c.Kill()
	n.rec.note(check.Event{Kind: check.Down, Gateway: c.name})
	n.ended, n.running = append(n.ended, c), nil
}

// ready asks /readyz.
func (n *node) ready() bool { return testservices.Ready(local(n.http), 2*time.Second) }

// awaitReady waits until the gateway is ready. Like a service manager, it restarts a gateway that
// exits meanwhile, for example because its servers were down.
func (n *node) awaitReady(limit time.Duration) {
	n.tb.Helper()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(limit); !n.ready(); <-tick.C {
		n.revive()
		if time.Now().After(deadline) {
			n.tb.Fatalf("gateway %s is not ready after %v; the end of its log:\n%s", n.name(), limit, n.running.Tail())
		}
	}
}

// revive starts the gateway again if its process ended by itself. It reports
// whether it had.
func (n *node) revive() bool {
	if n.running == nil || !n.running.Ended() {
		return false
	}
	n.end(0, 0)
	n.start()
	return true
}

// finish stops the gateway and reports the data races and panics in its processes' logs.
func (n *node) finish() {
	n.kill()
	for _, c := range n.ended {
		if err := c.Defects(); err != nil {
			n.tb.Errorf("gateway %s: %v", c.name, err)
		}
	}
}
