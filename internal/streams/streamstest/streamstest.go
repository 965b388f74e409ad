package streamstest

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// hangGuard bounds each wait, so that a failing case ends. It does not check speed.
const hangGuard = 60 * time.Second

// Harness connects a driver to [Run].
type Harness struct {
	// New returns an empty log with the given number of partitions, for one case. It registers its
	// cleanup with t.
	New func(t *testing.T, partitions int) Broker

	// KillProcess is for drivers that store inside the process, and is nil for others. It passes a
	// child process that runs [Feed] to [RunFeeder], and returns RunFeeder's result and the child's
	// log.
	KillProcess func(t *testing.T, atLeast int) (confirmed uint64, log Broker)

	// Recovery is the time in which writing and reading should resume after a fault. Default 30 s.
	Recovery time.Duration
}

// Broker is the storage under the log of one case.
type Broker struct {
	// Open returns a new driver on the same log each time. The suite closes it.
	Open func(t *testing.T) streams.Driver
	Faults
}

// Faults inject failures into a broker. The suite skips the cases for a nil function.
type Faults struct {
	// Kill ends the broker abruptly. Restart starts it on the same data, and returns when it is
	// ready.
	Kill, Restart func(t *testing.T)
	// Stop suspends the broker with its connections open, and Cont resumes it.
	Stop, Cont func(t *testing.T)
	// Blackhole discards all traffic of old and new connections, without closing them.
	Blackhole func(t *testing.T, on bool)
}

type testCase struct {
	name string
	run  func(t *testing.T, h Harness)
}

// Run runs the suite. The cases run sequentially, because a fault affects all clients of the
// broker.
func Run(t *testing.T, h Harness) {
	if h.Recovery == 0 {
		h.Recovery = 30 * time.Second
	}
	for _, group := range [][]testCase{driverCases, readCases, flowCases} {
		for _, c := range group {
			t.Run(c.name, func(t *testing.T) { c.run(t, h) })
		}
	}
	runFaults(t, h)
	if h.KillProcess != nil {
		t.Run("ProcessKilled", func(t *testing.T) { processKilled(t, h) })
	}
}
