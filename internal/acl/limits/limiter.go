package limits

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"hash/maphash"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Options configure a [Limiter].
type Options struct {
	// Identity, Source and Workspace are the rates for each [Scope].
	Identity, Source, Workspace Rate
	// User replaces Source for the sessions of a user. If it is nil, Source applies.
	User *Rate
	// SourceSessions and WorkspaceSessions limit the sessions of one source and of one workspace,
	// on all gateways together; 0 is no limit.
	SourceSessions, WorkspaceSessions int
	// Counters are shared with the other gateways. They are nil for a single gateway.
	Counters presence.Counters
	// Gateways returns the number of running gateways; default 1. A new bucket has an even share
	// until its first round succeeds.
	Gateways func() int
	Logger   *slog.Logger
	// Now is the clock; default [time.Now].
	Now func() time.Time

	manual bool // the test runs the rounds, and no goroutine starts
}

// limited reports whether any limit is set.
func (o Options) limited() bool {
	return !o.Identity.none() || !o.Source.none() || !o.sourceRate(true).none() || !o.Workspace.none() ||
		o.SourceSessions > 0 || o.WorkspaceSessions > 0
}

// sourceRate returns the rate of a user or of a credential.
func (o Options) sourceRate(user bool) Rate {
	if user && o.User != nil {
		return *o.User
	}
	return o.Source
}

const (
	// roundInterval is the time between regular rounds. A change in demand triggers an early round,
	// at least minRoundInterval after the last one.
	roundInterval    = 100 * time.Millisecond
	minRoundInterval = 10 * time.Millisecond
	// A round reports a change of reportFraction of the rate. Smaller changes wait for up to
	// maxReportDelay.
	reportFraction = 0.02
	maxReportDelay = time.Second
	// renewInterval is how often a gateway reports a source or workspace bucket that is in use but
	// has no sends. The report keeps the gateway's sessions counted, so the interval must be below
	// [presence.CounterTTL].
	renewInterval = 10 * time.Second
	// openTimeout bounds how long a new session waits for the first round on its buckets.
	openTimeout = 500 * time.Millisecond
	// A round may take roundTimeout for each reportsPerTimeout buckets, which need one round trip.
	roundTimeout      = time.Second
	reportsPerTimeout = 100
	// maxQueuedReports bounds the queued buckets of one round. A round for a whole crowd would keep
	// new sessions waiting.
	maxQueuedReports = 500

	// maxIdle bounds the unused buckets that have not refilled yet. At the bound, the limiter evicts one
	// and keeps its debt in one of debtSlots hashed slots. A new bucket starts with the debt of its
	// slot, so a client cannot clear its usage by opening many other identities.
	maxIdle   = 1 << 16
	debtSlots = 1 << 10
)

// Limiter enforces the limits on one gateway. All methods are safe for concurrent use. Its memory
// grows with the open sessions, and with the ended ones whose buckets have not refilled yet.
type Limiter struct {
	o         Options
	log       *slog.Logger
	maxIdle   int // the constant maxIdle, except in tests
	throttled [scopes]atomic.Uint64

	wake            chan struct{} // capacity 1: requests a round, after minRoundInterval
	wakeNow         chan struct{} // capacity 1: requests a round at once, for a new session
	stop            chan struct{}
	once            sync.Once
	wg              sync.WaitGroup
	behind          bool // the last round has left a part of the queue; only rounds use it
	lastRoundFailed bool // the last round failed; only the goroutine of run uses it

	mu        sync.Mutex
	buckets   map[bucketName]*bucket
	idle      map[*bucket]struct{} // unused buckets that have not refilled, or await their last report
	renewable []*bucket            // source and workspace buckets in use, which rounds renew in turn
	renewNext int                  // the index in renewable of the next bucket to renew
	debts     [debtSlots]debt
	waiters   []roundWaiter

	queueMu sync.Mutex
	queue   []*bucket // buckets with something to report; guarded by queueMu
}

type bucketName struct {
	scope Scope
	name  string
}

// debt records the tokens that evicted buckets lacked when the last of them was evicted. deficit
// has one value for each unit, in seconds of the rate.
type debt struct {
	at      time.Time
	deficit [units]float64
}

// roundWaiter is a session that waits for the first round on its buckets.
type roundWaiter struct {
	buckets []*bucket
	done    chan struct{}
}

// New returns a limiter, which must be closed. It returns nil if no limit is set. All methods
// accept a nil Limiter.
func New(o Options) *Limiter {
	if !o.limited() {
		return nil
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Gateways == nil {
		o.Gateways = func() int { return 1 }
	}
	l := &Limiter{
		o: o, log: o.Logger, maxIdle: maxIdle, wake: make(chan struct{}, 1), wakeNow: make(chan struct{}, 1), stop: make(chan struct{}),
		buckets: map[bucketName]*bucket{}, idle: map[*bucket]struct{}{},
	}
	if l.log == nil {
		l.log = slog.New(slog.DiscardHandler)
	}
	if !o.manual {
		l.wg.Go(l.run)
	}
	return l
}

// Close runs a last round and stops the limiter. Close all accounts first.
func (l *Limiter) Close() {
	if l == nil {
		return
	}
	l.once.Do(func() { close(l.stop) })
	l.wg.Wait()
}

// Throttled returns the number of throttled sends for each [Scope].
func (l *Limiter) Throttled() (counts [scopes]uint64) {
	if l == nil {
		return counts
	}
	for i := range l.throttled {
		counts[i] = l.throttled[i].Load()
	}
	return counts
}

// Party names a session's identity, source and workspace, whose limits apply to it.
type Party struct {
	// Identity is the identity string, and Source names the credential or user. Workspace is the
	// session's own workspace, if it has one.
	Identity, Source, Workspace string
	// User reports that Source names a user.
	User bool
	// Resumed exempts the session from the session limits, because its predecessor may still be
	// counted.
	Resumed bool
	// Request marks an HTTP request, which others of its caller often follow at once. Far from the
	// session limits, these share the regular rounds, instead of each causing two.
	Request bool
}

// SessionsError reports that a session limit is reached.
type SessionsError struct {
	Scope Scope // [Source] or [Workspace]
	Limit int
}

func (e *SessionsError) Error() string {
	if e.Scope == Workspace {
		return "the workspace has reached its session limit"
	}
	return "the credential or user has reached its session limit"
}

// ErrClosed reports that the limiter or the account is closed.
var ErrClosed = errors.New("limits: closed")

// Open returns the account for a new session, or a [*SessionsError] at a session limit. With
// several gateways it waits up to openTimeout for the shared counters. Without their response, the
// session starts with an even share. A nil Limiter returns a nil Account.
func (l *Limiter) Open(ctx context.Context, p Party) (*Account, error) {
	if l == nil {
		return nil, nil
	}
	a := &Account{l: l, workspaceName: p.Workspace}
	var toReport []*bucket
	l.mu.Lock()
	hold := func(scope Scope, name string, rate Rate, sessionLimit int) *bucket {
		if name == "" || rate.none() && sessionLimit <= 0 {
			return nil
		}
		b := l.acquire(scope, name, rate)
		b.sessions++
		switch {
		case l.o.Counters == nil || scope == Identity && !b.reportedAt.IsZero():
		case p.Request && b.hasAmpleRoom(l.o.Now(), sessionLimit):
			l.reportSessions(b)
		default:
			toReport = append(toReport, b)
		}
		return b
	}
	a.identity = hold(Identity, p.Identity, l.o.Identity, 0)
	a.source = hold(Source, p.Source, l.o.sourceRate(p.User), l.o.SourceSessions)
	a.workspace = hold(Workspace, p.Workspace, l.o.Workspace, l.o.WorkspaceSessions)
	a.sharesRounds = p.Request && isAmple(l.o.SourceSessions, 0) && isAmple(l.o.WorkspaceSessions, 0)
	var done chan struct{}
	if len(toReport) > 0 {
		done = make(chan struct{})
		l.waiters = append(l.waiters, roundWaiter{toReport, done})
	}
	l.mu.Unlock()
	if done != nil {
		if err := l.awaitRound(ctx, done); err != nil {
			a.Close()
			return nil, err
		}
	}
	err := cmp.Or(l.checkSessionLimit(a.source, l.o.SourceSessions), l.checkSessionLimit(a.workspace, l.o.WorkspaceSessions))
	if err != nil && !p.Resumed {
		a.Close()
		return nil, err
	}
	return a, nil
}

// isAmple reports whether so many sessions are free under a limit that a count which is one round old suffices.
func isAmple(limit, sessions int) bool {
	const margin = 5000
	return limit <= 0 || limit-sessions >= margin
}

// hasAmpleRoom reports whether a recent round has shown ample room under a session limit. The caller holds Limiter.mu.
func (b *bucket) hasAmpleRoom(now time.Time, limit int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return now.Sub(b.reportedAt) <= roundInterval && isAmple(limit, b.sessions+b.otherSessions)
}

// awaitRound requests a round, and waits until it closes done or openTimeout passes.
func (l *Limiter) awaitRound(ctx context.Context, done chan struct{}) error {
	if l.o.manual {
		l.round(l.o.Now())
		return nil
	}
	select {
	case l.wakeNow <- struct{}{}:
	default:
	}
	limit := time.NewTimer(openTimeout)
	defer limit.Stop()
	select {
	case <-done:
	case <-limit.C:
	case <-ctx.Done():
		return ctx.Err()
	case <-l.stop:
		return ErrClosed
	}
	return nil
}

// checkSessionLimit returns an error if a bucket's sessions on all gateways exceed limit.
func (l *Limiter) checkSessionLimit(b *bucket, limit int) error {
	if b == nil || limit <= 0 {
		return nil
	}
	l.mu.Lock()
	own := b.sessions
	l.mu.Unlock()
	b.mu.Lock()
	others := b.otherSessions
	b.mu.Unlock()
	if own+others > limit {
		return &SessionsError{b.scope, limit}
	}
	return nil
}

// acquire returns the bucket for a name and adds a reference to it. The caller holds l.mu.
func (l *Limiter) acquire(scope Scope, name string, rate Rate) *bucket {
	b := l.buckets[bucketName{scope, name}]
	if b == nil {
		b = l.newBucket(scope, name, rate)
		l.buckets[bucketName{scope, name}] = b
	}
	if b.refs == 0 {
		delete(l.idle, b)
		b.leaving = false
		if scope != Identity && l.o.Counters != nil {
			b.renewableIndex = len(l.renewable)
			l.renewable = append(l.renewable, b)
		}
	}
	b.refs++
	return b
}

func (l *Limiter) newBucket(scope Scope, name string, rate Rate) *bucket {
	b := &bucket{scope: scope, name: name, renewableIndex: -1, at: l.o.Now()}
	part := 1.0
	if l.o.Counters != nil {
		b.key = counterKey(scope, name)
		part = 1 / float64(max(l.o.Gateways(), 1)) // until the first round
	}
	deficit := l.debtOf(scope, name, b.at)
	for i := range b.meters {
		m := &b.meters[i]
		m.rate = rate.of(Unit(i))
		m.burst, m.share = m.rate*burstSeconds, part
		m.tokens = m.burst*part - deficit[i]*m.rate
	}
	return b
}

// counterKey returns a bucket's key in the counters. The hash gives it a fixed length and hides the name.
func counterKey(scope Scope, name string) string {
	sum := sha256.Sum256([]byte(name))
	return scopeNames[scope][:1] + base64.RawURLEncoding.EncodeToString(sum[:16])
}

var seed = maphash.MakeSeed()

// debtSlot returns the index of a name in Limiter.debts.
func debtSlot(scope Scope, name string) int {
	return int(maphash.Comparable(seed, bucketName{scope, name}) % debtSlots)
}

// release removes one reference and the given number of sessions from a bucket. The limiter keeps
// an unused bucket as idle: until a round has made its last report if the counters need one,
// and otherwise until it has refilled. The caller holds l.mu.
func (l *Limiter) release(b *bucket, sessions int) {
	b.refs--
	b.sessions -= sessions
	if b.refs > 0 {
		if sessions > 0 && b.scope != Identity && l.o.Counters != nil {
			l.reportSessions(b)
		}
		return
	}
	if b.renewableIndex >= 0 {
		last := l.renewable[len(l.renewable)-1]
		l.renewable[b.renewableIndex], last.renewableIndex = last, b.renewableIndex
		l.renewable = l.renewable[:len(l.renewable)-1]
		b.renewableIndex = -1
	}
	b.mu.Lock()
	now := l.o.Now()
	expired := b.quiet() && now.Sub(b.reportedAt) > presence.CounterTTL // as for the identity of an idle user
	full, shared := b.full(now), l.o.Counters != nil && !b.reportedAt.IsZero() && !expired
	enqueue := shared && !b.queued
	b.queued = b.queued || enqueue
	b.mu.Unlock()
	if shared {
		b.leaving = true // the next round reports it
	} else if full {
		l.forget(b)
		return
	}
	if enqueue {
		l.enqueue(b)
	}
	if len(l.idle) >= l.maxIdle {
		for other := range l.idle {
			l.evict(other)
			break
		}
	}
	l.idle[b] = struct{}{}
}

// reportSessions makes the next round report a bucket's changed session count.
func (l *Limiter) reportSessions(b *bucket) {
	b.mu.Lock()
	enqueue := !b.queued
	b.queued, b.reportSoon = true, true
	b.mu.Unlock()
	if enqueue {
		l.enqueue(b)
	}
}

// evict drops an idle bucket, and records its debt in its slot. The caller holds l.mu.
func (l *Limiter) evict(b *bucket) {
	l.forget(b)
	now := l.o.Now()
	deficit := l.debtOf(b.scope, b.name, now)
	b.mu.Lock()
	b.refill(now)
	for i := range b.meters {
		if m := &b.meters[i]; m.rate > 0 {
			deficit[i] = max(deficit[i], (m.burst*m.share-m.tokens)/m.rate)
		}
	}
	b.mu.Unlock()
	l.debts[debtSlot(b.scope, b.name)] = debt{now, deficit}
}

// debtOf returns the debt that a new bucket starts with, in seconds of its rate. The caller holds l.mu.
func (l *Limiter) debtOf(scope Scope, name string, now time.Time) (deficit [units]float64) {
	d := &l.debts[debtSlot(scope, name)]
	if d.at.IsZero() {
		return deficit
	}
	for i := range deficit {
		deficit[i] = max(0, d.deficit[i]-now.Sub(d.at).Seconds())
	}
	return deficit
}

// sweep drops the idle buckets that have refilled.
func (l *Limiter) sweep(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for b := range l.idle {
		b.mu.Lock()
		full := b.full(now)
		b.mu.Unlock()
		if full && !b.leaving {
			l.forget(b)
		}
	}
}

// forget drops an unused bucket. The caller holds l.mu.
func (l *Limiter) forget(b *bucket) {
	b.leaving = false
	delete(l.idle, b)
	if name := (bucketName{b.scope, b.name}); l.buckets[name] == b {
		delete(l.buckets, name)
	}
}
