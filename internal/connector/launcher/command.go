package launcher

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"os/exec"
	"slices"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/process"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Signal says which processes of a replica get SIGTERM first. The zero value is SignalWorker.
type Signal string

const (
	// SignalWorker selects the process in which an SDK uses the replica's token; see [process.StartWorker].
	SignalWorker Signal = "worker"
	// SignalCommand selects the command; see [process.Group.CommandFirst].
	SignalCommand Signal = "command"
	// SignalGroup selects the whole process group.
	SignalGroup Signal = "group"
)

// Command is the program of the replicas.
type Command struct {
	Args []string
	// Env lacks the variables that differ between replicas. An AETHER_URL in it replaces the gateway's.
	Env []string
	// Stdout and Stderr must be safe for concurrent use.
	Stdout, Stderr io.Writer
	// Prefix begins each line of output with the identity of its replica.
	Prefix bool
	// StopTimeout is the time between SIGTERM and SIGKILL.
	StopTimeout time.Duration
	Signal      Signal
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
	stdout, stderr := c.Stdout, c.Stderr
	if c.Prefix {
		out, errs := newPrefixer(stdout, start.GetIdentity()), newPrefixer(stderr, start.GetIdentity())
		defer out.flush()
		defer errs.flush()
		stdout, stderr = out, errs
	}
	last := &tail{next: stderr}
	errPipe, err := newPipe(last)
	if err != nil {
		return err
	}
	defer errPipe.finish()
	cmd := exec.Command(c.Args[0], c.Args[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = env, stdout, errPipe.input, outputWait
	pipes := []*pipe{errPipe}
	if c.Prefix { // otherwise the command keeps the launcher's terminal
		outPipe, err := newPipe(stdout)
		if err != nil {
			return err
		}
		defer outPipe.finish()
		cmd.Stdout, pipes = outPipe.input, append(pipes, outPipe)
	}
	group, err := c.start(cmd, start.GetIdentity())
	for _, p := range pipes {
		p.input.Close() // the command has its own copy
	}
	if err != nil {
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
	case <-errPipe.copied:
	case <-time.After(outputWait):
	}
	exited(Exit{Cause: fmt.Sprintf("the command ended (%s)", cmd.ProcessState), Output: last.lines(start.GetToken()), Success: cmd.ProcessState.Success()})
	return nil
}

func (c *Command) start(cmd *exec.Cmd, identity string) (*process.Group, error) {
	if c.Signal != SignalCommand && c.Signal != SignalGroup {
		return process.StartWorker(cmd, func(err error) {
			c.Logger.Warn("cannot create a temporary file, so a stop will also end the subprocesses of the replica's handlers; "+
				"set TMPDIR to a writable directory", "identity", identity, "error", err)
		})
	}
	group, err := process.Start(cmd, nil)
	if err != nil {
		return nil, err
	}
	group.CommandFirst = c.Signal == SignalCommand
	group.OnLeftBehind = func() {
		c.Logger.Warn("the command exited before the processes that it started, so --signal command did not let them finish; "+
			"if it is a wrapper such as npm start or sh -c, remove that flag, or run the program with exec", "identity", identity)
	}
	return group, nil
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
