//go:build integration

package browser

import (
	"sync"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
)

// gateway is one gateway that keeps its ports across restarts. Pages reach it through a fault
// proxy; agents connect directly.
type gateway struct {
	*testgateway.Gateway
	tb    testing.TB
	name  string
	ca    string // CA certificate file; empty: no TLS
	link  *faultproxy.Proxy
	begun chan struct{} // closed when its first process is ready

	mu      sync.Mutex // serialises the control server's calls
	started bool       // since its last stop
}

// newGateway prepares a gateway. The caller that starts it must call finish before the backends
// stop.
func newGateway(tb testing.TB, name string, env []string, args ...string) *gateway {
	tb.Helper()
	g := testgateway.New(tb, "AETHER_JWT_KEY_FILE="+testkey.File(tb, secret)).With(env...).NewGateway(tb, args...)
	return &gateway{Gateway: g, tb: tb, name: name, link: faultproxy.New(tb, g.HTTP), begun: make(chan struct{})}
}

// origin returns the origin that pages connect to.
func (g *gateway) origin() string {
	if g.ca != "" {
		return "https://" + g.link.Addr()
	}
	return "http://" + g.link.Addr()
}

// start starts a process and waits until it is ready.
func (g *gateway) start() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.started = true
	return g.Start()
}

// stop sends a signal to the process and waits for it to exit.
func (g *gateway) stop(s syscall.Signal) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.started = false
	return g.Stop(s)
}

// finish stops the last process, which must exit cleanly.
func (g *gateway) finish() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.started {
		return
	}
	if err := g.Stop(syscall.SIGTERM); err != nil {
		g.tb.Errorf("gateway %s: %v", g.name, err)
	}
}
