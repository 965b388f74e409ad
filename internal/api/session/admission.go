package session

import (
	"sync"
	"time"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/base/bucket"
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
	tokens   bucket.Bucket
	deferred bucket.Bucket // in debt by the rejected clients that are expected back
}

func newAdmission(rate int, now func() time.Time) *admission {
	return &admission{rate: float64(rate), now: now}
}

// admit returns nil, or the status that rejects a connection. It runs before the first frame is
// read, so that a rejection is cheap.
func (a *admission) admit() error {
	if a.rate <= 0 {
		return nil
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	now := a.now()
	if a.tokens.Take(bucket.Rate{PerSecond: a.rate, Burst: a.rate}, now) {
		return nil
	}
	ahead := -a.deferred.Tokens(bucket.Rate{PerSecond: a.rate}, now)
	a.deferred.Add(-1)
	wait := time.Duration((ahead + 1) / a.rate * float64(time.Second))
	return retryStatus(codes.ResourceExhausted, min(wait, maxAdmissionWait), "too many new connections at once; retry later")
}

// refund returns the token of a connection that failed to authenticate, so that such connections do
// not use up the rate of valid clients.
func (a *admission) refund() {
	if a.rate <= 0 {
		return
	}
	a.mu.Lock()
	a.tokens.Add(1)
	a.mu.Unlock()
}
