//go:build release

package compat

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// projectTests has a function for each template of the newest release. It gives the project in dir the SDK of a version
// and the current gateway, and runs the project's own tests.
var projectTests = map[string]func(t *testing.T, dir string, sdk version){
	"app": testGoProject, "go": testGoProject, "python": testPythonProject, "typescript": testTypeScriptProject,
}

// sdkChoices are the SDKs with which a program of the newest release must work on the current gateway.
func sdkChoices() map[string]version {
	return map[string]version{"released SDK": newest().version, "current SDK": current}
}

// A team has begun with the newest release's `gateway new`. It now replaces the project's gateway, and perhaps its SDK,
// with that of the working tree, and changes nothing else.
func TestReleasedProjectBuildsAndPasses(t *testing.T) {
	slow(t)
	for template, test := range projectTests {
		t.Run(template, func(t *testing.T) {
			t.Parallel()
			file := newest().file("projects/" + template + ".zip")
			if *update {
				recordProject(t, file, template)
			}
			for name, sdk := range sdkChoices() {
				t.Run(name, func(t *testing.T) { test(t, unzip(t, file), sdk) })
			}
		})
	}
}

// sdkArchive is the source of the Go SDK in a project.
const sdkArchive = "packages/aether-gateway-go-sdk.tar"

func newProject(t *testing.T, v version, template string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	try(command(t, try(v.gateway()).or(t), nil, "new", dir, "--template", template)).or(t)
	return dir
}

// recordProject saves a new project without its copies of the gateway and of the SDK.
func recordProject(t *testing.T, file, template string) {
	t.Helper()
	dir := newProject(t, newest().version, template)
	check(t, os.RemoveAll(filepath.Join(dir, "bin")))
	check(t, os.RemoveAll(filepath.Join(dir, "packages")))
	check(t, os.MkdirAll(filepath.Dir(file), 0o755))
	saveDirectory(t, file, dir)
}

// link makes a symbolic link, and the directories above it.
func link(t *testing.T, path, target string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(path), 0o700))
	check(t, os.Symlink(try(filepath.Abs(target)).or(t), path))
}

// runOffline runs a command in dir, where it can download nothing, and returns its output.
func runOffline(t *testing.T, dir string, env []string, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	for _, variable := range cmd.Environ() {
		if !strings.HasPrefix(variable, "AETHER_") { // a gateway rejects the variables of the test harness
			cmd.Env = append(cmd.Env, variable)
		}
	}
	cmd.Env = append(cmd.Env, "MAKEFLAGS=", "PYTHONPATH=", "GOPROXY=off", "GOSUMDB=off", "CGO_ENABLED=0", "GOFLAGS="+cheapGoFlags())
	cmd.Env = append(cmd.Env, env...)
	return try(run(cmd)).or(t)
}

func cheapGoFlags() string {
	return os.Getenv("GOFLAGS") + " -trimpath -buildvcs=false -ldflags=-w -vet=off"
}

// expectAllPassed checks that the output of a test runner has its word for a success, and not that for a skipped test.
func expectAllPassed(t *testing.T, printed, passed, skipped string) {
	t.Helper()
	if !strings.Contains(printed, passed) || strings.Contains(printed, skipped) {
		t.Errorf("not all tests have run:\n%s", printed)
	}
}

func testGoProject(t *testing.T, dir string, sdk version) {
	check(t, copyPaths(dir, newProject(t, sdk, "go"), sdkArchive))
	link(t, filepath.Join(dir, "bin/gateway"), testservices.Gateway(t))
	printed := runOffline(t, dir, []string{"GOFLAGS=" + cheapGoFlags() + " -count=1 -v"}, "make", "build", "test")
	expectAllPassed(t, printed, "--- PASS", "--- SKIP")
}

// testPythonProject gives the project an environment that borrows the checkout's third-party packages.
func testPythonProject(t *testing.T, dir string, sdk version) {
	const printPackagesDir = "import sysconfig; print(sysconfig.get_path('purelib'))"
	packagesOf := func(python string) string {
		return strings.TrimSpace(runOffline(t, dir, nil, python, "-c", printPackagesDir))
	}
	borrowed, own := try(frameworkPython()).or(t), filepath.Join(dir, ".venv/bin/python")
	runOffline(t, dir, nil, borrowed, "-m", "venv", "--without-pip", ".venv")
	paths := strings.TrimPrefix(pythonPath(t, sdk), "PYTHONPATH=") + "\n" + packagesOf(borrowed) + "\n"
	check(t, os.WriteFile(filepath.Join(packagesOf(own), "borrowed.pth"), []byte(paths), 0o600))
	link(t, filepath.Join(dir, ".venv/bin/gateway"), testservices.Gateway(t))
	env := []string{"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1", "AETHER_TEST_GATEWAY=" + testservices.Gateway(t)}
	printed := runOffline(t, dir, env, own, "-m", "pytest", "-q")
	expectAllPassed(t, printed, " passed", " skipped")
}

// testTypeScriptProject compiles the SDK as its package does, and borrows the checkout's third-party packages.
func testTypeScriptProject(t *testing.T, dir string, sdk version) {
	const scope = "@aether-gateway"
	borrowed, modules := filepath.Join(root, "node_modules"), filepath.Join(dir, "node_modules")
	for _, entry := range try(os.ReadDir(borrowed)).or(t) {
		if entry.Name() != scope {
			link(t, filepath.Join(modules, entry.Name()), filepath.Join(borrowed, entry.Name()))
		}
	}
	installed, tsc := filepath.Join(modules, scope, "sdk"), filepath.Join(modules, ".bin/tsc")
	check(t, copyPaths(installed, filepath.Join(try(sdk.tree()).or(t), "web/sdk"), "src", "package.json", "tsconfig.json", "tsconfig.package.json"))
	runOffline(t, installed, nil, tsc, "-p", "tsconfig.package.json")
	link(t, filepath.Join(dir, "bin/gateway"), testservices.Gateway(t))
	runOffline(t, dir, nil, tsc)
	printed := runOffline(t, dir, nil, "node", "--test", "--test-reporter=tap", "build/refund.test.js")
	expectAllPassed(t, printed, "\nok ", "# SKIP")
}
