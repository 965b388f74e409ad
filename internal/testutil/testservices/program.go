package testservices

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "github.com/aether-gateway/gateway"

// gatewayVariable names a gateway that is already built. The test scripts link
// the gateway once and share it between all suites.
const gatewayVariable = "AETHER_TEST_GATEWAY"

// programs maps a package and its build tags to a func() (string, error).
var programs sync.Map

// Gateway returns the path of the gateway program: the one that
// AETHER_TEST_GATEWAY names, or else one that it builds as [Program] does.
func Gateway(tb testing.TB) string {
	tb.Helper()
	return needProgram(tb, BuildGateway)
}

// BuildGateway is [Gateway] for code that has no test at hand.
func BuildGateway() (string, error) {
	if built := os.Getenv(gatewayVariable); built != "" {
		return built, dependOnPrograms()
	}
	return buildOnce("cmd/gateway", "")
}

// Program builds a main package of this module, such as "examples/lazy", and
// returns the program's path. It builds each program once per test binary, and
// with the race detector if the test binary has it, so that both use the same
// entries of the build cache.
func Program(tb testing.TB, pkg string, tags ...string) string {
	tb.Helper()
	return needProgram(tb, func() (string, error) { return buildOnce(pkg, strings.Join(tags, ",")) })
}

func needProgram(tb testing.TB, get func() (string, error)) string {
	tb.Helper()
	needMain(tb)
	program, err := get()
	if err != nil {
		tb.Fatalf("testservices: %v", err)
	}
	return program
}

func buildOnce(pkg, tags string) (string, error) {
	once, _ := programs.LoadOrStore(pkg+" "+tags, sync.OnceValues(func() (string, error) { return build(pkg, tags) }))
	return once.(func() (string, error))()
}

func build(pkg, tags string) (string, error) {
	if err := dependOnPrograms(); err != nil {
		return "", err
	}
	dir, err := newDir("program")
	if err != nil {
		return "", err
	}
	program := filepath.Join(dir, path.Base(pkg))
	// Linking takes half as long without debug information.
	args := []string{"build", "-ldflags=-w", "-tags=" + tags, "-o", program}
	if hasRaceDetector() {
		args = append(args, "-race")
	}
	if out, err := exec.Command("go", append(args, module+"/"+pkg)...).CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w\n%s", pkg, err, bytes.TrimSpace(out))
	}
	return program, nil
}

func hasRaceDetector() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
}
