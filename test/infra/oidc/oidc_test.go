//go:build integration

package oidc

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func TestAUserOfARealProviderCallsAnAgent(t *testing.T) {
	issuer := startProvider(t)
	g := startGateway(t, fmt.Sprintf("auth:\n  providers:\n    - issuer: %s\n      audiences: [%s]\n      claims: {workspaces: groups}\n", issuer, resource))
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()

	agentToken, _ := g.run(t, "token", "create", "--kind", "agent", "--workspace", "demo", "--impl", "greeter", "--spec", "1")
	agent, err := client.Connect(ctx, client.Options{Addr: g.GRPC, Token: strings.TrimSpace(agentToken), Identity: client.Agent("demo", "greeter", "1")})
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
	user, err := client.Connect(ctx, client.Options{Addr: g.GRPC, Token: jo.Access, Identity: client.User(id, "laptop")})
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
	cmd := exec.Command("node", filepath.Join(dir, "provider.mjs"), resource, redirect)
	_, err := cmd.StdinPipe() // the provider runs while its input is open
	check(t, err)
	provider := testservices.Background(t, cmd)
	ready := regexp.MustCompile(`(?m)^ready (.*)\n`)
	check(t, provider.Await("the issuer", func() bool { return ready.MatchString(provider.Stdout()) }))
	return ready.FindStringSubmatch(provider.Stdout())[1]
}

type gateway struct {
	*testgateway.Gateway
	config string
}

func startGateway(t *testing.T, config string) *gateway {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, "gateway.yaml")
	check(t, os.WriteFile(file, []byte(config), 0o600))
	return &gateway{Gateway: testgateway.Bare(t, "AETHER_DATA_DIR="+dir).StartGateway(t, "dev", "--config", file), config: file}
}

// run returns the output of a command, and whether it succeeded.
func (g *gateway) run(t *testing.T, args ...string) (out string, ok bool) {
	t.Helper()
	stdout, stderr, code, err := g.Try(args...)
	check(t, err)
	return stdout + stderr, code == 0
}
