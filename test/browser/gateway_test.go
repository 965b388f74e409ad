package browser

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// gateway is one gateway that keeps its ports across restarts. Pages reach it through a fault
// proxy; agents connect directly.
type gateway struct {
	tb         testing.TB
	name       string
	env, args  []string
	dir        string
	ca         string // CA certificate file; empty: no TLS
	grpc, http string // its own ports
	link       *faultproxy.Proxy
	begun      chan struct{} // closed when its first process is ready

	mu     sync.Mutex          // serialises the control server's calls
	now    *testservices.Child // nil while it is stopped
	starts int
}

// newGateway prepares a gateway. The caller that starts it must call finish before the backends
// stop.
func newGateway(tb testing.TB, name string, env []string, args ...string) *gateway {
	tb.Helper()
	g := &gateway{tb: tb, name: name, dir: tb.TempDir(), grpc: testservices.FreeAddr(tb), http: testservices.FreeAddr(tb), begun: make(chan struct{})}
	g.env = append([]string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + g.dir, "GORACE=atexit_sleep_ms=10 exitcode=0",
		"AETHER_JWT_KEY_FILE=" + keyFile, "AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_OPS_ADDR=off",
	}, env...)
	g.args = append(args, "--grpc-addr", g.grpc, "--http-addr", g.http)
	g.link = faultproxy.New(tb, g.http)
	return g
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
	if g.now != nil {
		return fmt.Errorf("gateway %s runs", g.name)
	}
	g.starts++
	p, err := testservices.StartChild(testservices.Command(g.dir, g.env, program, g.args...), g.logFile())
	if err != nil {
		return err
	}
	g.now = p
	_, _, err = p.AwaitGateway()
	return err
}

// logFile returns the file with the standard error of the latest process. The caller holds mu.
func (g *gateway) logFile() string { return filepath.Join(g.dir, fmt.Sprintf("stderr.%d", g.starts)) }

// stop sends a signal to the process and waits for it to exit.
func (g *gateway) stop(s syscall.Signal) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.end(s)
}

func (g *gateway) end(s syscall.Signal) error {
	p := g.now
	if p == nil {
		return fmt.Errorf("gateway %s does not run", g.name)
	}
	g.now = nil
	var err error
	switch {
	case p.Ended():
		err = errors.Join(fmt.Errorf("gateway %s ended by itself", g.name), p.Wait())
	case s == syscall.SIGKILL:
		p.Kill()
	default:
		err = p.Stop(s)
	}
	return errors.Join(err, p.Defects())
}

// finish stops the last process, which must exit cleanly, and reports any failures.
func (g *gateway) finish() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.now != nil {
		if err := g.end(syscall.SIGTERM); err != nil {
			g.tb.Error(err)
		}
	}
	if g.tb.Failed() && g.starts > 0 {
		g.tb.Logf("the log of gateway %s ends with\n%s", g.name, tail(g.logFile()))
	}
}

// tail returns the end of a file.
func tail(file string) []byte {
	b, err := os.ReadFile(file)
	if err != nil {
		return []byte(err.Error())
	}
	const most = 12 << 10
	return b[max(0, len(b)-most):]
}
