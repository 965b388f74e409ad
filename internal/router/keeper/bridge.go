package keeper

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
)

// BridgeReplays precedes a replay from a position. An address has only one replayed range, so a replay of pruned
// messages joins it to an earlier one. BridgeReplays lists the part in between as empty, as far as the log has removed
// it. Otherwise the consumer would get a gap notice for messages that no operator has replayed.
func (p *Partition) BridgeReplays(ctx context.Context, log store.LogRef, key string, from int64) error {
	stored, err := p.k.o.Store.Backlog(ctx, p.id, key, math.MaxInt64, 1)
	if err != nil || stored.Range == nil {
		return err
	}
	between := store.Range{First: stored.Range.Last + 1, Last: min(from, p.first()) - 1}
	if between.First > between.Last {
		return nil
	}
	holes, err := p.k.o.Store.Unlisted(ctx, key, between)
	for i := 0; i < len(holes) && err == nil; i++ {
		err = p.k.o.Store.AddListing(ctx, log, store.Segment{Address: key, First: holes[i].First, Last: holes[i].Last})
	}
	return err
}
