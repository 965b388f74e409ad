package testservices

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// IgnoreServices makes goleak ignore the goroutines of running services. Only tests that call
// goleak while a service runs need it.
func IgnoreServices() goleak.Option {
	return goleak.IgnoreAnyFunction("github.com/aether-gateway/gateway/internal/testutil/testservices.(*process).run")
}

// command describes how to start a process.
type command struct {
	path string
	args []string
	env  []string // whole environment; nothing is inherited
	dir  string
	log  string              // file that stdout and stderr are appended to
	cred *syscall.Credential // nil: the user that runs the tests
}

// process is a running child. Its methods may be called from any goroutine.
type process struct {
	log  string
	pid  int
	done chan struct{} // closed when the child was reaped
	err  error         // valid after done
}

// start runs the command as a child that dies with this test binary.
func start(c command) (*process, error) {
	cmd := exec.Command(c.path, c.args...)
	cmd.Env, cmd.Dir = c.env, c.dir
	return startCmd(cmd, c.log, c.cred)
}

// startCmd is [start] for a prepared command. It appends the standard error to the file log, and
// also the standard output unless cmd has a place for that.
func startCmd(cmd *exec.Cmd, log string, cred *syscall.Credential) (*process, error) {
	out, err := os.OpenFile(log, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	cmd.Stderr = out // a file: no copying goroutine
	if cmd.Stdout == nil {
		cmd.Stdout = out
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Credential: cred,
		Setpgid:    true, // so that its children are killed with it
	}
	p := &process{log: log, done: make(chan struct{})}
	started := make(chan error, 1)
	go p.run(cmd, started)
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", cmd.Path, err)
	}
	return p, nil
}

// run starts the child and reaps it. The parent-death signal fires when the thread that started the
// child exits, not the process. This goroutine therefore stays locked to its thread while the child
// lives, and the thread exits with it.
func (p *process) run(cmd *exec.Cmd, started chan<- error) {
	runtime.LockOSThread()
	defer close(p.done)
	needsGuard := !dieWithParent(cmd.SysProcAttr)
	if err := cmd.Start(); err != nil {
		started <- err
		return
	}
	p.pid = cmd.Process.Pid
	if needsGuard {
		g, err := startGuard(p.pid)
		if err != nil {
			started <- errors.Join(err, cmd.Process.Kill(), cmd.Wait())
			return
		}
		defer g.dismiss()
	}
	started <- nil
	p.err = cmd.Wait()
}

// signal sends s to the child alone; after SIGSTOP it returns when the child
// has stopped.
func (p *process) signal(s syscall.Signal) error {
	if p.exited() {
		return os.ErrProcessDone
	}
	if err := syscall.Kill(p.pid, s); err != nil || s != syscall.SIGSTOP {
		return err
	}
	return p.await(testtier.HangGuard, func() error { return frozen(p.pid) })
}

// signalTree sends s to the child and its children. Signalling the process group is not enough,
// because PostgreSQL puts each process in its own group.
func (p *process) signalTree(s syscall.Signal) error {
	if err := p.signal(s); err != nil {
		return err
	}
	for _, child := range children(p.pid) {
		_ = syscall.Kill(child, s) // it may have exited already
	}
	return nil
}

// kill ends the child and its process group with SIGKILL and waits for it.
func (p *process) kill() {
	if !p.exited() {
		_ = syscall.Kill(-p.pid, syscall.SIGKILL) // it may have exited already
	}
	<-p.done
}

// killTree kills the child and its children with SIGKILL, and waits for all of them. This process
// cannot reap the grandchildren, so they count as ended once the kernel has released their
// resources.
func (p *process) killTree() error {
	if p.exited() {
		return nil
	}
	if err := p.signal(syscall.SIGSTOP); err != nil { // so that it forks no more children
		return err
	}
	orphans := children(p.pid)
	p.kill()
	for _, pid := range orphans {
		_ = syscall.Kill(pid, syscall.SIGKILL) // it may have exited already
	}
	return poll(testtier.HangGuard, nil, func() error {
		for _, pid := range orphans {
			if s := state(pid); s != 0 && s != 'Z' && s != 'X' {
				return fmt.Errorf("process %d is still in state %c", pid, s)
			}
		}
		return nil
	})
}

// terminate sends s to the child, and kills it if it does not exit in time.
func (p *process) terminate(s syscall.Signal, patience time.Duration) {
	_ = p.signal(s)
	t := time.NewTimer(patience)
	defer t.Stop()
	select {
	case <-p.done:
	case <-t.C:
		p.kill()
	}
}

func (p *process) exited() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}

// errExited means that the service exited before it was ready. A retry on another port may succeed.
var errExited = errors.New("ended before it was ready")

// await polls ready until it returns nil. It gives up when the child ends
// (errExited) or after the time limit.
func (p *process) await(limit time.Duration, ready func() error) error {
	err := poll(limit, p.done, ready)
	if errors.Is(err, errExited) && p.err != nil {
		return fmt.Errorf("%w: %w", err, p.err)
	}
	return err
}

// poll calls ready until it returns nil, the time is over, or exited is closed.
func poll(limit time.Duration, exited <-chan struct{}, ready func() error) error {
	const pause = 20 * time.Millisecond
	deadline := time.Now().Add(limit)
	tick := time.NewTicker(pause)
	defer tick.Stop()
	for {
		err := ready()
		if err == nil {
			return nil
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("not ready after %v: %w", limit, err)
		}
		select {
		case <-exited:
			return errExited
		case <-tick.C:
		}
	}
}

// logTail returns the end of a log file, for error messages.
func logTail(path string) string {
	b, err := os.ReadFile(path)
	if err != nil {
		return err.Error()
	}
	return tail(b)
}

func tail(b []byte) string {
	const most = 4 << 10
	if len(b) > most {
		b = b[len(b)-most:]
	}
	return string(bytes.TrimSpace(b))
}
