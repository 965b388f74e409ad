//go:build integration

package packages

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// newVirtualEnvironment creates .venv in a project. It borrows pip, pytest and the SDK's
// dependencies from the environment of the tests, so that pip needs no network.
func newVirtualEnvironment(t *testing.T, project string) {
	t.Helper()
	const printPackagesDir = "import sysconfig; print(sysconfig.get_path('purelib'))"
	python, _ := run(t, root, nil, "scripts/python.sh", "install")
	run(t, project, nil, python, "-m", "venv", "--without-pip", ".venv")
	borrowed, _ := run(t, project, nil, python, "-c", printPackagesDir)
	own, _ := run(t, project, nil, ".venv/bin/python", "-c", printPackagesDir)
	must(t, os.WriteFile(filepath.Join(own, "borrowed.pth"), []byte(borrowed), 0o600))
}

// runRefundFromWheels installs the wheels in dist, and runs the example refund.py and its test.
func runRefundFromWheels(t *testing.T, dist string) {
	t.Helper()
	const python, gateway = ".venv/bin/python", ".venv/bin/gateway"
	project := shortTempDir(t)
	must(t, os.CopyFS(project, os.DirFS(root+"/examples/python")))
	newVirtualEnvironment(t, project)

	// The PATH has no Go, and its only program is another gateway, which must not be chosen.
	path := t.TempDir()
	must(t, os.Symlink("/bin/false", filepath.Join(path, "gateway")))
	env := []string{"PATH=" + path, "PYTHONPATH=", "AETHER_OPS_ADDR=off"}
	run(t, project, env, python, "-m", "pip", "install", "--no-index", "--no-compile", "--find-links", dist, "aether-gateway[server]")
	run(t, project, env, python, "-m", "pytest", "--disable-plugin-autoload", "-W", "error", "test_refund.py")

	running := testservices.StartGateway(t, command(t.Context(), project, env, gateway, "dev"))
	env = append(env, "AETHER_ADDR="+running.GRPC)
	start(t, project, env, gateway, "run", "--as", "tb::demo::refund", "--", python, "refund.py")
	call := []string{gateway, "call", "--as", "us::alice::cli", "--timeout", testtier.HangGuard.String()}
	// The command's exit code says that the call waits for a reply.
	asked, err := command(t.Context(), project, env, append(call, "--to", "tb::demo::refund", "--text", "40 EUR")...).CombinedOutput()
	id, question, _ := strings.Cut(string(asked), "\n")
	if !strings.Contains(question, "Refund 40 EUR?") {
		t.Fatalf("the agent did not ask: %v\n%s", err, asked)
	}
	answer, _ := run(t, project, env, append(call, "--attach", id, "--text", "yes")...)
	if answer != "I have refunded 40 EUR." {
		t.Errorf("the answer is %q", answer)
	}
}
