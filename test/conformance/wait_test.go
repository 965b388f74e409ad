//go:build integration

package conformance

import (
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// longestWait ends a wait in spite of progress, as when a client reconnects without end.
const longestWait = 5 * testtier.HangGuard

// driverEvents is the progress of all drivers. The scenarios share the drivers, so on a busy machine one may
// wait for the work of the others. Results do not count, because a hung scenario that polls still gets them.
var driverEvents atomic.Int64

// waits bounds each wait of a scenario.
var waits = testwait.Patience{Limit: longestWait, Progress: &driverEvents}
