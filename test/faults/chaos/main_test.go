//go:build integration

package chaos

import (
	"flag"
	"os"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var (
	seedFlag     = flag.Uint64("chaos.seed", 1, "draws the faults and the clients' whims")
	lengthFlag   = flag.Duration("chaos.length", 15*time.Second, "how long faults are made")
	gatewaysFlag = flag.Int("chaos.gateways", 2, "number of gateways")
	nodesFlag    = flag.Int("chaos.nodes", 1, "number of RabbitMQ nodes, 1 or 3; 0 is one gateway in the embedded mode")
	paceFlag     = flag.Duration("chaos.pace", 25*time.Millisecond, "pause between two messages of a sender")
	onlyFlag     = flag.String("chaos.only", "", "regular expression of the faults to make, of \"kind target\"")
	keepFlag     = flag.Bool("chaos.keep", false, "keep the directory of a round that went well, too")
)

// waitLimit bounds the wait for an expected event. The race detector and other tests share the
// machine.
const waitLimit = 60 * time.Second

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func check1[T any](tb testing.TB) func(v T, err error) T {
	tb.Helper()
	return func(v T, err error) T {
		tb.Helper()
		must(tb, err)
		return v
	}
}

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
