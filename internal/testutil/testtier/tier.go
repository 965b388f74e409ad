package testtier

import (
	"flag"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

const (
	longVariable   = "AETHER_TEST_LONG"
	boundsVariable = "AETHER_TEST_BOUNDS"
)

// HangGuard is how long a test waits for an event that must happen. Only a
// failing test waits that long.
const HangGuard = time.Minute

// NeedIntegration fails a test that runs with neither the build tag integration nor the race detector. The helpers that start a server or
// look for a tool call it, because `make test` must pass on a machine that has only Go.
func NeedIntegration(tb testing.TB) {
	tb.Helper()
	// The benchmark program uses test helpers too.
	if testing.Testing() && !isIntegration() {
		tb.Fatal("this test needs more than Go, so its file must begin with //go:build integration")
	}
}

func isIntegration() bool {
	info, _ := debug.ReadBuildInfo()
	return info != nil && slices.ContainsFunc(info.Settings, func(setting debug.BuildSetting) bool {
		hasTag := setting.Key == "-tags" && slices.Contains(strings.Split(setting.Value, ","), "integration")
		return hasTag || setting == debug.BuildSetting{Key: "-race", Value: "true"}
	})
}

// Parallel lets n tests of this package run at once, unless -parallel says
// otherwise. It suits tests that mostly wait. Call it first in TestMain.
func Parallel(n int) {
	if err := flag.Set("test.parallel", strconv.Itoa(n)); err != nil {
		panic(err)
	}
}

// Long reports whether tests run at full size (AETHER_TEST_LONG=1).
func Long() bool { return os.Getenv(longVariable) != "" }

// Size returns long if tests run at full size, and normal otherwise.
func Size[T any](normal, long T) T {
	if Long() {
		return long
	}
	return normal
}

// Bounds reports whether the release check "bounds" runs the test (AETHER_TEST_BOUNDS=1). The machine is
// then otherwise idle.
func Bounds() bool { return os.Getenv(boundsVariable) != "" }

// Measure logs a duration that depends on real servers or on the machine. It is a benchmark: only
// the release check "bounds" enforces the limit, and test/tools/runner must name the test for that. The
// gateway's own time limits belong in test/sim/limits.
func Measure(tb testing.TB, what string, took, limit time.Duration) {
	tb.Helper()
	took = took.Round(time.Millisecond)
	if Bounds() && took > limit {
		tb.Errorf("%s took %v, want at most %v", what, took, limit)
		return
	}
	tb.Logf("%s took %v", what, took)
}
