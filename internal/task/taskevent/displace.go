package taskevent

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// The readers of a session with maxSubscriptions take turns, or those of idle calls would lock out
// all others. A reader that has something to read displaces the oldest one. That one subscribes
// again, as after any END_LIMIT, and is throttled until there is room or its own call has news.

// minTurn is how long a subscription cannot be displaced. It bounds how fast readers displace each other.
const minTurn = pollEvery

// hasNews reports whether a subscription to a task with a last event would have no need to wait.
func hasNews(r *aetherv1.SubscribeTaskEvents, last *store.TaskEvent) bool {
	until := r.GetUntil()
	return startOf(r) != uint64(last.Seq) || ends(last) || until == aetherv1.SubscribeTaskEvents_UNTIL_STORED ||
		until == aetherv1.SubscribeTaskEvents_UNTIL_WAITING && Asks(last)
}

// displaceOldest ends a subscription of a session, and reports false if none may end. The caller holds h.mu.
func (h *hub) displaceOldest(session string) bool {
	var oldest *subscription
	for _, x := range h.sessions[session] {
		expectsLimit := x.request.GetMaxBytes() > 0
		if expectsLimit && !x.exempt && !x.displaced && (oldest == nil || x.began.Before(oldest.began)) {
			oldest = x
		}
	}
	if oldest == nil || time.Since(oldest.began) < minTurn {
		return false
	}
	oldest.displaced = true
	h.enqueue(oldest)
	return true
}
