package topology

import (
	"time"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// checkRetry reports the declared retry options that are out of range.
func (t *Topic) checkRetry(path string) (faults []Fault) {
	count := func(name string, n int) {
		if t.Given[name] && (n < 1 || n > MaxAttempts) {
			faults = append(faults, faultf(path+"."+name, OutOfRange, "is %d; expected 1 to %d", n, MaxAttempts))
		}
	}
	delay := func(name string, d time.Duration) {
		if t.Given[name] && (d < time.Millisecond || d > MaxRetryDelay) {
			faults = append(faults, faultf(path+"."+name, OutOfRange, "is %s; expected 1ms to 1h", d))
		}
	}
	count("retry.max_attempts", t.Retry.MaxAttempts)
	count("retry.max_crashes", t.Retry.MaxCrashes)
	delay("retry.initial_delay", t.Retry.InitialDelay)
	delay("retry.max_delay", t.Retry.MaxDelay)
	if r := t.Retry; len(faults) == 0 && r.MaxDelay > 0 && r.InitialDelay > r.MaxDelay {
		faults = append(faults, faultf(path+".retry.initial_delay", OutOfRange, "is %s; expected at most the %s of max_delay", r.InitialDelay, r.MaxDelay))
	}
	return faults
}

// Retries returns the retry policies that are declared for an address, in the order of
// [Table.Of].
func (t *Table) Retries(a address.Address) (list []Retry) {
	for _, d := range t.matching(a) {
		if d != nil {
			list = append(list, d.Retry)
		}
	}
	return list
}

// Durable returns the durability of a pool, from the first declaration that states it in
// the order of [Table.Of].
func (t *Table) Durable(a address.Address) (durable, declared bool) {
	for _, d := range t.matching(a) {
		if d != nil && d.Given["durable"] {
			return d.Durable, true
		}
	}
	return false, false
}
