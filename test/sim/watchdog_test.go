//go:build integration

package sim

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// countSeconds counts the seconds of a run's virtual clock. It stops after an hour, which no run needs, so that
// an endless run also counts as hung.
func countSeconds(ctx context.Context, ticks *atomic.Int64) {
	for ticks.Load() < 3600 && world.Sleep(ctx, time.Second) {
		ticks.Add(1)
	}
}

// watchClock panics if the ticks stop, because the run would otherwise hang until the timeout of go test. It
// does not bound the run's real time, which depends on the machine. It must be called outside the bubble.
func (r *run) watchClock(ticks *atomic.Int64) (stop func()) {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		for last := int64(0); world.Sleep(ctx, 3*testtier.HangGuard); last = ticks.Load() {
			if ticks.Load() == last {
				stacks := make([]byte, 64<<20)
				fmt.Fprintf(os.Stderr, "%s\n", stacks[:runtime.Stack(stacks, true)])
				panic(fmt.Sprintf("seed %d hangs; its trace is in %s", r.seed, r.trace.save(r.seed)))
			}
		}
	}()
	return stop
}
