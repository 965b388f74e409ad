package session

import (
	"sync"
	"time"

	"google.golang.org/grpc/codes"
)

// maxAdmissionWait bounds the retry delay of a rejected connection.
const maxAdmissionWait = 30 * time.Second

// admission is a token bucket for new sessions, with a burst of one second. Each rejected client
// gets a longer retry delay than the one before, so that the clients of a failed gateway spread
// their reconnects over the time that the rate needs.
type admission struct {
	rate float64 // per second; 0: no limit
	now  func() time.Time

	mu       sync.Mutex
	tokens   float64
	deferred float64 // rejected clients that are expected back; drains at the rate
	at       time.Time
}

func newAdmission(rate int, now func() time.Time) *admission {
	return &admission{rate: float64(rate), now: now, tokens: float64(rate), at: now()}
}

// admit returns nil, or the status that rejects a connection. It runs before the first frame is
// read, so that a rejection is cheap.
func (a *admission) admit() error {
	if a.rate <= 0 {
		return nil
	}
	a.mu.Lock()
	now := a.now()
	passed := max(0, now.Sub(a.at).Seconds()) * a.rate
	a.at = now
	a.tokens = min(a.rate, a.tokens+passed)
	a.deferred = max(0, a.deferred-passed)
	if a.tokens >= 1 {
		a.tokens--
		a.mu.Unlock()
		return nil
	}
	a.deferred++
	wait := time.Duration(a.deferred / a.rate * float64(time.Second))
	a.mu.Unlock()
	return retryStatus(codes.ResourceExhausted, min(wait, maxAdmissionWait), "too many new connections at once; retry later")
}

// refund returns the token of a connection that failed to authenticate, so that such connections do
// not use up the rate of valid clients.
func (a *admission) refund() {
	if a.rate <= 0 {
		return
	}
	a.mu.Lock()
	a.tokens = min(a.rate, a.tokens+1)
	a.mu.Unlock()
}
