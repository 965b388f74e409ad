package rawgrpc

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// patience is how long a test waits for an event that must happen.
const patience = testtier.HangGuard

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	flag.Parse()
	os.Exit(run(m))
}

func run(m *testing.M) int {
	if testing.Short() {
		fmt.Println("rawgrpc: skipped, too slow for -short")
		return 0
	}
	return testservices.Main(m)
}

// alone replaces Parallel in tests that measure recovery after a fault. They run
// one at a time under make bench-bounds, which needs an idle machine.
func alone(t *testing.T) {
	if !testtier.Bounds() {
		t.Parallel()
	}
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
