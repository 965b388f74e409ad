package testtier

import (
	"flag"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"
)

const (
	longVariable   = "AETHER_TEST_LONG"
	boundsVariable = "AETHER_TEST_BOUNDS"
	infraVariable  = "AETHER_TEST_INFRA"
	setupsVariable = "AETHER_TEST_SETUPS"
	chaosVariable  = "AETHER_TEST_CHAOS"
	strictVariable = "AETHER_TEST_STRICT"
)

// HangGuard is how long a test waits for an event that must happen. Only a
// failing test waits that long.
const HangGuard = time.Minute

// SkipShort skips a test under go test -short. Call it in tests that take more
// than a few seconds.
func SkipShort(tb testing.TB) {
	tb.Helper()
	// The benchmark program uses test helpers too, and has no test flags.
	if testing.Testing() && testing.Short() {
		tb.Skip("too slow for -short")
	}
}

// Missing ends a test whose server or tool is not installed. Plain go test skips the test. Every tier
// fails it, because test/tools/runner sets AETHER_TEST_STRICT=1; the variable of a tier has the same effect.
func Missing(tb testing.TB, cause error) {
	tb.Helper()
	isSet := func(variable string) bool { return os.Getenv(variable) != "" }
	tiers := []string{strictVariable, longVariable, boundsVariable, infraVariable, setupsVariable, chaosVariable}
	if slices.ContainsFunc(tiers, isSet) || !testing.Testing() { // the benchmark program cannot skip
		tb.Fatalf("%v; make test-all installs what its tests need, and make test-infra the rest", cause)
	}
	tb.Skipf("%v; make test-all runs this test", cause)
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

// OnlyLong skips a test outside the long tier. Call it in a slow test whose
// behaviour another test covers; coveredBy names that test.
func OnlyLong(tb testing.TB, coveredBy string) {
	tb.Helper()
	if !Long() {
		tb.Skipf("only in the long tier; see %s", coveredBy)
	}
}

// Infra skips a test outside make test-infra (AETHER_TEST_INFRA=1). Call it first
// in a test that is slow or needs software that make test-all does not install.
func Infra(tb testing.TB) {
	tb.Helper()
	if os.Getenv(infraVariable) == "" {
		tb.Skip("only in make test-infra")
	}
}

// Setup marks a test that builds a release or a production setup, and for which CI has time. CI runs it
// after make test-all. Call it in the test function itself, where test/tools/runner looks for it.
func Setup(tb testing.TB) {
	tb.Helper()
	if os.Getenv(setupsVariable) == "" && os.Getenv(infraVariable) == "" && !Long() && !Bounds() {
		tb.Skip("only in make check, or with AETHER_TEST_SETUPS=1")
	}
}

// Chaos skips a test outside make chaos (AETHER_TEST_CHAOS=1).
func Chaos(tb testing.TB) {
	tb.Helper()
	if os.Getenv(chaosVariable) == "" {
		tb.Skip("only in make chaos")
	}
}

// Size returns long if tests run at full size, and normal otherwise.
func Size[T any](normal, long T) T {
	if Long() {
		return long
	}
	return normal
}

// Bounds reports whether make bench-bounds runs the test (AETHER_TEST_BOUNDS=1). The machine is
// then otherwise idle.
func Bounds() bool { return os.Getenv(boundsVariable) != "" }

// Measure logs a duration that depends on real servers or on the machine. It is a benchmark: only
// make bench-bounds enforces the limit, and test/tools/runner must name the test for that. The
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
