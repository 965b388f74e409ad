//go:build integration

package rawgrpc

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// patience is how long a test waits for an event that must happen.
const patience = testtier.HangGuard

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}

// alone replaces Parallel in tests that measure recovery after a fault. They run
// one at a time in the release check "bounds", which needs an idle machine.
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
