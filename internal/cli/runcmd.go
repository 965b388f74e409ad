package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/internal/orchestrator"
)

type runCmd struct {
	As          string   `required:"" placeholder:"ADDRESS" help:"The address that the command serves: a pool tb::w::i, one identity ag::w::i::s or tu::w::i::s, or a pattern such as 'ag::w::i::*', which gets one process for each identity that has work."`
	Replicas    *string  `placeholder:"MIN..MAX" help:"The range of this launcher's replicas, or a fixed number (default: 0..1, and 0..16 for a pattern)."`
	Idle        string   `default:"5m" placeholder:"DURATION" help:"Drain a replica above MIN after this long without work; 0 keeps it running (default: 5m)."`
	StopTimeout string   `default:"35s" placeholder:"DURATION" help:"The time between SIGTERM and SIGKILL (default: 35s)."`
	Signal      string   `default:"worker" enum:"worker,command,group" help:"Which process of a replica gets SIGTERM first, so that its subprocesses can finish: the one that has connected with an SDK (worker), the command itself (command), or all at once (group). The others get it once that process has exited. For a program without an SDK, worker means group (default: worker)."`
	PassEnv     []string `placeholder:"NAME" help:"Pass this environment variable to the command, although it may hold a secret of the gateway or the launcher. Repeatable."`
	LogPrefix   bool     `help:"Begin each line of a replica's output with its identity. The replica then writes to a pipe, so for Python, set PYTHONUNBUFFERED=1."`
	Watch       bool     `help:"Restart the replicas when the program, a source file that the command names, or one below the working directory changes."`
	WatchPath   []string `placeholder:"PATH" sep:"none" help:"Restart the replicas when this file, or any file below this directory, changes. Repeatable."`
	Command     []string `arg:"" help:"After --, the command that starts one replica."`

	Addr      string `placeholder:"HOST:PORT" help:"gRPC address of the gateway, or a comma-separated list to try in order (default: AETHER_ADDR, AETHER_GRPC_ADDR, the data directory's gateway, 127.0.0.1:50051)."`
	Token     string `placeholder:"JWT" help:"An orchestrator's token or API key for the implementation (default: AETHER_TOKEN, else a token signed with the data directory's key)."`
	TokenFile string `placeholder:"FILE" help:"Read the credential from this file, which keeps it out of the process list."`
	Spec      string `placeholder:"S" help:"The launcher's own specifier; '*' stands for random text (default: that of the token, else '*')."`
	Timeout   string `placeholder:"DURATION" help:"How long to wait for the gateway at the start (default: 5s)."`
	tlsFlags
	keyFlags
}

func (c *runCmd) Run(p *program, parsed *kong.Context) error {
	if !slices.Contains(parsed.Args, "--") {
		return usagef("unexpected argument %q; put -- before the command", c.Command[0])
	}
	a, err := orchestrator.ParseScope(c.As)
	if err != nil {
		return usagef("--as: %v", err)
	}
	o, err := c.options(a)
	if err != nil {
		return err
	}
	o.Logger = app.NewLogger(p.stderr, "info", "text")
	command := &launcher.Command{Args: c.Command, Signal: launcher.Signal(c.Signal), Stdout: p.stdout, Stderr: p.stderr, Prefix: c.LogPrefix, Logger: o.Logger}
	if command.StopTimeout, err = config.ParseDuration(c.StopTimeout); err != nil || command.StopTimeout <= 0 {
		return usagef("--stop-timeout: %q is not a positive duration", c.StopTimeout)
	}
	executable, err := exec.LookPath(c.Command[0])
	if err != nil {
		return fmt.Errorf("cannot run the command: %w", err)
	}
	if c.Watch || len(c.WatchPath) > 0 {
		watcher, err := c.watcher(executable)
		if err != nil {
			return fmt.Errorf("cannot watch: %w", err)
		}
		o.Changed = watcher.Changed
	}
	token, _, err := p.givenToken(c.Token, c.TokenFile)
	if err != nil {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	conn, to, err := c.connection(a, token).connect(ctx, p, "", client.Options{Logger: o.Logger, MaxBackoff: 2 * time.Second})
	if err != nil {
		return adviseLauncher(p, a, err)
	}
	defer func() {
		closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		_ = conn.Close(closing) // it holds no work
	}()
	if command.Env, err = c.environment(p, token, to.addr); err != nil {
		return err
	}
	o.Gateway, o.Process = conn, command.Run
	o.Ready = func() { fmt.Fprintf(p.stdout, "running %s with %d..%d replicas\n", printable(o.Address), o.Min, o.Max) }
	return adviseLauncher(p, a, runLauncher(ctx, p, o))
}

func (c *runCmd) watcher(executable string) (*launcher.Watcher, error) {
	if !c.Watch {
		return launcher.Watch("", c.WatchPath)
	}
	paths := append([]string{executable}, c.WatchPath...)
	for _, arg := range c.Command[1:] {
		if _, err := os.Stat(arg); err == nil && launcher.IsSource(arg) {
			paths = append(paths, arg)
		}
	}
	return launcher.Watch(".", paths)
}

// runLauncher returns at a second signal without waiting. The guards of the process groups then end the replicas.
func runLauncher(ctx context.Context, p *program, o launcher.Options) error {
	done := make(chan error, 1)
	go func() { done <- launcher.Run(ctx, o) }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-done:
		return err
	case <-p.signals:
		return errors.New("interrupted again; the replicas are killed")
	}
}

func (c *runCmd) options(a orchestrator.Scope) (o launcher.Options, err error) {
	replicas := "0..1"
	if c.Replicas != nil {
		replicas = *c.Replicas
	} else if a.IsPattern() {
		replicas = "0..16"
	}
	least, most, isRange := strings.Cut(replicas, "..")
	if !isRange {
		most = least
	}
	if o.Min, err = strconv.Atoi(least); err == nil {
		o.Max, err = strconv.Atoi(most)
	}
	switch {
	case err != nil || o.Min < 0 || o.Max < max(o.Min, 1) || o.Max > orchestrator.MaxReplicas:
		return o, usagef("--replicas: %q is not a range such as 0..3, with a maximum from 1 to %d", replicas, orchestrator.MaxReplicas)
	case o.Max > 1 && a.IsIdentity():
		return o, usagef("--replicas: only one process can be %s; for several, use --as tb::%s::%s", a, a.Workspace(), a.Implementation())
	case o.Min > 0 && a.IsPattern():
		return o, usagef("--replicas: %q has a minimum, but a pattern starts only the identities that have work; use 0..%d", replicas, o.Max)
	}
	if o.Idle, err = config.ParseDuration(c.Idle); err != nil || o.Idle < 0 {
		return o, usagef("--idle: %q is not a duration, such as 5m", c.Idle)
	}
	o.Address, o.Pattern = a.String(), a.IsPattern()
	return o, nil
}

// connection returns the flags that connect as an orchestrator of the address's implementation.
func (c *runCmd) connection(a orchestrator.Scope, token string) *clientFlags {
	spec := c.Spec
	if in, err := auth.Inspect(noContext, token, nil); err == nil {
		spec = first(spec, in.Claims.Spec)
	}
	spec = strings.ReplaceAll(first(spec, "*"), "*", strings.ToLower(rand.Text()[:12]))
	return &clientFlags{
		Addr: c.Addr, Token: c.Token, TokenFile: c.TokenFile, Timeout: c.Timeout, tlsFlags: c.tlsFlags, keyFlags: c.keyFlags, renew: true, launcher: true,
		identityFlags: identityFlags{Kind: auth.KindOrchestrator, Workspace: []string{a.Workspace()}, Impl: a.Implementation(), Spec: spec},
	}
}

// environment returns the variables that all replicas get.
func (c *runCmd) environment(p *program, token, addr string) ([]string, error) {
	env := append(join.CommandEnv(p.environ, token, p.config.Files.URL, c.PassEnv), "AETHER_ADDR="+addr)
	if c.Plaintext {
		env = append(env, "AETHER_PLAINTEXT=true")
	}
	if ca := p.file(c.CA, "AETHER_CA"); ca != "" {
		ca, err := filepath.Abs(ca)
		return append(env, "AETHER_CA="+ca), err
	}
	return env, nil
}

// adviseLauncher adds the command that creates a launcher's credential to a denial.
func adviseLauncher(p *program, a orchestrator.Scope, err error) error {
	if client.CodeOf(err) != client.CodePermissionDenied {
		return err
	}
	return fmt.Errorf("%w\n`%s token create --kind orchestrator --workspace %s --impl %s --spec '*'` creates a launcher's credential", err, p.name(), a.Workspace(), a.Implementation())
}
