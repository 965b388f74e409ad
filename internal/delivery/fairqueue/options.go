package fairqueue

import "sync/atomic"

// Defaults of [Options].
const (
	DefaultBudget       = 1 << 20
	DefaultQuantum      = 4 << 10
	DefaultPerPrincipal = 16384
	DefaultPrincipals   = 4096

	// Overhead is what a queued message costs beside its bytes.
	Overhead = 128
)

// Cost is what a message counts against the budget of a route.
func Cost(frame, subject int) int { return frame + subject + Overhead }

// Options bounds a route. The zero value has the defaults.
type Options struct {
	// Budget is the cost of all that waits, at most; a message above it is
	// refused. Default 1 MiB.
	Budget int
	// Quantum is what a bucket may spend more each time that it is visited.
	// Default 4 KiB.
	Quantum int
	// PerPrincipal is how many messages of one principal may wait: past it their
	// oldest goes. Default 16,384.
	PerPrincipal int
	// Principals is how many principals have a bucket of their own at a time;
	// others share that of the system. Default 4,096.
	Principals int
	// Scope says whose messages are taken.
	Scope Scope
	// Fattest pushes out the oldest message of the bucket that holds the most
	// bytes, and not that of the route: a flood then costs the one who floods.
	// Finding it takes a walk over the buckets.
	Fattest bool
	// Shut refuses everything until [Queue.Open].
	Shut bool
	// Wake is called when there is something for a reader that had read
	// everything, and not again before it has. It may be nil; it is called with
	// the route's lock held and must not call the route.
	Wake func()
	// Counters, if set, are counted in, beside those of other routes.
	Counters *Counters
}

// Counters are what several routes have done together, and hold now. The zero
// value is ready; it must not be copied.
type Counters struct {
	// Evicted and Oversize are by class of the principal.
	Evicted, Oversize [Classes]atomic.Uint64
	// Starved is how many visits did not serve a bucket, because its next message
	// was too large for what it had saved.
	Starved           atomic.Uint64
	Principals, Bytes atomic.Int64
}

func (o Options) withDefaults() Options {
	for option, value := range map[*int]int{
		&o.Budget: DefaultBudget, &o.Quantum: DefaultQuantum, &o.PerPrincipal: DefaultPerPrincipal, &o.Principals: DefaultPrincipals,
	} {
		if *option <= 0 {
			*option = value
		}
	}
	return o
}
