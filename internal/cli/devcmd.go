package cli

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cli/demo"
	"github.com/aether-gateway/gateway/internal/config"
)

type devCmd struct {
	DataDir string `placeholder:"DIR" help:"The data directory (default: .aether)."`
	listenFlags
	Config string `placeholder:"FILE" help:"An optional YAML configuration file."`
	Demo   bool   `help:"Run a short demo in this terminal, then keep serving."`
	Quiet  bool   `help:"Do not print the example tokens, the commands to try and the console's link."`
	// DemoHold is for tests; see [demo.Options.Hold].
	DemoHold bool `hidden:""`
}

func (c *devCmd) Run(p *program) error {
	set := c.flags(c.DataDir)
	cfg, err := config.Load(config.Options{Mode: config.Dev, File: c.Config, Environ: p.environ, Flags: set})
	if err != nil {
		return err
	}
	if c.Demo && cfg.TLS.CertFile != "" {
		return usagef("--demo connects without TLS; unset tls.cert_file to use it")
	}
	if c.Demo && !cfg.IsSet("log.level") {
		cfg.Log.Level = "warn" // the demo prints its own output
	}
	log := app.NewLogger(p.stderr, cfg.Log.Level, cfg.Log.Format)
	d := &devMode{p: p, cfg: cfg, log: log, hold: c.DemoHold, quiet: c.Quiet}
	err = app.Serve(app.Options{
		Config: cfg, Logger: log, Stdout: p.stdout, Signals: p.signals, OnDevKey: d.useKey, Begin: d.begin,
		Serving: func(ctx context.Context, at app.Endpoints) { d.serving(ctx, at, c.Demo) },
	})
	if err == nil {
		fmt.Fprintf(p.stderr, "stopped; the data is in %s\n", cfg.DataDir)
	}
	return err
}

// devMode is the part of gateway dev that goes beyond serving.
type devMode struct {
	p        *program
	cfg      *config.Config
	log      *slog.Logger
	key      auth.Key
	operator string // the file with the operator's token
	hold     bool   // see [demo.Options.Hold]
	quiet    bool   // print no welcome
}

// useKey keeps the data directory's signing key, and provides the operator's token.
func (d *devMode) useKey(key auth.Key, verifier *auth.Verifier) (err error) {
	d.key = key
	d.operator, err = d.operatorToken(verifier)
	return err
}

const (
	operatorLife  = 365 * 24 * time.Hour
	operatorRenew = 30 * 24 * time.Hour
)

// operatorToken keeps a token for operator commands in the data directory. Only its owner can read
// it. It is renewed long before it expires.
func (d *devMode) operatorToken(v *auth.Verifier) (path string, err error) {
	path = filepath.Join(d.cfg.DataDir, devOperatorFile)
	if old, err := app.ReadToken(path); err == nil {
		if in, err := auth.Inspect(noContext, old, v); err == nil && in.Err == nil && time.Until(in.Claims.ExpiresAt) > operatorRenew {
			return path, nil
		}
	}
	token, err := d.mint(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}, operatorLife)
	if err != nil {
		return "", err
	}
	return path, writePrivate(path, token+"\n")
}

func (d *devMode) mint(c auth.Claims, life time.Duration) (string, error) {
	c.Issuer, c.Audience, c.ExpiresAt = d.cfg.Auth.Issuer, []string{d.cfg.Auth.Audience}, time.Now().Add(life)
	return auth.Mint(d.key, c)
}

// begin records the gateway's address for client commands.
func (d *devMode) begin(at app.Endpoints) (end func()) {
	file := filepath.Join(d.cfg.DataDir, devAddressFile)
	if err := writePrivate(file, at.GRPC+"\n"); err != nil {
		d.log.Warn("client commands will need --addr", "error", err)
	}
	return func() { _ = os.Remove(file) }
}

// serving runs the demo, if it is asked for, and prints the next steps.
func (d *devMode) serving(ctx context.Context, at app.Endpoints, withDemo bool) {
	addr := at.GRPC
	if withDemo {
		d.demo(ctx, addr)
	}
	if ctx.Err() != nil {
		return
	}
	if err := d.welcome(at, withDemo); err != nil {
		d.log.Warn("no tokens to show", "error", err)
	}
	if withDemo {
		if err := demo.Stay(ctx, d.demoOptions(addr)); err != nil {
			d.log.Warn("the demo agent disconnected", "error", err)
		}
	}
}

// demoOptions returns the options of the demo.
func (d *devMode) demoOptions(addr string) demo.Options {
	return demo.Options{
		Addr: addr, Out: d.p.stderr, Tree: d.treeDrawer(addr), Hold: d.hold,
		AgentToken: d.agentToken, UserToken: d.userToken, LauncherToken: d.launcherToken,
	}
}

// demo runs the demo. The gateway continues whatever the result.
func (d *devMode) demo(ctx context.Context, addr string) {
	_, err := demo.Run(ctx, d.demoOptions(addr))
	if err != nil && ctx.Err() == nil {
		fmt.Fprintln(d.p.stderr, "\n   The demo stopped here; the gateway keeps running.")
	}
}

func (d *devMode) agentToken(workspace, impl, spec string) (string, error) {
	return d.mint(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: impl, Spec: spec}, exampleLife)
}

func (d *devMode) userToken(user, workspace string) (string, error) {
	return d.mint(auth.Claims{Kind: auth.KindUser, Workspaces: []string{workspace}, User: user}, exampleLife)
}

func (d *devMode) launcherToken(workspace, impl string) (string, error) {
	return d.mint(auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{workspace}, Impl: impl, Spec: "*"}, exampleLife)
}

const exampleLife = 24 * time.Hour

// welcome prints the gateway's addresses and the first things to try.
func (d *devMode) welcome(at app.Endpoints, withGo bool) error {
	if d.quiet {
		return nil
	}
	agent, err := d.agentToken(demo.Workspace, "echo", "*")
	if err != nil {
		return err
	}
	user, err := d.userToken("alice", demo.Workspace)
	if err != nil {
		return err
	}
	name, dir := d.p.name(), ""
	if d.cfg.Source("data_dir").Kind == config.FromFlag {
		dir = " --data-dir " + d.cfg.DataDir
	}
	create := fmt.Sprintf("%s token create%s --kind agent --workspace demo --impl echo --spec 1", name, dir)
	chat := ""
	if withGo {
		chat = "\n            in Chat, " + demo.Greeter + " streams its answers; reload the page during one"
	}
	link, err := d.openConsole(at)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(d.p.stderr, `
── Serving; press Ctrl-C to stop

  gRPC      %s
  HTTP      %s  (/healthz, /readyz, /metrics)
  data      %s

  Tokens for workspace demo, valid for a day
  agent     ag::demo::echo::(any)
            %s
  user      alice
            %s
  operator  in %s
  others    %s

  Try these, each in its own terminal
            %s connect%s --as ag::demo::echo::1
            %s send%s --as us::alice::cli --to ag::demo::echo::1 --text hello

`, at.GRPC, at.HTTP, d.cfg.DataDir, agent, user, d.operator, create, name, dir, name, dir)
	if err == nil && withGo {
		err = demo.HowTo(d.p.stderr, at.GRPC, create, fmt.Sprintf("%s send%s --as us::alice::cli --to ag::demo::echo::1 --text hello --wait", name, dir))
	}
	if err != nil {
		return err
	}
	// Last, so that it stays on a small screen.
	_, err = fmt.Fprintf(d.p.stderr, `── In a browser

  console   %s
            single use, valid for five minutes; for another link: %s console%s%s

`, link, name, dir, chat)
	return err
}
