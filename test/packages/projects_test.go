//go:build integration

package packages

import (
	"bufio"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// project is a directory that gateway new has written, with free ports in its environment.
type project struct {
	dir, grpcAddr, httpAddr string
	env                     []string
}

// newProject writes a project. Below full size, it borrows the checkout's third-party packages.
func newProject(t *testing.T, gateway, dist, template string) project {
	t.Helper()
	p := project{dir: shortTempDir(t), grpcAddr: testservices.FreeAddr(t), httpAddr: testservices.FreeAddr(t)}
	p.env = []string{
		"AETHER_GRPC_ADDR=" + p.grpcAddr, "AETHER_HTTP_ADDR=" + p.httpAddr, "AETHER_OPS_ADDR=off", "PORT=0",
		"MAKEFLAGS=", "PYTHONPATH=", "PYTHONDONTWRITEBYTECODE=", "MODEL=", "OPENAI_BASE_URL=", "OPENAI_API_KEY=", "ANTHROPIC_API_KEY=",
	}
	run(t, dist, nil, gateway, "new", p.dir, "--template", template)
	if testtier.Long() {
		return p
	}
	p.env = append(p.env, "PIP_NO_INDEX=1", "PYTEST_DISABLE_PLUGIN_AUTOLOAD=1", "GOPROXY=off", "GOSUMDB=off", cheapGoFlags())
	if template == "python" {
		newVirtualEnvironment(t, p.dir)
	}
	if template == "python" || template == "typescript" {
		modules, err := filepath.Abs(root + "/node_modules")
		must(t, err)
		shareModules(t, modules, filepath.Join(p.dir, "node_modules"), "@aether-gateway/sdk")
		run(t, p.dir, nil, "sh", "-c", "tar -xzf packages/*.tgz && mv package node_modules/@aether-gateway/sdk && touch node_modules/.installed")
	}
	return p
}

// cheapGoFlags keeps a project's go test from vetting all its dependencies, and its linker from writing debug information.
func cheapGoFlags() string {
	return "GOFLAGS=" + os.Getenv("GOFLAGS") + " -vet=off -ldflags=-w"
}

// serve runs a target of make until the test ends, and stops it as Ctrl-C would. It returns the
// rest of the first line that begins with ready.
func (p project) serve(t *testing.T, target, ready string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*testtier.HangGuard)
	cmd := command(ctx, p.dir, p.env, "make", target)
	cmd.Stderr, cmd.SysProcAttr = t.Output(), &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() {
		cancel()
		_, _ = io.Copy(io.Discard, out) // it ends with the last process
		_ = cmd.Wait()                  // it was interrupted
	})
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if rest, ok := strings.CutPrefix(lines.Text(), ready); ok {
			return rest
		}
	}
	t.Fatalf("make %s did not print %q", target, ready)
	return ""
}

const appIsReady = "The app is at "

func runShop(t *testing.T, p project) {
	t.Run("make run", func(t *testing.T) {
		env := []string{"SHOP=" + p.serve(t, "run", appIsReady), "GATEWAY_URL=http://" + p.httpAddr, "SHOTS=" + t.ArtifactDir(), "PATIENCE=120000"}
		run(t, root+"/test/browser", env, "node", "scenarios/starter.mjs")
	})
	t.Run("make test", func(t *testing.T) { run(t, p.dir, p.env, "make", "test") })
	if testtier.Long() {
		t.Run("make serve", func(t *testing.T) {
			launchAsInTheGuide(t, p)
		})
	}
	if testtier.Long() {
		t.Run("another product", func(t *testing.T) {
			replaceShop(t, p)
			run(t, p.dir, p.env, "make", "test")
		})
	}
}

// runRefund runs the commands in the README of a template with one agent.
func runRefund(t *testing.T, p project) {
	run(t, p.dir, p.env, "make", "test")
	if testtier.Long() {
		t.Run("make run", func(t *testing.T) {
			p.serve(t, "run", "running ")
			blocks := codeBlocks(t, filepath.Join(p.dir, "README.md"), "sh")
			call := blocks[slices.IndexFunc(blocks, func(code string) bool { return strings.Contains(code, "gateway call") })]
			asked, _ := command(t.Context(), p.dir, p.env, "sh", "-c", call).CombinedOutput() // a question is no success
			ledger, err := os.ReadFile(filepath.Join(p.dir, "ledger.log"))
			if !strings.Contains(string(asked), "Refund 40 EUR?") || string(ledger) != "reserved 40 EUR\n" {
				t.Errorf("the ledger has %q (%v), and the call printed:\n%s", ledger, err, asked)
			}
		})
	}
}
