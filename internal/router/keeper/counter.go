package keeper

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// A workspace's figure may include finished messages up to a sixteenth of the quota, or a quarter of the room that
	// the workspace has left, whichever is less. These are the divisors.
	quotaShare, roomShare = 16, 4
	// checkInterval is how often the counter may ask the store whether receivers have made progress.
	checkInterval = 5 * time.Second
	// After a count, the counter rests for restFactor times its duration, but at most for maxRest.
	restFactor, maxRest = 4, 15 * time.Second
	// pruneMargin covers the duration of a pruning, and the skew between the clocks of gateways.
	pruneMargin = 10 * time.Second
	// reportWait is how long a report waits for a count.
	reportWait = 1500 * time.Millisecond
)

// counter decides when the unfinished messages are counted.
type counter struct {
	last atomic.Pointer[count] // nil before the first
	wake chan struct{}
	// outdated reports that the last count may be too low, for example after a replay.
	outdated atomic.Bool

	mu        sync.Mutex
	requested chan struct{} // closed when the next run has ended; nil unless a report waits
	// short has the workspaces that have lacked room since the last check.
	short map[string]bool

	// The job owns the remaining fields.
	measured             map[place]backlog.Sized
	checkedAt, restUntil time.Time
	took                 time.Duration // of the last count
}

// Bytes returns the size of the messages that count against a workspace's quota. It does not block.
func (k *Keeper) Bytes(name string) int64 {
	if k.Fallback() != "" {
		return k.o.Usage.Of(name)
	}
	c := k.counter.last.Load()
	return c.bytesOf(name) + k.o.Usage.Since(c.cut, name)
}

func (c *count) bytesOf(name string) int64 {
	if a := c.accounts[name]; a != nil {
		return a.bytes
	}
	return 0
}

// ForwardedBytes returns the part of [Keeper.Bytes] for which a route or a trigger waits.
func (k *Keeper) ForwardedBytes(name string) int64 {
	if c := k.counter.last.Load(); c != nil && c.accounts[name] != nil && k.Fallback() == "" {
		return c.accounts[name].forwarded
	}
	return 0
}

// AllBytes is [Keeper.Bytes] for all workspaces.
func (k *Keeper) AllBytes() map[string]int64 {
	all := k.o.Usage.All()
	if c := k.counter.last.Load(); c != nil {
		for name := range c.accounts { // a workspace may have only copies left
			all[name] = 0
		}
	}
	for name := range all {
		all[name] = k.Bytes(name)
	}
	return all
}

// Refresh counts again for an operator's report, and waits briefly for the result. A report needs that, because the
// figure of a workspace that is far from its quota may include finished messages for a long time.
func (k *Keeper) Refresh(ctx context.Context) {
	if !k.canCount() {
		return
	}
	k.counter.mu.Lock()
	if k.counter.requested == nil {
		k.counter.requested = make(chan struct{})
	}
	done := k.counter.requested
	k.counter.mu.Unlock()
	signal(k.counter.wake)
	select {
	case <-done:
	case <-time.After(reportWait):
	case <-ctx.Done():
	}
}

// LacksRoom reports that a workspace has no room for a message. The next check counts again if any of its messages may
// be finished, however few they are. It does not block.
func (k *Keeper) LacksRoom(name string) {
	if k.Fallback() != "" {
		return
	}
	k.counter.mu.Lock()
	defer k.counter.mu.Unlock()
	if k.counter.short == nil {
		k.counter.short = map[string]bool{}
	}
	k.counter.short[name] = true
}

// canCount reports whether the configuration allows the count, and each partition has had its first round.
func (k *Keeper) canCount() bool {
	return FallbackOf(k.o.MaxBytes, k.o.Settings) == "" && !slices.ContainsFunc(k.parts, func(p *Partition) bool {
		m := p.mark.Load()
		return m == nil || m.Copied.Grown < 0
	})
}

// countIfDue makes the first count, and later ones for a report or if [Keeper.needsCount] says so.
func (k *Keeper) countIfDue(ctx context.Context) error {
	if rest := time.Until(k.counter.restUntil); rest > 0 && !delay.Sleep(ctx, rest) {
		return nil
	}
	k.counter.mu.Lock()
	requested := k.counter.requested
	k.counter.requested = nil
	k.counter.mu.Unlock()
	if requested != nil {
		defer close(requested)
	}
	if !k.canCount() {
		return nil
	}
	due := requested != nil || k.counter.last.Load() == nil
	if !due && k.o.Quota > 0 {
		var err error
		due, err = k.needsCount(ctx)
		if err != nil {
			return err
		}
	}
	if !due {
		return nil
	}
	k.counter.outdated.Store(false)
	complete, err := k.recount(ctx)
	if !complete {
		k.counter.outdated.Store(true)
	}
	return err
}

// needsCount applies the rule for a new count: the last one may be too low, or a workspace's figure may include more
// finished bytes than its tolerance. All bytes since the cut may be finished, and so may those of an account that has
// changed. Only the bytes since the cut are known without I/O, so the rest waits for the next checkInterval.
func (k *Keeper) needsCount(ctx context.Context) (bool, error) {
	checks := time.Since(k.counter.checkedAt) >= checkInterval
	var short map[string]bool
	if checks {
		k.counter.checkedAt = time.Now()
		k.counter.mu.Lock()
		short, k.counter.short = k.counter.short, nil
		k.counter.mu.Unlock()
		if k.counter.outdated.Load() {
			return true, nil
		}
	}
	c := k.counter.last.Load()
	for name := range k.AllBytes() {
		counted, since := c.bytesOf(name), k.o.Usage.Since(c.cut, name)
		room := k.o.Quota - k.o.Beside(name) - counted
		tolerance := min(k.o.Quota/quotaShare, max(room/roomShare, 0))
		if short[name] {
			tolerance = 0
		}
		if since > tolerance {
			return true, nil
		}
		if checks && since+counted > tolerance {
			changed, err := k.hasChanged(ctx, c.accounts[name])
			if changed || err != nil {
				return changed, err
			}
		}
	}
	return false, nil
}

// hasChanged reports whether a message of an account may have been finished since the count. A consumer either finishes
// its oldest message first, which moves its position, or prunes the later ones from the index.
func (k *Keeper) hasChanged(ctx context.Context, a *account) (bool, error) {
	if a.volatile || k.o.Now().UnixMilli() > a.expiresMS {
		return true, nil
	}
	byPartition := map[int][]string{}
	for key, w := range a.oldest {
		byPartition[w.partition] = append(byPartition[w.partition], key)
	}
	for partition, keys := range byPartition {
		pruned, err := k.o.Store.PrunedSince(ctx, keys, k.counter.last.Load().began.Add(-pruneMargin))
		if pruned || err != nil {
			return pruned, err
		}
		consumed, err := k.o.Store.Consumed(ctx, partition, keys)
		if err != nil {
			return false, err
		}
		at := k.parts[partition].now()
		for _, key := range keys {
			m := a.oldest[key].message
			if !at.charges(consumerOf(key, consumed), &m) {
				return true, nil
			}
		}
	}
	return false, nil
}

// recount publishes a new count. complete is false if the count may lack a replayed range or the newest backlog of a
// forwarder, because their listings were not ready in time.
func (k *Keeper) recount(ctx context.Context) (complete bool, err error) {
	// The cut comes before the positions. A message that arrives in between then counts twice, and is never missed.
	cut := k.o.Usage.Cut()
	logs, positions := make([]store.LogRef, len(k.parts)), map[int]int64{}
	for _, p := range k.parts {
		positions[p.id] = p.Log.Tail()
	}
	wait := forwarderWait
	if k.counter.last.Load() == nil {
		wait = 0 // the gateway's start may wait for this count
	}
	complete, err = k.awaitForwarders(ctx, positions, wait)
	if err != nil {
		return false, err
	}
	deadline := time.Now().Add(replayWait)
	for _, p := range k.parts {
		listed, err := p.awaitReplays(ctx, deadline)
		if err != nil {
			return false, err
		}
		complete = complete && listed
	}
	began := time.Now()
	for _, p := range k.parts {
		indexed, err := p.indexUpTo(ctx, positions[p.id])
		if err != nil {
			return false, err
		}
		logs[p.id] = store.LogRef{Partition: p.id, Generation: indexed.Generation, Witness: store.Witness{Position: positions[p.id]}}
	}
	c, err := k.countUpTo(ctx, cut, logs)
	if err != nil {
		return false, err
	}
	k.counter.last.Store(c)
	// The shorter of two durations counts, so that a count which has outlasted an outage causes no rest.
	took := time.Since(began)
	k.counter.restUntil = time.Now().Add(min(restFactor*min(took, k.counter.took), maxRest))
	k.counter.took, k.counter.checkedAt = took, time.Now()
	return complete, nil
}
