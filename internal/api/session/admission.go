package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/bucket"
)

const (
	// maxAdmissionWait bounds the retry delay of a rejected connection, apart from its jitter.
	maxAdmissionWait = 30 * time.Second
	// maxHandshakes bounds the handshakes of one lane that use Redis and the store at once.
	maxHandshakes = 128
	// maxHandshakeWait bounds the wait for a place among them. It leaves a handshake most of the
	// 10 s after which the SDKs abandon it.
	maxHandshakeWait = 3 * time.Second

	overAdmissionText = "too many new connections at once; retry later"
)

// admission limits new sessions to a rate, with a burst of one second, and to what the gateway can
// finish. Users have one lane and all other clients another, so that a crowd of users cannot keep a
// worker out beyond its grace window. Each lane is sure of half of the rate, and may use what the
// other leaves.
type admission struct {
	rate   float64 // per second; 0: no limit of any kind
	now    func() time.Time
	silent atomic.Int64 // streams whose first frame has not arrived, and whose lane is thus unknown

	mu             sync.Mutex
	tokens         bucket.Bucket
	users, workers lane
}

type lane struct {
	handshakes chan struct{} // a semaphore of maxHandshakes
	share      bucket.Bucket
	lastTurn   time.Time // when the last rejected client is expected back
}

// overAdmission is the status of a connection that the admission rejects.
type overAdmission struct{ error }

// GRPCStatus returns the status for the client.
func (e overAdmission) GRPCStatus() *status.Status { return status.Convert(e.error) }

func newAdmission(rate int, now func() time.Time) *admission {
	a := &admission{rate: float64(rate), now: now}
	a.users.handshakes, a.workers.handshakes = make(chan struct{}, maxHandshakes), make(chan struct{}, maxHandshakes)
	return a
}

func (a *admission) laneOf(kind acl.Kind) *lane {
	if kind == acl.User {
		return &a.users
	}
	return &a.workers
}

// expectInit counts a stream until done is called. It rejects those beyond the number that the rate
// admits within the time limit of a first frame.
func (a *admission) expectInit(limit time.Duration) (done func(), err error) {
	done = func() { a.silent.Add(-1) }
	if n := a.silent.Add(1); a.rate > 0 && float64(n) > a.rate*(1+limit.Seconds()) {
		done()
		return nil, overAdmission{retryStatus(codes.ResourceExhausted, time.Second, overAdmissionText)}
	}
	return done, nil
}

// admit applies the rate. It runs before authentication, so that a rejection is cheap.
func (a *admission) admit(kind acl.Kind) error {
	if a.rate <= 0 {
		return nil
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	l, now := a.laneOf(kind), a.now()
	withinShare := l.share.Take(bucket.Rate{PerSecond: a.rate / 2, Burst: max(a.rate/2, 1)}, now)
	if a.tokens.Tokens(bucket.Rate{PerSecond: a.rate, Burst: a.rate}, now) < 1 && !withinShare {
		return a.reject(l)
	}
	a.tokens.Add(-1) // the other lane repays a debt
	return nil
}

// enter waits for a place among the running handshakes, which leave frees. Without that bound, an
// overloaded gateway would finish each handshake only after its client has left.
func (a *admission) enter(ctx context.Context, kind acl.Kind) (leave func(), err error) {
	if a.rate <= 0 {
		return func() {}, nil
	}
	l := a.laneOf(kind)
	select {
	case l.handshakes <- struct{}{}:
		return func() { <-l.handshakes }, nil
	case <-ctx.Done():
		return nil, status.FromContextError(ctx.Err()).Err()
	case <-time.After(maxHandshakeWait):
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	return nil, a.reject(l)
}

// reject gives a client the lane's next free turn as its retry delay, so that a crowd returns at the
// rate. If none is free within maxAdmissionWait, the client has to ask again. The caller holds a.mu.
func (a *admission) reject(l *lane) error {
	now := a.now()
	wait := max(l.lastTurn.Sub(now), 0) + a.interval()
	if wait > maxAdmissionWait {
		return overAdmission{retryStatus(codes.ResourceExhausted, maxAdmissionWait, overAdmissionText)}
	}
	l.lastTurn = now.Add(wait)
	return overAdmission{exactRetryStatus(codes.ResourceExhausted, wait, overAdmissionText)}
}

// interval returns the time between two sessions at the rate.
func (a *admission) interval() time.Duration {
	if a.rate <= 0 {
		return 0
	}
	return time.Duration(float64(time.Second) / a.rate)
}

// refund returns the token of a connection that failed to authenticate, so that such connections do
// not use up the rate of valid clients.
func (a *admission) refund(kind acl.Kind) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.tokens.Add(1)
	a.laneOf(kind).share.Add(1)
}
