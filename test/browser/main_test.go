//go:build integration

package browser

import (
	"os"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// patience is the timeout for an expected event. It is generous, because the race detector and
// other tests load the machine.
const patience = 60 * time.Second

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
