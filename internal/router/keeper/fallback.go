package keeper

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// MinSegments is the least number of the broker's segments in a stream that leaves the copier a margin.
const MinSegments = 8

// Fallback says why the storage quota counts all messages in the log, and not only the unfinished ones. It is
// worded for users. The empty value means that there is no such reason.
type Fallback string

// The reasons.
const (
	Unlimited     Fallback = "streams.retention.max_bytes is 0, so only the quota bounds the log"
	FewSegments   Fallback = "streams.retention.max_bytes is less than eight times streams.segment_bytes"
	SmallDisk     Fallback = "the disk cannot hold streams of streams.retention.max_bytes"
	Starting      Fallback = "the gateway is still copying and counting the unread messages"
	CopyingIsLate Fallback = "the copying of unread messages to the database has fallen behind"
)

// Label returns a short name of the reason, for a metric.
func (f Fallback) Label() string {
	return map[Fallback]string{
		Unlimited: "unlimited", FewSegments: "few_segments", SmallDisk: "small_disk",
		Starting: "starting", CopyingIsLate: "late",
	}[f]
}

// FallbackOf returns the reason that follows from a configuration alone.
func FallbackOf(maxBytes int64, s Settings) Fallback {
	switch {
	case maxBytes <= 0:
		return Unlimited
	case maxBytes < MinSegments*s.SegmentBytes:
		return FewSegments
	case s.SmallDisk:
		return SmallDisk
	}
	return ""
}

// Fallback returns the present reason. It does not block.
func (k *Keeper) Fallback() Fallback {
	if reason := FallbackOf(k.o.MaxBytes, k.o.Settings); reason != "" {
		return reason
	}
	switch {
	case k.counter.last.Load() == nil:
		return Starting
	case slices.ContainsFunc(k.parts, func(p *Partition) bool { return p.late.Load() }):
		return CopyingIsLate
	}
	return ""
}

// logFallback logs each change of the reason. Every gateway begins with [Starting], so that is news only if it lasts.
func (k *Keeper) logFallback() {
	reason := k.Fallback()
	if k.o.Quota <= 0 || reason == Starting && time.Since(k.startedAt) < startWait {
		return
	}
	previous := k.loggedFallback.Swap(reason)
	switch reason {
	case previous:
	case "":
		k.o.Logger.Info("finished messages no longer count against the storage quota")
	default:
		k.o.Logger.Warn("finished messages count against the storage quota", "reason", string(reason))
	}
}

// startWait bounds [Keeper.AwaitCount].
const startWait = 30 * time.Second

// AwaitCount delays a starting gateway until its first count. Before that count, finished messages take quota, so the
// gateway could reject sends that the running gateways accept. It does not wait if all workspaces have ample room
// anyway, or if a partition's first round is still to come, because no other gateway has a count then.
func (k *Keeper) AwaitCount(ctx context.Context) {
	needed := false
	for name, size := range k.o.Usage.All() {
		needed = needed || k.o.Quota > 0 && size+k.o.Beside(name) > k.o.Quota/2
	}
	awaitsFirstRound := func(p *Partition) bool {
		m := p.mark.Load()
		return m != nil && m.Copied.Grown < 0
	}
	ctx, cancel := context.WithTimeout(ctx, startWait)
	defer cancel()
	for needed && k.Fallback() == Starting && !slices.ContainsFunc(k.parts, awaitsFirstRound) {
		for _, p := range k.parts {
			signal(p.wake)
		}
		needed = delay.Sleep(ctx, pollInterval)
	}
}
