package auth

import (
	"container/list"
	"math/rand/v2"
	"net/netip"
	"sync"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/aether-gateway/gateway/internal/base/bucket"
)

// DefaultFailureRate is the number of failures per second that one address is allowed.
const DefaultFailureRate = 5

const (
	// failureBurst is the allowed burst, in seconds of the failure rate.
	failureBurst = 20
	// probesPerSecond is the number of connections from a throttled address that are still verified.
	probesPerSecond = 10
	// trustedFor is how long after a success Admit accepts every connection from the address.
	trustedFor = 10 * time.Minute
	// maxAddresses bounds the memory. Beyond it, the least recently seen address is evicted.
	maxAddresses = 1 << 16
	// maxFailureWait is the longest retry delay that a client receives.
	maxFailureWait = 30 * time.Second
)

// FailuresOptions configure Failures.
type FailuresOptions struct {
	// Rate is the number of failures per second that one address is allowed, with a burst of
	// twenty times that. Zero means DefaultFailureRate.
	Rate float64
	// Clock defaults to time.Now.
	Clock func() time.Time
}

// Failures throttles IP addresses whose credentials keep failing. It is safe for concurrent
// use. A nil *Failures throttles nothing.
//
// A valid credential must get in whatever other clients do, and all clients of a load balancer
// share one address. So Failures counts by address, never by the claimed identity. If an
// address had a success in the last ten minutes, all its connections are verified, and only
// those that fail get a retry delay. Any other throttled address is rejected before
// verification, except for ten probes a second, which let a first success through.
type Failures struct {
	rate  bucket.Rate
	clock func() time.Time

	mu   sync.Mutex
	byIP map[netip.Prefix]*list.Element // of *peerState
	used *list.List                     // most recently seen first
}

// peerState holds the token buckets of one address.
type peerState struct {
	prefix      netip.Prefix
	budget      bucket.Bucket // remaining failures; in debt while throttled
	probes      bucket.Bucket // remaining connections to verify while throttled
	lastSuccess time.Time     // zero if none
}

// NewFailures returns an empty Failures.
func NewFailures(o FailuresOptions) *Failures {
	if o.Rate <= 0 {
		o.Rate = DefaultFailureRate
	}
	if o.Clock == nil {
		o.Clock = time.Now
	}
	return &Failures{rate: bucket.Rate{PerSecond: o.Rate, Burst: o.Rate * failureBurst}, clock: o.Clock, byIP: map[netip.Prefix]*list.Element{}, used: list.New()}
}

// Admit returns 0 if a connection from the address may be verified, and otherwise its retry delay.
func (f *Failures) Admit(peer netip.Addr) (wait time.Duration) {
	if f == nil || !peer.IsValid() {
		return 0
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.clock()
	a := f.find(peer)
	if a == nil || !a.lastSuccess.IsZero() && now.Sub(a.lastSuccess) < trustedFor {
		return 0
	}
	budget := a.budget.Tokens(f.rate, now)
	if budget >= 0 || a.probes.Take(bucket.Rate{PerSecond: probesPerSecond, Burst: probesPerSecond}, now) {
		return 0
	}
	return f.wait(budget)
}

// Failed counts a failure. If the address is throttled, it returns the retry delay, and
// whether this failure started the throttling.
func (f *Failures) Failed(peer netip.Addr) (wait time.Duration, begins bool) {
	if f == nil || !peer.IsValid() {
		return 0, false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.clock()
	a := f.find(peer)
	if a == nil {
		a = &peerState{prefix: prefixOf(peer)}
		f.remember(a)
	}
	before := a.budget.Tokens(f.rate, now)
	// Cap the debt, so that it is repaid within the longest delay.
	after := max(before-1, -f.rate.PerSecond*maxFailureWait.Seconds())
	a.budget.Add(after - before)
	if after >= 0 {
		return 0, false
	}
	return f.wait(after), before >= 0
}

// Succeeded records a valid credential from the address.
func (f *Failures) Succeeded(peer netip.Addr) {
	if f == nil || !peer.IsValid() {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	now := f.clock()
	if a := f.find(peer); a != nil {
		a.lastSuccess = now
		return
	}
	f.remember(&peerState{prefix: prefixOf(peer), lastSuccess: now})
}

// ThrottledStatus returns the RESOURCE_EXHAUSTED error for a throttled client. Its RetryInfo adds up to
// 50% of jitter. The error does not reveal whether the client's own credential is valid.
func ThrottledStatus(wait time.Duration) error {
	st := status.New(codes.ResourceExhausted, "too many failed authentications from this address; retry later")
	wait += rand.N(wait/2 + 1)
	if with, err := st.WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(wait)}); err == nil {
		st = with
	}
	return st.Err()
}

// Len returns the number of tracked addresses.
func (f *Failures) Len() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.byIP)
}

// find returns the address's state, or nil.
func (f *Failures) find(peer netip.Addr) *peerState {
	e := f.byIP[prefixOf(peer)]
	if e == nil {
		return nil
	}
	f.used.MoveToFront(e)
	return e.Value.(*peerState)
}

func (f *Failures) remember(a *peerState) {
	if f.used.Len() >= maxAddresses {
		last := f.used.Back()
		delete(f.byIP, f.used.Remove(last).(*peerState).prefix)
	}
	f.byIP[a.prefix] = f.used.PushFront(a)
}

// wait returns the time until a budget allows another failure.
func (f *Failures) wait(budget float64) time.Duration {
	return min(time.Duration((1-budget)/f.rate.PerSecond*float64(time.Second)), maxFailureWait)
}

// prefixOf returns the key of an address. For IPv6 it is the /64 network, because one machine
// can use all of its addresses.
func prefixOf(peer netip.Addr) netip.Prefix {
	peer = peer.Unmap().WithZone("")
	bits := peer.BitLen()
	if peer.Is6() {
		bits = 64
	}
	p, _ := peer.Prefix(bits) // bits is always in range
	return p
}
