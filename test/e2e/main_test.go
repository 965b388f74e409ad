package e2e

import (
	"flag"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const (
	// patience is how long a test waits for what must come. It is far more than
	// a gateway needs: the race detector and all other tests share the machine.
	patience = testtier.HangGuard
	// atOnce is the bound where the contract gives none but "at once".
	atOnce = 15 * time.Second
)

// program is the path of the built gateway.
var program string

func TestMain(m *testing.M) {
	if os.Getenv(readerVariable) != "" {
		os.Exit(readerMain())
	}
	testtier.Parallel(8)
	flag.Parse()
	os.Exit(run(m))
}

func run(m *testing.M) int {
	if testing.Short() {
		fmt.Println("e2e: skipped, too slow for -short")
		return 0
	}
	var err error
	if program, err = testservices.BuildGateway(); err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		return 1
	}
	return testservices.Main(m)
}

// alone replaces Parallel in tests that measure recovery after a fault. They run
// one at a time when time limits are enforced, which holds only for an idle machine.
func alone(t *testing.T) {
	if !testtier.Bounds() {
		t.Parallel()
	}
}
