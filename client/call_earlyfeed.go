package client

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// An early feed begins in the frame that creates its call, which saves the reader a round trip.
const (
	// maxEarly is the number of subscriptions at which a new call gets none before it is read.
	maxEarly = 256
	// earlyBytes replaces feedBytes.
	earlyBytes = 64 << 10
	// keepEarly is how long an early feed waits for its reader.
	keepEarly = time.Second
)

// openEarly adds a subscription to a call request and returns its feed, or nil if it gets none.
func (fs *feeds) openEarly(l *link, r *aetherv1.CallRequest, live bool) *feed {
	r.Subscribe = nil
	fs.mu.Lock()
	defer fs.mu.Unlock()
	// To the gateway, a subscription to a linked call means that its parent waits.
	if len(fs.by) >= maxEarly || r.GetParent() != nil {
		return nil
	}
	f := fs.add(l)
	r.Subscribe = &aetherv1.CallSubscription{SubscriptionId: f.id, MaxBytes: earlyBytes, Live: live, ExplainQueue: true}
	return f
}

// keep holds an early feed for the answer's first read.
func (a *Answer) keep(f *feed) {
	a.early.Store(f)
	a.expiry = time.AfterFunc(keepEarly, a.dropEarly)
}

func (a *Answer) dropEarly() { a.c.feeds.cancel(a.early.Swap(nil)) }

// takeEarly returns the early feed once, unless it has expired or is outdated.
func (a *Answer) takeEarly() *feed {
	f := a.early.Swap(nil)
	if f == nil {
		return nil
	}
	a.expiry.Stop()
	if f.link.ctx.Err() != nil || a.c.feeds.outdated(f) {
		a.c.feeds.close(f)
		return nil
	}
	return f
}

// outdated reports whether a feed has ended at a status that a reply or a retry may have changed since.
func (fs *feeds) outdated(f *feed) bool {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	status := f.last.GetStatus()
	return status != nil && status.GetStatus() != aetherv1.TaskStatus_TASK_STATUS_COMPLETED
}
