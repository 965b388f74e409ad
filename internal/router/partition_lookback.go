package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

// A starting gateway reads the last ten minutes of the log to learn their message ids (delivery
// rule P6). The partition is ready when the tail reaches its opening barrier (M1). No session
// exists yet, so nothing is delivered.
//
// If that takes too long, the newest ids matter most: the tail restarts one minute back, and
// finally at the end.

// lookbacks are the ages at which the tail starts, in the order of the attempts. The first allows
// for skew between the clocks of the broker and the gateways.
var lookbacks = [...]time.Duration{dedup.Window + 30*time.Second, time.Minute, 0}

// lookbackTime bounds each attempt. A million messages take a second or two, but giving up early on
// a busy machine lets retries be stored twice.
const lookbackTime = 20 * time.Second

// lookback returns where the tail starts.
func (p *partition) lookback() streams.Start {
	back := lookbacks[p.lookbacks]
	if back == 0 {
		return streams.Next()
	}
	return streams.Since(p.r.now().Add(-back))
}

// lookbackTimedOut reports whether the tail must restart with a shorter lookback. The lock is held.
//
// An outage of the log restarts the timer. A reconnect of the tail alone does not, because a broker
// drops each reader at a damaged place.
func (p *partition) lookbackTimedOut(now time.Time, writable bool) bool {
	if p.ready || p.lookbacks == len(lookbacks)-1 {
		return false
	}
	if outage := !writable && p.upSince.IsZero(); outage || p.lookbackSince.IsZero() {
		p.lookbackSince = now
	}
	if now.Sub(p.lookbackSince) < lookbackTime {
		return false
	}
	p.lookbackSince = now
	p.lookbacks++
	since := now.Add(-lookbacks[p.lookbacks])
	p.ids.MarkUnread(since.UnixMilli())
	p.r.log.Warn("loading recent message ids timed out; retries of older messages will not be deduplicated in any workspace",
		"partition", p.id, "since", since)
	return true
}

// checkRetainedIDs reports if retention has removed a part of the last ten minutes, which the
// lookback therefore cannot read.
func (p *partition) checkRetainedIDs(ctx context.Context, started time.Time) {
	select {
	case <-p.r.Ready():
	case <-ctx.Done():
		return
	}
	ctx, cancel := context.WithTimeout(ctx, lookbackTime)
	defer cancel()
	first, err := p.r.opts.Driver.First(ctx, p.id)
	if err != nil || first.Offset == 0 {
		return
	}
	since := time.UnixMilli(history.OldestTimestamp(first))
	if age := started.Sub(since); age <= 0 || age >= dedup.Window {
		return
	}
	p.locked(func() { p.ids.MarkUnread(since.UnixMilli()) })
	p.r.log.Warn("retention has removed recent message ids; retries of older messages will not be deduplicated in any workspace",
		"partition", p.id, "since", since, "setting", "streams.retention")
}
