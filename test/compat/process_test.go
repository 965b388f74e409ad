//go:build integration

package compat

import (
	"context"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// process is a running program. It is killed when its test ends.
type process struct {
	*testservices.Child
	first string // its first line of standard output
}

// start runs a program with no other environment than env, and waits for its first line of output.
func start(t *testing.T, program string, env []string, args ...string) *process {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = t.TempDir(), append([]string{}, env...)
	child := testservices.Background(t, cmd)
	return &process{Child: child, first: try(child.FirstLine()).or(t)}
}

// terminate sends SIGTERM and expects a clean exit.
func (p *process) terminate(t *testing.T) {
	t.Helper()
	check(t, p.Stop(syscall.SIGTERM))
}

// command runs a program to its end with no other environment than env.
func command(t *testing.T, program string, env []string, args ...string) (string, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = scratch, append([]string{}, env...)
	return run(cmd)
}

// gateway is a running gateway of any version.
type gateway struct {
	*process
	program    string
	grpc, http string // addresses
	keyFile    string // signs its tokens
	// host has its ports and settings, for a restart.
	host *testgateway.Gateway
}

// settings differ from the defaults only so that no task times out on a slow
// machine, and so that both modes treat workspaces alike.
var settings = []string{
	"AETHER_TASKS_GRACE_WINDOW=1h", "AETHER_TASKS_START_DEADLINE=1h",
	"AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_OPS_ADDR=off",
}

var anyPorts = []string{"--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"}

func startGateway(t *testing.T, program, keyFile string, env []string, args ...string) *gateway {
	t.Helper()
	return runGateway(t, prepareGateway(t, program, env, args...), keyFile)
}

func prepareGateway(t *testing.T, program string, env []string, args ...string) *testgateway.Gateway {
	t.Helper()
	return testgateway.Deployment{Program: program, Dir: t.TempDir(), Env: settings}.With(env...).NewGateway(t, args...)
}

func runGateway(t *testing.T, g *testgateway.Gateway, keyFile string) *gateway {
	t.Helper()
	check(t, g.Start())
	return &gateway{process: &process{Child: g.Child}, program: g.Program, grpc: g.GRPC, http: g.HTTP, keyFile: keyFile, host: g}
}

// replaceWith stops the gateway, and starts another program on its ports and with its settings.
func (g *gateway) replaceWith(t *testing.T, program string) *gateway {
	t.Helper()
	g.terminate(t)
	g.host.Program = program
	return runGateway(t, g.host, g.keyFile)
}

func startDev(t *testing.T, program, dir string, env ...string) *gateway {
	t.Helper()
	return startGateway(t, program, filepath.Join(dir, "aether-dev.hs256"), env, "dev", "--data-dir", dir)
}

// operate runs an operator command, given as words, and returns its output.
func (g *gateway) operate(t *testing.T, line string) string {
	t.Helper()
	return try(g.tryOperate(t, line)).or(t)
}

// tryOperate is operate for a command that may fail.
func (g *gateway) tryOperate(t *testing.T, line string) (string, error) {
	t.Helper()
	env := []string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + g.token(t, claims{"kind": "operator"})}
	return command(t, g.program, env, append(strings.Fields(line), "--timeout", timeout.String())...)
}

// list returns the rows that an operator command prints.
func (g *gateway) list(t *testing.T, line string) (rows []map[string]any) {
	t.Helper()
	check(t, json.Unmarshal([]byte(g.operate(t, line+" --output json")), &rows))
	return rows
}

// startReleasedClient runs a command of testdata/client that keeps its sessions
// open, and decodes its report.
func (g *gateway) startReleasedClient(t *testing.T, r *release, report any, name string, args ...string) *process {
	t.Helper()
	p := start(t, try(r.client()).or(t), nil, append([]string{name, g.grpc, g.keyFile}, args...)...)
	check(t, json.Unmarshal([]byte(p.first), report))
	return p
}
