package testservices

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Command prepares a program to run in dir. It inherits no variable but PATH.
func Command(dir string, env []string, program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	// Child.Defects finds races in the log, because a killed process has no exit code.
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "GORACE=atexit_sleep_ms=10 exitcode=0"}, env...)
	return cmd
}

// Child is one run of the gateway or of a client. It dies with the test binary. Its methods
// are safe for concurrent use.
type Child struct {
	name    string
	stdout  string // the file
	process *process
}

// Background starts a command. The end of the test calls [Child.Finish].
func Background(tb testing.TB, cmd *exec.Cmd) *Child {
	tb.Helper()
	c, err := StartChild(cmd, filepath.Join(tb.TempDir(), "log"))
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	tb.Cleanup(func() { c.Finish(tb) })
	return c
}

// StartChild is [Background] for a suite that restarts its programs and decides when they end. log names
// a new file for standard error. The child keeps an input and an output that cmd has, such as pipes.
func StartChild(cmd *exec.Cmd, log string) (*Child, error) {
	words := append([]string{filepath.Base(cmd.Path)}, cmd.Args[1:min(2, len(cmd.Args))]...)
	c := &Child{name: strings.Join(words, " "), stdout: log + ".stdout"}
	stdout, err := os.Create(c.stdout)
	if err != nil {
		return nil, err
	}
	defer stdout.Close()
	if cmd.Stdout == nil {
		cmd.Stdout = stdout
	}
	c.process, err = startCmd(cmd, log, nil)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// Name returns the program's name and its first argument.
func (c *Child) Name() string { return c.name }

// PID returns the id of the process.
func (c *Child) PID() int { return c.process.pid }

// Ended reports whether the process has ended.
func (c *Child) Ended() bool { return c.process.exited() }

// Done returns a channel that is closed when the process has ended.
func (c *Child) Done() <-chan struct{} { return c.process.done }

// Signal sends a signal, unless the process has ended. After SIGSTOP it returns when all threads have stopped.
func (c *Child) Signal(s syscall.Signal) { _ = c.process.signal(s) }

// Kill ends the process with SIGKILL, and returns when it is gone.
func (c *Child) Kill() { c.process.kill() }

// Wait returns nil if the process exits with 0. It kills one that still runs after [testtier.HangGuard].
func (c *Child) Wait() error { return c.WaitAtMost(testtier.HangGuard) }

// WaitAtMost is [Child.Wait] with another limit.
func (c *Child) WaitAtMost(limit time.Duration) error {
	select {
	case <-c.process.done:
	case <-time.After(limit):
		c.Kill()
		return fmt.Errorf("%s still runs after %v", c.name, limit)
	}
	if c.process.err != nil {
		return fmt.Errorf("%s: %w", c.name, c.process.err)
	}
	return nil
}

// Stop sends a signal, and then calls [Child.Wait].
func (c *Child) Stop(s syscall.Signal) error {
	c.Signal(s)
	return c.Wait()
}

// Log returns the standard error so far.
func (c *Child) Log() string { return contentOf(c.process.log) }

// Stdout returns the standard output so far.
func (c *Child) Stdout() string { return contentOf(c.stdout) }

// Output returns the standard output so far, followed by the standard error.
func (c *Child) Output() string { return c.Stdout() + c.Log() }

// Tail returns the end of both outputs, for a failure's message.
func (c *Child) Tail() string {
	const most = 12 << 10
	text := c.Output()
	return text[max(0, len(text)-most):]
}

func contentOf(file string) string {
	text, _ := os.ReadFile(file) // it exists until the test ends
	return string(text)
}

// Await waits until a condition holds. It fails early if the process ends.
func (c *Child) Await(what string, holds func() bool) error {
	return c.awaitWithin(testtier.HangGuard, what, holds)
}

func (c *Child) awaitWithin(limit time.Duration, what string, holds func() bool) error {
	err := c.process.await(limit, func() error {
		if !holds() {
			return errors.New("it still runs")
		}
		return nil
	})
	if err != nil && !holds() { // the process may have ended right after its last output
		return fmt.Errorf("waiting for %s of %s: %w\n%s", what, c.name, err, c.Tail())
	}
	return nil
}

// childStartLimit guards against a program that hangs in its start. Python needs several seconds of
// processor time to import a framework, which takes minutes while other suites compile.
const childStartLimit = 5 * time.Minute

// FirstLine waits for the first line of standard output.
func (c *Child) FirstLine() (line string, err error) {
	err = c.awaitWithin(childStartLimit, "the first line", func() (whole bool) {
		line, _, whole = strings.Cut(c.Stdout(), "\n")
		return whole
	})
	return line, err
}

// Finish kills the process, and fails the test if it has [Child.Defects]. A failed test shows its output.
func (c *Child) Finish(tb testing.TB) {
	tb.Helper()
	c.Kill()
	if err := c.Defects(); err != nil {
		tb.Error(err)
	}
	if tb.Failed() {
		tb.Logf("the output of %s ends with:\n%s", c.name, c.Tail())
	}
}
