package launcher

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/process"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// An exit has at most the last tailLines lines and tailBytes bytes of standard error.
	tailLines, tailBytes = 20, 2 << 10
	// outputWait bounds the wait for the end of the output, which a child of the command can keep open.
	outputWait = 200 * time.Millisecond
)

// Command is the program of the replicas.
type Command struct {
	Args []string
	// Env lacks the variables that differ between replicas. An AETHER_URL in it replaces the gateway's.
	Env []string
	// Stdout and Stderr must be safe for concurrent use.
	Stdout, Stderr io.Writer
	// StopTimeout is the time between SIGTERM and SIGKILL.
	StopTimeout time.Duration
	Logger      *slog.Logger
}

// Run is an [Options.Process].
func (c *Command) Run(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(Exit)) {
	if err := c.run(ctx, start, exited); err != nil {
		exited(Exit{Cause: "the command could not be started", Output: err.Error()})
	}
}

func (c *Command) run(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(Exit)) error {
	env, err := c.environment(start)
	if err != nil {
		return err
	}
	// A pipe of package exec would close when a wrapper exits, while its child still drains.
	stderr, childErr, err := os.Pipe()
	if err != nil {
		return err
	}
	cmd := exec.Command(c.Args[0], c.Args[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = env, c.Stdout, childErr, outputWait
	last, copied := &tail{next: c.Stderr}, make(chan struct{})
	go func() {
		defer close(copied)
		_, _ = io.Copy(last, stderr) // it fails only when the pipe is closed
	}()
	defer func() {
		stderr.Close()
		<-copied
	}()
	group, err := process.Start(cmd, nil)
	if childErr.Close(); err != nil {
		return err
	}
	stop := sync.OnceFunc(func() {
		if group.Stop(c.StopTimeout) {
			c.Logger.Warn("a replica did not exit in time and was killed", "identity", start.GetIdentity(), "after", c.StopTimeout)
		}
	})
	defer stop()
	select {
	case <-group.Exited():
	case <-ctx.Done():
		stop()
	}
	select {
	case <-copied:
	case <-time.After(outputWait):
	}
	exited(Exit{Cause: fmt.Sprintf("the command ended (%s)", cmd.ProcessState), Output: last.lines(start.GetToken()), Success: cmd.ProcessState.Success()})
	return nil
}

// environment returns the variables of a replica. Of two with one name, package exec takes the last.
func (c *Command) environment(start *aetherv1.LauncherStatus_Start) ([]string, error) {
	a, err := address.Parse(start.GetIdentity())
	if err != nil {
		return nil, err
	}
	specifier := a.Specifier()
	if a.Prefix() == address.PrefixTask {
		specifier = "" // the token has the id of a pool's worker
	}
	return slices.Concat([]string{"AETHER_URL=" + start.GetUrl()}, c.Env, []string{
		"AETHER_TASK_TOKEN=" + start.GetToken(), "AETHER_IDENTITY=" + a.String(),
		"AETHER_WORKSPACE=" + a.Workspace(), "AETHER_IMPLEMENTATION=" + a.Implementation(), "AETHER_SPECIFIER=" + specifier,
	}), nil
}

// tail passes output on, and keeps its end.
type tail struct {
	next io.Writer
	mu   sync.Mutex
	kept []byte
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	t.kept = append(t.kept, p...)
	t.kept = slices.Delete(t.kept, 0, max(len(t.kept)-tailBytes, 0))
	t.mu.Unlock()
	_, _ = t.next.Write(p) // a closed log must not block the replica
	return len(p), nil
}

// lines returns the last lines as valid text, without a secret.
func (t *tail) lines(secret string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	text := strings.ToValidUTF8(strings.ReplaceAll(string(t.kept), secret, "(hidden)"), "?")
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(lines[max(len(lines)-tailLines, 0):], "\n")
}
