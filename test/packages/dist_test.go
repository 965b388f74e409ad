//go:build release

package packages

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// tag names the snapshot of the checkout. It never changes, so the build cache applies.
const tag = "v0.0.1"

// publish commits the working tree to a new repository. It returns the environment in
// which the go command fetches the module from there.
func publish(t *testing.T) []string {
	t.Helper()
	repo, cache := t.TempDir(), t.TempDir()
	git := []string{"git", "--git-dir", repo, "--work-tree", ".", "-c", "user.name=test", "-c", "user.email=test@example.invalid"}
	env := []string{"GIT_CONFIG_GLOBAL=" + os.DevNull}
	run(t, repo, env, "git", "init", "--bare")
	for _, args := range [][]string{{"add", "--all"}, {"commit", "--message", "snapshot"}, {"tag", tag}} {
		run(t, root, env, slices.Concat(git, args)...)
	}
	shared, _ := run(t, root, nil, "go", "env", "GOMODCACHE")
	owner := filepath.Dir(module)
	shareModules(t, shared, cache, owner, "cache/vcs", "cache/download/"+owner)
	return append(env, "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+repo+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+module,
		"GOPRIVATE="+module, "GONOPROXY="+module, "GOPROXY=off", "GOSUMDB=off", "GOMODCACHE="+cache, "GOTOOLCHAIN=local", "CGO_ENABLED=0",
		// Only this module is compiled again, and that is faster without optimisation.
		"GOFLAGS=-trimpath -modcacherw -ldflags=-w -gcflags=all=-dwarf=false '-gcflags="+module+"/...=-N -l -dwarf=false'")
}

// importNpmArchive unpacks the npm archive in dist, and imports it with the checkout's dependencies.
func importNpmArchive(t *testing.T, dist string) {
	t.Helper()
	run(t, dist, nil, "sh", "-c", "tar -xzf aether-gateway-sdk-*.tgz")
	modules, err := filepath.Abs(root + "/node_modules")
	must(t, err)
	must(t, os.Symlink(modules, filepath.Join(dist, "node_modules")))
	// Inside a package, Node resolves the package's own name through its exports.
	run(t, filepath.Join(dist, "package"), nil, "node", "--input-type=module", "--eval",
		`import "@aether-gateway/sdk"; import "@aether-gateway/sdk/agent";`)
}

// runCalls starts a gateway in dev mode, and calls an agent with the SDK and with the command line.
func runCalls(t *testing.T, gateway, agent string) {
	t.Helper()
	dir := shortTempDir(t)
	running := testservices.StartGateway(t, command(t.Context(), dir, []string{"AETHER_OPS_ADDR=off"}, gateway, "dev"))
	env := []string{"AETHER_ADDR=" + running.GRPC}
	token, _ := run(t, dir, nil, gateway, "token", "create", "--kind", "agent", "--workspace", "demo", "--impl", "hello", "--spec", "1")
	if line, err := start(t, dir, append(env, "AETHER_TOKEN="+token), agent).ReadString('\n'); line != "hello, SDK\n" {
		t.Fatalf("the agent printed %q: %v", line, err)
	}
	call := []string{gateway, "call", "--as", "us::alice::cli", "--timeout", testtier.HangGuard.String()}
	answer, id := run(t, dir, env, append(call, "--to", "ag::demo::hello::1", "--text", "CLI")...)
	if again, _ := run(t, dir, env, append(call, "--attach", id)...); answer != "hello, CLI" || again != answer {
		t.Errorf("the answer is %q, and the stored one %q", answer, again)
	}
}

func TestInstalledPackagesRunACall(t *testing.T) {
	env, project := publish(t), t.TempDir()
	must(t, os.CopyFS(project, os.DirFS("testdata/agent")))
	run(t, project, env, "go", "mod", "init", "example.invalid/agent")
	run(t, project, env, "go", "get", module+"/client@"+tag)
	run(t, project, env, "go", "build")
	agent := filepath.Join(project, "agent")

	if testtier.Long() { // this one compiles the whole module again
		t.Run("go install", func(t *testing.T) {
			bin := t.TempDir()
			run(t, bin, append(env, "GOBIN="+bin), "go", "install", module+"/cmd/gateway@"+tag)
			gateway := filepath.Join(bin, "gateway")
			if version, _ := run(t, bin, nil, gateway, "version"); !strings.Contains(version, tag) {
				t.Errorf("the version is %q", version)
			}
			runCalls(t, gateway, agent)
			runApp(t, newProject(t, gateway, bin, "app"))
		})
	}

	t.Run("make dist", func(t *testing.T) {
		dist, host := t.TempDir(), runtime.GOOS+"/"+runtime.GOARCH
		args, archives := []string{"make", "dist", "VERSION=" + tag, "DIST=" + dist}, 4
		if !testtier.Long() { // each further platform compiles all dependencies
			args, archives = append(args, "PLATFORMS="+host), 1
		}
		run(t, root, nil, args...)
		checked, _ := run(t, dist, nil, "sha256sum", "--check", "SHA256SUMS")
		for suffix, want := range map[string]int{".tar.gz": archives, ".whl": archives + 1, ".tgz": 1, "-go-sdk.tar": 1, "-jvm-protos.tar": 1} {
			if strings.Count(checked, suffix+": OK") != want {
				t.Errorf("want %d files that end in %s:\n%s", want, suffix, checked)
			}
		}
		t.Run("wheels", func(t *testing.T) { runRefundFromWheels(t, dist) })
		t.Run("npm archive", func(t *testing.T) { importNpmArchive(t, dist) })
		name := "aether-gateway_" + tag + "_" + strings.ReplaceAll(host, "/", "_")
		run(t, dist, nil, "tar", "-xzf", name+".tar.gz")
		gateway := filepath.Join(dist, name, "gateway")
		if version, _ := run(t, dist, nil, gateway, "version"); !strings.Contains(version, tag) {
			t.Errorf("the version is %q", version)
		}
		runCalls(t, gateway, agent)
		t.Run("app", func(t *testing.T) { runApp(t, newProject(t, gateway, dist, "app")) })
		t.Run("shop", func(t *testing.T) { runShop(t, newProject(t, gateway, dist, "python")) })
		t.Run("go template", func(t *testing.T) { runRefund(t, newProject(t, gateway, dist, "go")) })
		t.Run("typescript template", func(t *testing.T) { runRefund(t, newProject(t, gateway, dist, "typescript")) })
	})
}
