//go:build integration

package operations

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const root = "../../.."

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, path))
	check(t, err)
	return string(text)
}

func write(t *testing.T, path, text string) string {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(path), 0o700))
	check(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func guarded(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), 3*testtier.HangGuard)
	t.Cleanup(cancel)
	return ctx
}

// output runs a command that must succeed, and returns its standard output.
func output(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", cmd.Args, err, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// site is an operator's shell with one gateway, which keeps its ports across restarts.
type site struct {
	*testgateway.Gateway
	t   *testing.T
	ops string
}

func newSite(t *testing.T, args ...string) *site {
	s := &site{Gateway: testgateway.Bare(t).NewGateway(t, args...), t: t, ops: testservices.FreeAddr(t)}
	bin := t.TempDir()
	check(t, os.Symlink(s.Program, filepath.Join(bin, "gateway")))
	s.Env = []string{"PATH=" + bin + ":" + os.Getenv("PATH"), "AETHER_GRPC_ADDR=" + s.GRPC, "AETHER_HTTP_ADDR=" + s.HTTP, "AETHER_OPS_ADDR=" + s.ops}
	return s
}

func devSite(t *testing.T) *site { return newSite(t, "dev") }

func serveSite(t *testing.T, database, broker string) *site {
	s := newSite(t, "serve", "--migrate")
	s.Env = append(s.Env, "AETHER_POSTGRES_URL="+database, "AETHER_RABBITMQ_STREAM_URL="+broker, "AETHER_REDIS_URL="+testservices.Redis(t).URL(),
		"AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_JWT_KEY_FILE="+write(t, filepath.Join(s.Dir, "signing.hs256"), testkey.Of(t)))
	s.Env = append(s.Env, "AETHER_TOKEN="+s.gateway("token", "create", "--kind", "operator"))
	return s
}

// gateway runs a command of the program.
func (s *site) gateway(args ...string) string {
	s.t.Helper()
	return s.Run(s.t, args...)
}

// agentToken returns a token for every agent of an implementation.
func (s *site) agentToken(workspace, implementation string) string {
	return s.gateway("token", "create", "--kind", "agent", "--workspace", workspace, "--impl", implementation, "--spec", "*")
}
