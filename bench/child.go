package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// child is a server in its own process, which exits on SIGTERM. The gateway and the relay print
// "ready grpc=ADDR" when they serve.
type child struct {
	addr  string
	http  string // the address of a gateway's HTTP port
	pid   int
	lines chan string // its output
	done  chan struct{}
	err   error // valid after done
	log   string
}

const (
	childStart = 60 * time.Second
	childEnd   = 30 * time.Second
)

// readiness waits until a child serves, and sets its address.
type readiness func(context.Context, *child) error

// startChild starts a program that logs to a file.
func startChild(ctx context.Context, ready readiness, log string, environ []string, path string, args ...string) (*child, error) {
	out, err := os.Create(log)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	cmd := exec.Command(path, args...)
	cmd.Env = environ
	cmd.Stderr = out
	cmd.SysProcAttr = dieWithParent()
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	c := &child{lines: make(chan string, 16), done: make(chan struct{}), log: log}
	begun := make(chan error, 1)
	go c.run(cmd, stdout, begun)
	if err := <-begun; err != nil {
		return nil, err
	}
	if err := ready(ctx, c); err != nil {
		c.close()
		return nil, fmt.Errorf("%s %s: %w\n%s", path, strings.Join(args, " "), err, tail(log))
	}
	return c, nil
}

// run starts the child and reaps it. The kernel kills the child when the
// thread that started it ends, so this goroutine keeps its thread until then.
func (c *child) run(cmd *exec.Cmd, stdout io.Reader, begun chan<- error) {
	runtime.LockOSThread()
	if err := cmd.Start(); err != nil {
		begun <- err
		return
	}
	c.pid = cmd.Process.Pid
	begun <- nil
	scanner := bufio.NewScanner(stdout)
	for scanner.Scan() {
		select {
		case c.lines <- scanner.Text():
		default: // discard further output
		}
	}
	c.err = cmd.Wait()
	close(c.done)
}

func awaitReady(ctx context.Context, c *child) error {
	line, err := c.nextLine(ctx, childStart)
	if err != nil {
		return err
	}
	_, c.http, _ = strings.Cut(line, " http=")
	for word := range strings.FieldsSeq(line) {
		if addr, ok := strings.CutPrefix(word, "grpc="); ok {
			c.addr = addr
			return nil
		}
	}
	return fmt.Errorf("it printed %q instead of its ready line", line)
}

// nextLine returns the child's next line of output.
func (c *child) nextLine(ctx context.Context, limit time.Duration) (string, error) {
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	select {
	case line := <-c.lines:
		return line, nil
	case <-c.done:
		return "", fmt.Errorf("it exited: %w", orEnd(c.err))
	case <-timeout.C:
		return "", fmt.Errorf("it printed no ready line within %s", limit)
	case <-ctx.Done():
		return "", context.Cause(ctx)
	}
}

func orEnd(err error) error {
	if err == nil {
		return io.EOF
	}
	return err
}

// close ends the child.
func (c *child) close() {
	if !c.exited() {
		_ = syscall.Kill(c.pid, syscall.SIGTERM)
	}
	timeout := time.NewTimer(childEnd)
	defer timeout.Stop()
	select {
	case <-c.done:
	case <-timeout.C:
		c.kill()
	}
}

// kill ends a child that has nothing to save.
func (c *child) kill() {
	if !c.exited() {
		_ = syscall.Kill(c.pid, syscall.SIGKILL)
	}
	<-c.done
}

func (c *child) exited() bool {
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// tail returns the end of a log, for errors.
func tail(path string) string {
	const most = 4 << 10
	b, err := os.ReadFile(path)
	if err != nil {
		return err.Error()
	}
	return string(b[max(len(b)-most, 0):])
}
