package keeper

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// replayWait is how long a round or a count waits for the listing of replayed ranges. The scan of a long range takes
// minutes, so they then go on without it.
const replayWait = 600 * time.Millisecond

// PrepareReplay records what the log has removed so far. Otherwise a replay that begins before the log's first
// position would be reported as a loss. That false report is all that a failure can cost, so the replay goes on.
func (p *Partition) PrepareReplay(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err := p.Log.FindFirst(ctx)
	if err == nil {
		err = p.RecordLosses(ctx)
	}
	if err != nil {
		p.k.o.Logger.Debug("recording the losses before a replay failed", "partition", p.id, "error", err)
	}
}

// replays returns the partition's replayed ranges that need a listing, by address.
func (p *Partition) replays(ctx context.Context) (map[string]store.Range, error) {
	ranges, err := p.k.o.Store.Ranges(ctx)
	maps.DeleteFunc(ranges, func(key string, _ store.Range) bool {
		return !p.Owns(key) || strings.HasPrefix(key, address.AllEvents)
	})
	return ranges, err
}

// unlistedReplays returns, for each replayed range, the unconsumed span within some bounds that has parts without a listing.
func (p *Partition) unlistedReplays(ctx context.Context, within store.Range) (map[string]store.Range, error) {
	ranges, err := p.replays(ctx)
	if err != nil {
		return nil, err
	}
	unlisted := map[string]store.Range{}
	for key, r := range ranges {
		holes, err := p.k.o.Store.Unlisted(ctx, key, store.Range{First: max(r.First, within.First), Last: min(r.Last, within.Last)})
		if err != nil {
			return nil, err
		}
		if len(holes) == 0 {
			continue
		}
		// The position is read after the listings. A sweep deletes consumed listings, which would look like holes otherwise.
		consumed, err := p.k.o.Store.Consumed(ctx, p.id, []string{key})
		if err != nil {
			return nil, err
		}
		span := store.Range{First: max(holes[0].First, positionIn(consumed, key)+1), Last: holes[len(holes)-1].Last}
		if span.First <= span.Last {
			unlisted[key] = span
		}
	}
	return unlisted, nil
}

// replaysToList is unlistedReplays for the part of the log that a scan can read.
func (p *Partition) replaysToList(ctx context.Context) (map[string]store.Range, error) {
	log, err := p.Index.Log()
	if err != nil {
		return nil, err
	}
	return p.unlistedReplays(ctx, store.Range{First: p.first(), Last: log.Position})
}

// awaitReplays asks [Partition.listReplays] to list the replayed ranges, and reports whether it has done so by a deadline.
func (p *Partition) awaitReplays(ctx context.Context, deadline time.Time) (listed bool, err error) {
	for asked := false; ; asked = true {
		unlisted, err := p.replaysToList(ctx)
		if err != nil || len(unlisted) == 0 {
			return err == nil, err
		}
		if !asked {
			p.listingWanted.Store(true)
			signal(p.wakeLister)
		}
		if !time.Now().Before(deadline) {
			return false, nil
		}
		if !delay.Sleep(ctx, pollInterval) {
			return false, ctx.Err()
		}
	}
}

// listReplays lists the messages of the replayed ranges. It does no I/O unless a round or a count has asked for that.
func (p *Partition) listReplays(ctx context.Context) error {
	if !p.listingWanted.Swap(false) {
		return nil
	}
	unlisted, err := p.replaysToList(ctx)
	for key, r := range unlisted {
		failed := p.List(ctx, key, r, func(v *envelope.View) bool { return string(v.Topic) == key && !v.NoConsumers })
		err = cmp.Or(err, failed)
	}
	if err != nil {
		p.listingWanted.Store(true)
	}
	return err
}
