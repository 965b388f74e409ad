package work

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// gateway is one gateway of a deployment. Its successive processes use the same
// ports, data and log file.
type gateway struct {
	grpc, http string
	dir        string
	args, env  []string

	pid    int
	exited chan struct{}    // closed when the current process has ended
	state  *os.ProcessState // valid after exited
}

func newGateway(tb testing.TB, env []string, args ...string) *gateway {
	tb.Helper()
	g := &gateway{
		grpc: fmt.Sprintf("127.0.0.1:%d", testservices.FreePort(tb)),
		http: fmt.Sprintf("127.0.0.1:%d", testservices.FreePort(tb)),
		dir:  tb.TempDir(), env: env,
	}
	g.args = append(args, "--grpc-addr", g.grpc, "--http-addr", g.http)
	tb.Cleanup(func() {
		g.signal(syscall.SIGKILL)
		g.awaitExit(tb)
		log := g.log()
		for _, sign := range []string{"panic: ", `"panic":`, "fatal error: "} {
			if at := bytes.Index(log, []byte(sign)); at >= 0 {
				tb.Errorf("the gateway panicked:\n%s", log[at:min(at+6<<10, len(log))])
			}
		}
	})
	return g
}

// command prepares a run of the gateway binary with a clean environment.
func command(tb testing.TB, dir string, env []string, args ...string) *exec.Cmd {
	tb.Helper()
	path, err := testservices.BuildGateway()
	must(tb, err)
	cmd := exec.Command(path, args...)
	cmd.Dir = dir
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}, env...)
	return cmd
}

// start starts a process and does not wait until it is ready.
func (g *gateway) start(tb testing.TB) {
	tb.Helper()
	log, err := os.OpenFile(filepath.Join(g.dir, "log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	must(tb, err)
	defer log.Close()
	cmd := command(tb, g.dir, g.env, g.args...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	started, exited := make(chan error, 1), make(chan struct{})
	go func() {
		// Pdeathsig fires when the starting thread ends, so keep the thread.
		runtime.LockOSThread()
		defer close(exited)
		err := cmd.Start()
		if started <- err; err == nil {
			_ = cmd.Wait() // state has the exit code
			g.state = cmd.ProcessState
		}
	}()
	must(tb, <-started)
	g.pid, g.exited = cmd.Process.Pid, exited
}

func (g *gateway) running() bool {
	select {
	case <-g.exited:
		return false
	default:
		return g.exited != nil
	}
}

func (g *gateway) signal(s syscall.Signal) {
	if g.running() {
		_ = syscall.Kill(g.pid, s) // it may have just ended
	}
}

func (g *gateway) awaitExit(tb testing.TB) {
	tb.Helper()
	if g.exited != nil {
		await(tb, "the gateway to exit", g.exited)
	}
}

func (g *gateway) awaitReady(tb testing.TB) {
	tb.Helper()
	probe := http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	eventually(tb, "the gateway to be ready", func() bool {
		if !g.running() {
			tb.Fatalf("the gateway ended during its start (%v):\n%s", g.state, g.logTail())
		}
		r, err := probe.Get("http://" + g.http + "/readyz")
		return err == nil && r.Body.Close() == nil && r.StatusCode == http.StatusOK
	})
}

// log returns the output of all processes so far.
func (g *gateway) log() []byte {
	log, _ := os.ReadFile(filepath.Join(g.dir, "log")) // absent before the first start
	return log
}

func (g *gateway) logTail() []byte {
	log := g.log()
	return log[max(0, len(log)-6<<10):]
}
