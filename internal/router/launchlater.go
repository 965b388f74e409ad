package router

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/delay"
)

const (
	// maxLaterLaunches bounds the offline addresses that wait for a retry. The
	// orchestrator's periodic scan finds the others, and those of a gateway that died.
	maxLaterLaunches = 1 << 16
)

// laterLaunches are the offline addresses whose backlog is only delayed retries.
type laterLaunches struct {
	timers *delay.Queue

	mu  sync.Mutex
	due map[string]time.Time
}

// launchLater reports the backlog of an address to the starter when a retry is due.
func (r *Router) launchLater(address string, due time.Time) {
	l := &r.laterLaunches
	l.mu.Lock()
	defer l.mu.Unlock()
	if earlier, found := l.due[address]; found && !due.Before(earlier) || l.timers.Len() >= maxLaterLaunches {
		return
	}
	l.due[address] = due
	l.timers.Add(time.Until(due), func() time.Duration {
		l.mu.Lock()
		delete(l.due, address)
		l.mu.Unlock()
		ctx, cancel := context.WithTimeout(r.ctx, commitTimeout)
		defer cancel()
		unread, _, _ := r.Unread(ctx, []string{address}) // after an error, the scan finds it
		if s := r.armed(); s != nil && unread[address] {
			r.tellStarter(s, []waitingMail{{to: address}})
		}
		return 0
	})
}
