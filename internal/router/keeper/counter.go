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
	// A workspace is counted again when it has sent this part of the quota. From the same size on, its backlog is
	// checked for progress at each checkInterval.
	recountShare  = 16
	checkInterval = 5 * time.Second
	// After a count, the counter rests for restFactor times its duration, but at most for maxRest.
	restFactor, maxRest = 4, 15 * time.Second
	// reportWait is how long a report waits for a count.
	reportWait = 1500 * time.Millisecond
)

// counter decides when the unfinished messages are counted.
type counter struct {
	last atomic.Pointer[count] // nil before the first
	wake chan struct{}
	// outdated reports a change that the last count's own checks cannot find.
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
		for name := range c.accounts {
			all[name] = 0
		}
	}
	for name := range all {
		all[name] = k.Bytes(name)
	}
	return all
}

// Refresh waits briefly for a current count. Otherwise a workspace that is far from its quota keeps finished messages
// in its figure.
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
	return k.Copying() && FallbackOf(k.o.MaxBytes, k.o.Settings) == "" && !slices.ContainsFunc(k.parts, func(p *Partition) bool {
		m := p.mark.Load()
		return m == nil || m.Copied.Grown < 0
	})
}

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
		due, err = k.countMatters(ctx)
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

// countMatters reports whether a new count could give a workspace room that it may soon need.
func (k *Keeper) countMatters(ctx context.Context) (bool, error) {
	c := k.counter.last.Load()
	for name := range k.o.Usage.All() {
		room := k.o.Quota - k.o.Beside(name) - c.bytesOf(name)
		if k.o.Usage.Since(c.cut, name) > min(k.o.Quota/recountShare, max(room/4, 0)) {
			return true, nil
		}
	}
	if time.Since(k.counter.checkedAt) < checkInterval {
		return false, nil
	}
	k.counter.checkedAt = time.Now()
	k.counter.mu.Lock()
	short := k.counter.short
	k.counter.short = nil
	k.counter.mu.Unlock()
	if k.counter.outdated.Load() {
		return true, nil
	}
	for name := range short {
		if k.o.Usage.Since(c.cut, name) > 0 {
			return true, nil
		}
	}
	for name, a := range c.accounts {
		if !short[name] && a.bytes < min(k.o.Quota/recountShare, (k.o.Quota-k.o.Beside(name))/4) {
			continue
		}
		changed, err := k.hasChanged(ctx, a)
		if changed || err != nil {
			return changed, err
		}
	}
	return false, nil
}

// hasChanged reports whether a message of an account may be finished. It reads only the positions of its consumers.
func (k *Keeper) hasChanged(ctx context.Context, a *account) (bool, error) {
	if a.volatile || k.o.Now().UnixMilli() > a.expiresMS {
		return true, nil
	}
	byPartition := map[int][]string{}
	for key, w := range a.oldest {
		byPartition[w.partition] = append(byPartition[w.partition], key)
	}
	for partition, keys := range byPartition {
		consumed, err := k.o.Store.Consumed(ctx, partition, keys)
		if err != nil {
			return false, err
		}
		at := k.parts[partition].now()
		for _, key := range keys {
			m := a.oldest[key].message
			if !at.exists(&m.Message) || !at.waits(consumerOf(key, consumed), &m) {
				return true, nil
			}
		}
	}
	return false, nil
}

// recount publishes a new count. That is not complete if it may lack a replayed range, or the newest backlog of a
// forwarder.
func (k *Keeper) recount(ctx context.Context) (complete bool, err error) {
	cut := k.o.Usage.Cut() // first: a message between it and the positions counts twice, and not zero times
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
