package store

import "context"

// Placement stores the fingerprint of the mapping from addresses to streams (delivery rule C9).
type Placement interface {
	// SettlePlacement stores the fingerprint if there is none, and returns the stored one.
	// Gateways that start concurrently all get the same result. A gateway that gets a different
	// fingerprint than its own must not start, because it would read the wrong streams.
	SettlePlacement(ctx context.Context, fingerprint string) (stored string, err error)
	// ReplacePlacement replaces the fingerprint, after an operator has moved the messages while
	// no gateway ran. replaced is false if the stored fingerprint is missing or is neither from
	// nor to.
	ReplacePlacement(ctx context.Context, from, to string) (replaced bool, err error)
}
