package router

import "github.com/aether-gateway/gateway/internal/store"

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
func (s *Subscription) finals() (list []store.Commit) {
	if s.reads.Lease.Lost() {
		return nil
	}
	for _, in := range s.inboxes {
		generation, ok := in.generation()
		position := in.watermark()
		if !ok || position == none {
			continue
		}
		s.r.log.Debug("a session stops reading", "address", in.Address, "partition", in.p.id, "done", position, "at", in.At(), "fed", in.Fed(), "epoch", s.reads.Lease.Epoch)
		list = append(list, in.commitOf(position, generation))
	}
	return list
}
