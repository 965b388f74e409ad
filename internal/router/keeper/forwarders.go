package keeper

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// announceInterval is how often a gateway records the forwarders of its configuration.
	announceInterval = 20 * time.Second
	// A round or a count waits for forwarderWait until the forwarders have passed or listed its last position.
	forwarderWait, pollInterval = 4 * time.Second, 200 * time.Millisecond
	// urgentWait replaces forwarderWait in a round that may have no margin left. If a forwarder is slower, that round
	// leaves the copy mark where it is, and the next one copies what the forwarder has listed meanwhile.
	urgentWait = time.Second
)

func (k *Keeper) announce(ctx context.Context) error {
	return k.o.Store.AnnounceForwarders(ctx, k.o.Forwarders)
}

func (k *Keeper) isConfigured(key string) bool {
	return slices.ContainsFunc(k.o.Forwarders, func(f store.Forwarder) bool { return f.Key == key })
}

// awaitForwarders reports whether, within some time, each forwarder has passed or listed a position of its partition.
func (k *Keeper) awaitForwarders(ctx context.Context, positions map[int]int64, wait time.Duration) (listed bool, err error) {
	for deadline := time.Now().Add(wait); ; {
		listed, err = k.forwardersReach(ctx, positions)
		if listed || err != nil || !time.Now().Before(deadline) {
			return listed, err
		}
		if !delay.Sleep(ctx, pollInterval) {
			return false, ctx.Err()
		}
	}
}

// forwardersReach is one check of awaitForwarders. It ignores a forwarder that no gateway has announced lately, because
// nothing would list its messages.
func (k *Keeper) forwardersReach(ctx context.Context, positions map[int]int64) (bool, error) {
	all, err := k.o.Store.Forwarders(ctx)
	if err != nil {
		return false, err
	}
	unlisted, announced := map[int][]string{}, 0
	for _, f := range all {
		own := k.isConfigured(f.Key)
		if own {
			announced++
		}
		runs := own || k.o.Now().Sub(time.UnixMilli(f.SeenMS)) < 2*announceInterval
		if position, wanted := positions[f.Partition]; wanted && runs && f.ListedUpTo < position {
			unlisted[f.Partition] = append(unlisted[f.Partition], f.Key)
		}
	}
	if announced < len(k.o.Forwarders) {
		return false, k.announce(ctx)
	}
	for partition, keys := range unlisted {
		consumed, err := k.o.Store.Consumed(ctx, partition, keys)
		if err != nil {
			return false, err
		}
		for _, position := range consumed { // a forwarder without a position begins at the end of the log
			if position < positions[partition] {
				return false, nil
			}
		}
	}
	return true, nil
}

// Define prepares the listings of a forwarder whose lease this gateway holds. A renamed route takes over those of its
// former name. If the definition has changed, the part that the log still has must be listed again.
func (p *Partition) Define(ctx context.Context, f store.Forwarder) error {
	all, err := p.k.o.Store.Forwarders(ctx)
	if err != nil {
		return err
	}
	var stored store.Forwarder
	for _, other := range all {
		alike := other.Partition == f.Partition && other.Identity == f.Identity && other.Definition == f.Definition
		switch {
		case other.Key == f.Key:
			stored = other
		case alike && !p.k.isConfigured(other.Key):
			err := p.k.o.Store.RenameForwarder(ctx, other.Key, f.Key)
			if err != nil {
				return err
			}
		}
	}
	if stored.Definition == f.Definition {
		return nil
	}
	from := int64(math.MaxInt64)
	if stored.Definition != "" {
		from, err = p.Log.FindFirst(ctx)
		if err != nil {
			return err
		}
	}
	return p.k.o.Store.DefineForwarder(ctx, f, from)
}

// Skipped records the losses of a forwarder whose reader has found a range of the log removed.
func (p *Partition) Skipped(ctx context.Context, key string, r store.Range) error {
	err := p.RecordLosses(ctx)
	if err != nil {
		return err
	}
	holes, err := p.k.o.Store.Unlisted(ctx, key, r)
	if err != nil || len(holes) == 0 {
		return err
	}
	p.k.o.Logger.Error("retention has removed messages before they were forwarded", "partition", p.id, "reader", key,
		"from", streams.Position(holes[0].First).Offset(), "to", streams.Position(holes[len(holes)-1].Last+1).Offset())
	return p.k.o.Store.AddLosses(ctx, []store.Loss{{Kind: store.LostUnlisted, Messages: 1}})
}

// Forwarded returns the first copies of all forwarders between two positions, which are excluded.
func (p *Partition) Forwarded(ctx context.Context, after, below int64) ([]store.Copy, error) {
	return p.k.o.Store.ReadCopies(ctx, store.CopyRange{Partition: p.id, Prefix: backlog.RoutePrefix, After: after, Below: below})
}
