package backlog

import (
	"context"
	"math/rand/v2"

	"github.com/aether-gateway/gateway/internal/store"
)

// NewReader returns a new value for [store.Witness].Reader.
func NewReader() int64 { return 1 + rand.Int64N(1<<62) }

// Log returns the reference under which the store takes the positions that the tail has reached
// (delivery rule C11). It fails with [ErrUnverified] while they may belong to another log. Two
// references with the same Reader have no rewind between them.
func (x *Index) Log() (store.LogRef, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.verified {
		return store.LogRef{}, ErrUnverified
	}
	return store.LogRef{
		Partition: x.o.Partition, Generation: x.mark.Generation,
		Witness: store.Witness{Reader: x.reader, Position: x.tail, Checksum: x.checksum, Base: x.mark.Position},
	}, nil
}

// AwaitLog is [Index.Log] after [Index.Verify].
func (x *Index) AwaitLog(ctx context.Context) (store.LogRef, error) {
	for {
		if log, err := x.Log(); err == nil {
			return log, nil
		}
		if _, err := x.Verify(ctx); err != nil {
			return store.LogRef{}, err
		}
	}
}

// Has reports whether the present log has the entry that a witness names. A restored store can use a
// generation again, so a position that was kept outside the store needs this check.
func (x *Index) Has(ctx context.Context, w store.Witness) (bool, error) {
	found, _, err := x.findEntry(ctx, w.Position, w.Checksum, false)
	return found, err
}

// audit reports whether the log has the witnesses of all stored positions. If not, it begins a
// reset. The mark matches the log, and the caller has the turn.
func (x *Index) audit(ctx context.Context, at verified) (matches bool, err error) {
	list, err := x.o.Store.Witnesses(ctx, x.o.Partition)
	if err != nil || len(list) == 0 {
		return err == nil, err
	}
	x.mu.Lock()
	own := x.reader
	x.mu.Unlock()
	valid, matches := at.mark.Position, true
	for i, w := range list {
		list[i].Position = min(w.Position, at.mark.Position) // the mark replaces the witnesses up to its position
		if w.Reader == own {
			continue
		}
		found, _, err := x.findEntry(ctx, w.Position, w.Checksum, false)
		if err != nil {
			return false, err
		}
		if !found {
			valid, matches = min(valid, w.Base), false
		}
	}
	switch {
	case !matches:
		return false, x.resetAfterLoss(ctx, at, valid)
	case x.rewinds.Load() != at.rewinds:
		return false, nil
	}
	_ = x.o.Store.TrimWitnesses(ctx, x.o.Partition, list) // the next audit retries
	return true, nil
}
