package presence

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Measures is the number of quantities under one key. The caller defines them, for example as
// messages and bytes.
const Measures = 2

// The limits of the counters.
const (
	// MaxCounterKey is the maximum length of a key, in bytes.
	MaxCounterKey = 64
	// DemandTTL is how long a gateway's reported demand counts. After that it is 0.
	DemandTTL = 3 * time.Second
	// CounterTTL is how long after its last report a gateway counts as a user of a key.
	CounterTTL = 30 * time.Second
)

// ErrCounters reports a failed exchange. The report may or may not have been counted; the next
// exchange of the same Usage counts it exactly once.
var ErrCounters = errors.New("presence: counters are not available")

// Measure is the token bucket for one quantity under a key.
type Measure struct {
	// Rate is the limit per second for all gateways together, and Burst the bucket's capacity. A
	// rate of 0 is no limit.
	Rate, Burst float64
	// Used is this gateway's total usage, and Reported the part of it that a successful exchange
	// has covered. Both only rise.
	Used, Reported float64
	// Wanted is this gateway's current demand per second.
	Wanted float64

	// Left is set by Exchange to the tokens that all gateways have left, from -Burst to Burst. A
	// negative value is a debt.
	Left float64
}

// Usage is a gateway's report on one key, and the response to it.
type Usage struct {
	// Key names the limit, in at most [MaxCounterKey] bytes.
	Key      string
	Measures [Measures]Measure
	// Holders is the number of this gateway's sessions that use the key.
	Holders int
	// Leaving reports that this gateway no longer uses the key.
	Leaving bool

	// Others is set by Exchange to the other gateways that use the key.
	Others []OtherUsage
}

// OtherUsage is another gateway's last report on a key.
type OtherUsage struct {
	Wanted  [Measures]float64
	Holders int
}

// Counters hold the token buckets that gateways share, and record which gateways use each.
// Implementations are safe for concurrent use, but one gateway's exchanges of one key must not
// overlap.
type Counters interface {
	// Exchange reports several keys in few round trips, and fills in the responses. After an error,
	// which wraps [ErrCounters] or [ErrInvalid], no response is valid.
	Exchange(ctx context.Context, usages []*Usage) error
}

// CheckUsage returns [ErrInvalid] if a usage cannot be exchanged.
func CheckUsage(u *Usage) error {
	if u.Key == "" || len(u.Key) > MaxCounterKey {
		return fmt.Errorf("%w: a counter's key of %d bytes", ErrInvalid, len(u.Key))
	}
	for _, m := range u.Measures {
		for _, v := range []float64{m.Rate, m.Burst, m.Used, m.Reported, m.Wanted} {
			if !(v >= 0 && v < 1e18) {
				return fmt.Errorf("%w: a counter of %g", ErrInvalid, v)
			}
		}
	}
	return nil
}
