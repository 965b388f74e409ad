package httpapi

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// quietPeriod is how long no request must have arrived, as the sign that the load balancer sends no more.
	quietPeriod = 2 * time.Second
	quietCheck  = 50 * time.Millisecond
)

// activity tracks the requests that a stop would fail. It is safe for concurrent use.
type activity struct {
	mu          sync.Mutex
	lastArrival time.Time
	// writing counts the open requests other than GET. A GET may stream for days, and its client can repeat it.
	writing int
}

// begin records a request. The caller calls end after the response.
func (a *activity) begin(method string) (end func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lastArrival = time.Now()
	if method == http.MethodGet {
		return func() {}
	}
	a.writing++
	return func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		a.writing--
	}
}

// quiet reports whether a gateway that became unready at a time can stop.
func (a *activity) quiet(unready time.Time) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.lastArrival.IsZero() {
		return true // This deployment has no HTTP callers.
	}
	return a.writing == 0 && min(time.Since(a.lastArrival), time.Since(unready)) >= quietPeriod
}

// AwaitQuiet waits until requests have stopped arriving and only GET requests are open, or until ctx ends.
// A gateway calls it before [Frontend.Close], because an HTTP client, unlike an SDK, does not fail over.
func (f *Frontend) AwaitQuiet(ctx context.Context) {
	unready := time.Now()
	for !f.activity.quiet(unready) {
		if !delay.Sleep(ctx, quietCheck) {
			return
		}
	}
}
