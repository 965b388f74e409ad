package keeper

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
)

// The functions in this file apply the keeper's rules to the store alone, for a program that runs beside the gateways
// and does not read the log. Their options need only the settings, the retention, Workspaces, Now and Logger.

// StoredFallback is [Keeper.Fallback], as far as the store shows it.
func StoredFallback(ctx context.Context, o Options, partitions int) (Fallback, error) {
	if reason := FallbackOf(o.MaxBytes, o.Settings); reason != "" {
		return reason, nil
	}
	for partition := range partitions {
		indexed, err := o.Store.IndexMark(ctx, partition)
		if err != nil {
			return "", err
		}
		mark, err := o.Store.CopyMark(ctx, partition)
		switch {
		case err != nil:
			return "", err
		case mark.Copied.Grown < 0:
			return Starting, nil
		case o.exceedsMargin(&mark, indexed.Grown, lateShare):
			return CopyingIsLate, nil
		}
	}
	return "", nil
}

// StoredBytes returns the size of each workspace's unfinished messages in the stored lists. It leaves out retries and
// claimed jobs, whose sizes only the log has.
func StoredBytes(ctx context.Context, o Options, partitions int) (map[string]int64, error) {
	k, c := New(o), &count{accounts: map[string]*account{}}
	for range partitions {
		p := k.Add(PartitionOptions{})
		mark, err := o.Store.CopyMark(ctx, p.id)
		if err != nil {
			return nil, err
		}
		at := moment{k: k, nowMS: o.Now().UnixMilli(), first: mark.RemovedBelow}
		lc := listCounter{count: c, partition: p.id, at: at, last: math.MaxInt64, counted: positionSet{}, forwarded: positionSet{}}
		err = p.eachGroup(ctx, store.Range{Last: lc.last}, func(group []*list) error {
			lc.add(group)
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	sizes := map[string]int64{}
	for name, a := range c.accounts {
		if name != "" {
			sizes[name] = a.bytes
		}
	}
	return sizes, nil
}
