package router

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
)

// generation returns the generation of the log under which an inbox commits. ok is false while
// its position may belong to another log. The caller reads the watermark afterwards.
func (in *inbox) generation() (generation int64, ok bool) {
	mark, verified := in.p.index.Mark()
	_, lowering := in.lowering()
	return mark.Generation, verified && !lowering
}

func (in *inbox) commitOf(position, generation int64) store.Commit {
	return store.Commit{
		Identity: in.Identity, Address: in.Address, Position: uint64(position), Epoch: in.sub.reads.Lease.Epoch,
		Partition: in.p.id, Generation: generation,
	}
}

// finals returns what a session that ends commits. That includes unchanged positions, because
// the store may have lost them. A lost lease commits nothing (delivery rule L2).
//
// A successor finds a position that passes retries only in the store, so finals commits those
// itself. apart is their number.
func (s *Subscription) finals(ctx context.Context) (list []store.Commit, apart int, err error) {
	if s.reads.Lease.Lost() {
		return nil, 0, nil
	}
	for _, in := range s.inboxes {
		generation, ok := in.generation()
		position := in.watermark()
		if !ok || position == none {
			continue
		}
		s.r.log.Debug("a session stops reading", "address", in.Address, "partition", in.p.id, "done", position, "at", in.At(), "fed", in.Fed(), "epoch", s.reads.Lease.Epoch)
		if c := in.commitOf(position, generation); in.retries.PassedBy(position) {
			apart, err = apart+1, errors.Join(err, in.retries.Commit(ctx, s.r.positions, c))
		} else {
			list = append(list, c)
		}
	}
	return list, apart, err
}
