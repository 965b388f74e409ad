package presence

import "context"

// PoolImport reads the pools whose state is stored beside the leases, and not yet in the store.
// A gateway imports that state at its first start.
type PoolImport interface {
	// Pools returns the pools that remain to be imported.
	Pools(ctx context.Context) ([]OldPool, error)
	// DeletePool deletes the state of an imported pool.
	DeletePool(ctx context.Context, address string) error
}

// OldPool is the state of a pool that remains to be imported.
type OldPool struct {
	Address string
	// Floor is the position up to which every job was claimed.
	Floor int64
	// The pool had no consumers after SkipFrom, up to and including SkipTo. A negative
	// SkipTo means that none has connected since. Both are 0 without such a period.
	SkipFrom, SkipTo int64
	// Open holds the unfinished claims: the attempts used, by position.
	Open map[uint64]int
}
