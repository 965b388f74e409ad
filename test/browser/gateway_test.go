package browser

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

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

	mu     sync.Mutex // serialises the control server's calls
	now    *process   // nil while it is stopped
	starts int
}

// process is one running gateway. The kernel kills it when the tests die.
type process struct {
	pid   int
	log   string // file with its standard error
	done  chan struct{}
	state *os.ProcessState
	ready chan string // the first line on standard output
}

// newGateway prepares a gateway. The caller that starts it must call finish before the backends
// stop.
func newGateway(tb testing.TB, name string, env []string, args ...string) *gateway {
	tb.Helper()
	local := func() string {
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(testservices.FreePort(tb)))
	}
	g := &gateway{tb: tb, name: name, dir: tb.TempDir(), grpc: local(), http: local(), begun: make(chan struct{})}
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
	p := &process{
		log:  filepath.Join(g.dir, fmt.Sprintf("stderr.%d", g.starts)),
		done: make(chan struct{}), ready: make(chan string, 1),
	}
	log, err := os.Create(p.log)
	if err != nil {
		return err
	}
	defer log.Close()
	stdout, writer, err := os.Pipe()
	if err != nil {
		return err
	}
	cmd := exec.Command(program, g.args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = g.dir, g.env, writer, log
	started := make(chan error, 1)
	go p.run(cmd, stdout, writer, started)
	if err := <-started; err != nil {
		return err
	}
	g.now = p
	select {
	case line := <-p.ready:
		if !strings.HasPrefix(line, "ready ") {
			return fmt.Errorf("gateway %s says %q", g.name, line)
		}
		return nil
	case <-p.done:
		g.now = nil
		return fmt.Errorf("gateway %s ended before it was ready: %v\n%s", g.name, p.state, tail(p.log))
	case <-time.After(patience):
		return fmt.Errorf("gateway %s is not ready after %v\n%s", g.name, patience, tail(p.log))
	}
}

// run starts the child and reaps it. Pdeathsig fires when the thread that started
// the child ends, so this goroutine keeps its thread.
func (p *process) run(cmd *exec.Cmd, stdout, writer *os.File, started chan<- error) {
	runtime.LockOSThread()
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	err := cmd.Start()
	writer.Close()
	if err != nil {
		stdout.Close()
		started <- err
		return
	}
	p.pid = cmd.Process.Pid
	var reading sync.WaitGroup
	reading.Go(func() {
		defer stdout.Close()
		lines := bufio.NewScanner(stdout)
		if lines.Scan() {
			p.ready <- lines.Text()
		}
		_, _ = io.Copy(io.Discard, stdout)
	})
	started <- nil
	_ = cmd.Wait()
	p.state = cmd.ProcessState
	reading.Wait()
	close(p.done)
}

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
	select {
	case <-p.done:
		err = fmt.Errorf("gateway %s ended by itself: %v", g.name, p.state)
	default:
		_ = syscall.Kill(p.pid, s)
		select {
		case <-p.done:
			if code := p.state.ExitCode(); s == syscall.SIGTERM && code != 0 {
				err = fmt.Errorf("gateway %s exited with %d after SIGTERM, want 0", g.name, code)
			}
		case <-time.After(patience):
			err = fmt.Errorf("gateway %s still runs %v after %v", g.name, patience, s)
			_ = syscall.Kill(p.pid, syscall.SIGKILL)
			<-p.done
		}
	}
	return errors.Join(err, wrong(p.log))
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
		g.tb.Logf("the log of gateway %s ends with\n%s", g.name, tail(filepath.Join(g.dir, fmt.Sprintf("stderr.%d", g.starts))))
	}
}

// wrong returns an error if a gateway's log has a data race or a panic.
func wrong(file string) error {
	log, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for _, sign := range []string{"WARNING: DATA RACE", "panic: ", `"panic":`, "fatal error: "} {
		// The broker's client library has a known race when a connection breaks. It needs no
		// exemption, because these tests never break the broker connection.
		if at := bytes.Index(log, []byte(sign)); at >= 0 {
			err = errors.Join(err, fmt.Errorf("the gateway's log says %q:\n%s", sign, log[at:min(at+6<<10, len(log))]))
		}
	}
	return err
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
