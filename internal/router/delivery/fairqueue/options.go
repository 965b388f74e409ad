package fairqueue

import "sync/atomic"

// Defaults of [Options].
const (
	DefaultBudget       = 1 << 20
	DefaultQuantum      = 4 << 10
	DefaultPerPrincipal = 16384
	DefaultPrincipals   = 4096

	// Overhead is the cost of a queued message beside its bytes.
	Overhead = 128
)

// Cost returns what a message counts against the budget.
func Cost(frame, subject int) int { return frame + subject + Overhead }

// Options bound a queue. Zero values select the defaults.
type Options struct {
	// Budget bounds the cost of all queued messages. A larger message is rejected. Default 1 MiB.
	Budget int
	// Quantum is added to a bucket's deficit at each visit. Default 4 KiB.
	Quantum int
	// PerPrincipal bounds one sender's messages. Beyond it, its oldest is evicted. Default 16,384.
	PerPrincipal int
	// Principals bounds the senders with a bucket of their own. Others share the system's. Default
	// 4,096.
	Principals int
	// Scope selects the accepted senders.
	Scope Scope
	// Fattest evicts from the bucket with the most bytes, not the oldest message of the queue. A
	// flood then costs only its sender. Each eviction walks over the buckets.
	Fattest bool
	// Shut rejects every message until [Queue.Open].
	Shut bool
	// Wake, if set, is called once when a message arrives for a reader that had emptied the queue.
	// It runs with the queue's lock held and must not call the queue.
	Wake func()
	// Counters, if set, may be shared with other queues.
	Counters *Counters
}

// Counters are the totals of several queues. The zero value is ready. It must not be copied.
type Counters struct {
	// Evicted and Oversize are indexed by the sender's class.
	Evicted, Oversize [Classes]atomic.Uint64
	// Starved counts the visits at which a bucket's next message exceeded its deficit.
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
