package keeper

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	sweepInterval = 15 * time.Second
	// A holder is a consumer that has copies or listings. A sweep reads them all, in pages of holderPage.
	holderPage = 1000
	// After a sweep, the job skips one interval for each holdersPerInterval, but at most maxSkippedSweeps. The average
	// cost of sweeping therefore stays the same from 5,000 to 300,000 holders.
	holdersPerInterval, maxSkippedSweeps = 5000, 60
	// removalSweeps is the number of sweeps without an announcement after which a forwarder counts as removed. It is
	// not a time, because no gateway can announce anything while the store is unavailable.
	removalSweeps = 8
)

// sweeper is the state of the job that deletes copies.
type sweeper struct {
	silences map[string]silence // by forwarder
	toSkip   int                // the intervals until the next sweep
}

// silence counts the sweeps since a gateway last announced that it has a forwarder.
type silence struct {
	seenMS int64
	sweeps int
}

// sweep deletes the copies and listings that are finished, expired or too old. Without any, it is one statement.
func (k *Keeper) sweep(ctx context.Context) error {
	if k.sweeper.toSkip > 0 {
		k.sweeper.toSkip--
		return nil
	}
	holding, total := map[int]bool{}, 0
	for after, more := "", true; more; {
		holders, err := k.o.Store.CopyHolders(ctx, after, holderPage)
		if err != nil {
			return err
		}
		byPartition := map[int][]store.CopyHolder{}
		for _, h := range holders {
			byPartition[h.Partition], after = append(byPartition[h.Partition], h), h.Address
			holding[h.Partition] = true
		}
		for _, p := range k.parts {
			err := p.release(ctx, byPartition[p.id])
			if err != nil {
				return err
			}
		}
		more, total = len(holders) == holderPage, total+len(holders)
	}
	k.sweeper.toSkip = min(total/holdersPerInterval, maxSkippedSweeps)
	if len(holding) == 0 {
		return nil
	}
	err := errors.Join(k.o.Store.ExpireCopies(ctx), k.removeForwarders(ctx))
	for _, p := range k.parts {
		if err == nil && holding[p.id] {
			err = p.retire(ctx) // this comes last, so that no finished or expired copy is reported as a loss
		}
	}
	return err
}

// release deletes what the consumers of some holders have finished.
func (p *Partition) release(ctx context.Context, holders []store.CopyHolder) error {
	keys := make([]string, len(holders))
	for i, h := range holders {
		keys[i] = h.Address
	}
	consumed, err := p.k.o.Store.Consumed(ctx, p.id, keys) // first (rule U3)
	if err != nil {
		return err
	}
	for _, h := range holders {
		upTo := positionIn(consumed, h.Address)
		if upTo < h.Lowest {
			continue
		}
		readers, keep := []string{h.Address}, map[int64]bool{}
		if address.IsEvent(h.Address) {
			readers = append(readers, backlog.AllEventsKey(p.id))
		}
		for _, key := range readers {
			open, err := p.k.readOutstanding(ctx, key, key)
			if err != nil {
				return err
			}
			for _, o := range open {
				keep[o.position] = true
			}
		}
		err := p.k.o.Store.ReleaseCopies(ctx, h.Address, upTo, keep)
		if err != nil {
			return err
		}
	}
	return nil
}

// retire deletes the copies that are older than the retention, and records them as lost. A copy stays while the log
// has its message, because that is not lost yet.
func (p *Partition) retire(ctx context.Context) error {
	m := p.mark.Load()
	for more := m != nil && p.k.o.MaxAge > 0; more; {
		var lost tally
		deleted, err := p.k.o.Store.RetireCopies(ctx, p.id, m.RemovedBelow, p.k.o.Now().Add(-p.k.o.MaxAge), func(copies []store.Copy) []store.Loss {
			lost = tally{}
			counted := positionSet{}
			for _, c := range copies {
				if counted.add(c.Position) {
					lost.add(p.k, consumerOf(c.Address, nil), c.Workspace)
				}
			}
			return lost.losses()
		})
		if err != nil {
			return err
		}
		lost.log(p.k.o.Logger)
		more = deleted > 0
	}
	return nil
}

// removeForwarders deletes the backlogs of the routes and triggers that no gateway has any more.
func (k *Keeper) removeForwarders(ctx context.Context) error {
	all, err := k.o.Store.Forwarders(ctx)
	if err != nil {
		return err
	}
	earlier := k.sweeper.silences
	k.sweeper.silences = map[string]silence{}
	for _, f := range all {
		s := silence{seenMS: f.SeenMS}
		if earlier[f.Key].seenMS == f.SeenMS && !k.isConfigured(f.Key) {
			s.sweeps = earlier[f.Key].sweeps + 1
		}
		k.sweeper.silences[f.Key] = s
		if s.sweeps < removalSweeps {
			continue
		}
		err := k.o.Store.RemoveForwarder(ctx, f.Key)
		if err != nil {
			return err
		}
		if f.ListedUpTo >= 0 {
			k.o.Logger.Warn("deleted the backlog of a route or trigger that no gateway has any more", "reader", f.Key)
		}
	}
	return nil
}
