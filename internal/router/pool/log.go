package pool

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// ErrGone is returned by [Log.Fetch] for a job that the log no longer has.
var ErrGone = errors.New("pool: the log no longer has the job")

// Log is the log of one pool's address. Only one goroutine uses a Log.
type Log interface {
	// Tail returns the position up to which this gateway has seen the log.
	Tail() int64
	// End returns a position at or after everything that any gateway stored before the
	// call.
	End(ctx context.Context) (int64, error)
	// Ref names the log to which the positions up to Tail belong. It fails while that is unknown,
	// which AwaitRef waits for.
	Ref() (store.LogRef, error)
	AwaitRef(ctx context.Context) (store.LogRef, error)
	// Start returns the position at which this gateway began to write to the log.
	Start() int64
	// FirstFloor returns the floor for a pool that the store does not have. That is the tail,
	// unless the log holds jobs that were kept for a pool which the store has since lost.
	FirstFloor(ctx context.Context) (int64, error)
	// Read begins to call [Pool.Offer] for the jobs above the floor of state, in order.
	// It omits the positions that state skips.
	Read(p *Pool, state *store.PoolState) Reader
	// Fetch reads one job. The view must not be changed.
	Fetch(ctx context.Context, position uint64) (*envelope.View, error)
	// MayRepeat reports whether a worker may have had a job before a loss in the log lowered the floor.
	MayRepeat(v *envelope.View, position uint64) bool
	// Obsolete reports whether a job has expired or its workspace is deleted. Discard
	// reports that the pool has dropped such a job.
	Obsolete(v *envelope.View) bool
	// Discard reports whether the job has ended by its expiry.
	Discard(v *envelope.View) (expired bool)
	// DeadLetter stores a job in the dead-letter log, and calls done once it is there.
	// It does not block. last is zero if the last attempt was a crash.
	DeadLetter(job store.Retry, last retry.Nack, done func())
}

// Reader offers the jobs of a log to a pool. It pauses when Offer reports false, and
// then calls [Pool.Wake].
type Reader interface {
	// Resume continues after a pause; it may call Offer before it returns.
	Resume()
	// Position returns the position up to which every job has been offered.
	Position() int64
	// SkipTo omits the jobs up to a position.
	SkipTo(position int64)
	// Close ends the reader. No Offer is in progress when it returns.
	Close()
}
