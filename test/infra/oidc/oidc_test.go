package oidc

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func TestAUserOfARealProviderCallsAnAgent(t *testing.T) {
	testtier.Setup(t)
	issuer := startProvider(t)
	g := startGateway(t, fmt.Sprintf("auth:\n  providers:\n    - issuer: %s\n      audiences: [%s]\n      claims: {workspaces: groups}\n", issuer, resource))
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()

	agentToken, _ := g.run(t, "token", "create", "--kind", "agent", "--workspace", "demo", "--impl", "greeter", "--spec", "1")
	agent, err := client.Connect(ctx, client.Options{Addr: g.addr, Token: strings.TrimSpace(agentToken), Identity: client.Agent("demo", "greeter", "1")})
	check(t, err)
	served := make(chan error, 1)
	go func() {
		served <- agent.Serve(ctx, func(_ context.Context, call *client.Call) error {
			_, err := call.WriteString("you said " + call.Text)
			return err
		})
	}()
	defer func() {
		_ = agent.Close(ctx)
		<-served
	}()

	jo := signIn(t, issuer, "jo_example.com#EXT#@t.example.com")
	const id = "jo_example.com%23EXT%23@t.example.com"
	user, err := client.Connect(ctx, client.Options{Addr: g.addr, Token: jo.Access, Identity: client.User(id, "laptop")})
	check(t, err)
	defer func() { _ = user.Close(ctx) }()
	answer, err := user.Call(ctx, "ag::demo::greeter::1", "hello")
	check(t, err)
	if text, err := answer.Text(ctx); text != "you said hello" || err != nil {
		t.Errorf("the answer is %q, %v", text, err)
	}

	mallory := signIn(t, issuer, "mallory")
	for _, tt := range []struct {
		args []string
		ok   bool
		want string
	}{
		{[]string{"call", "--token", jo.Access, "--to", "ag::demo::greeter::1", "--text", "hi"}, true, "you said hi"},
		{[]string{"token", "inspect", "--config", g.config, jo.Access}, true, "user:    " + id},
		{[]string{"sessions", "list"}, true, "us::" + id + "::laptop"},
		{[]string{"call", "--token", jo.ID, "--to", "ag::demo::greeter::1", "--text", "hi"}, false, "another audience"},
		{[]string{"send", "--token", jo.Access, "--as", "ag::demo::greeter::2", "--to", "gu::demo", "--text", "hi"}, false, "another kind of principal"},
		{[]string{"sessions", "list", "--token", jo.Access}, false, "operator commands need one of kind operator"},
		{[]string{"sessions", "list", "--token", mallory.Access}, false, "it may assert user, not operator"},
	} {
		out, ok := g.run(t, tt.args...)
		if ok != tt.ok || !strings.Contains(out, tt.want) {
			t.Errorf("%.40s: succeeded: %t; want %q:\n%s", tt.args, ok, tt.want, out)
		}
		t.Logf("%.40s\n%s", tt.args, out)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// start runs a server until the test ends. It returns the rest of its line that begins with "ready ".
func start(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	stdout, err := cmd.StdoutPipe()
	check(t, err)
	_, err = cmd.StdinPipe()
	check(t, err)
	cmd.Stderr = t.Output()
	check(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		if rest, ok := strings.CutPrefix(lines.Text(), "ready "); ok {
			return rest
		}
	}
	t.Fatalf("%s ended before it was ready", cmd)
	return ""
}

// startProvider installs and runs the provider, and returns its issuer.
func startProvider(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS("testdata")))
	install := exec.CommandContext(t.Context(), "npm", "ci", "--ignore-scripts", "--prefer-offline")
	install.Dir = dir
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("npm ci: %v\n%s", err, out)
	}
	return start(t, exec.Command("node", filepath.Join(dir, "provider.mjs"), resource, redirect))
}

type gateway struct {
	addr, http, config string
	environ            []string
}

func startGateway(t *testing.T, config string) *gateway {
	t.Helper()
	dir := t.TempDir()
	g := &gateway{config: filepath.Join(dir, "gateway.yaml")}
	check(t, os.WriteFile(g.config, []byte(config), 0o600))
	g.environ = append(slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "AETHER_") }), "AETHER_DATA_DIR="+dir)
	cmd := exec.Command(testservices.Gateway(t), "dev", "--config", g.config)
	cmd.Env = g.environ
	running := testservices.StartGateway(t, cmd)
	g.addr, g.http = running.GRPC, running.HTTP
	return g
}

// run returns the output of a command, and whether it succeeded.
func (g *gateway) run(t *testing.T, args ...string) (out string, ok bool) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), testservices.Gateway(t), args...)
	cmd.Env = g.environ
	text, err := cmd.CombinedOutput()
	return string(text), err == nil
}
