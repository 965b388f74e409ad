package redis

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Options configure a [Presence]. URL and Instance are required.
type Options struct {
	// URL is redis://[user:password@]host:port[/db], or rediss://.
	URL string
	// SentinelURLs, if set, list the Sentinels that find the master. The host in URL is then the
	// master's name. The first one's user and password apply to all.
	SentinelURLs []string
	// TLS may supply RootCAs and GetClientCertificate for rediss://.
	TLS *tls.Config
	// Instance is the gateway's configured id. No other live gateway may have it.
	Instance string
	// ID is unique to this process, and consists of letters and digits. The default is random.
	ID     string
	Logger *slog.Logger
	// PoolSize is the number of pooled connections, apart from those for the heartbeat and the
	// subscription; default 8.
	PoolSize int

	// Beat, FenceAfter and TTL default to the constants of package presence. All gateways must
	// agree on them, and only tests change them.
	Beat, FenceAfter, TTL time.Duration
	// CallTimeout bounds one call; default 1 s. Only tests change it.
	CallTimeout time.Duration
	// ScanInterval is how often the directory is reloaded even if no change is missing; default one
	// minute.
	ScanInterval time.Duration
	// Tune, if set, adjusts the options of each client without Sentinels. Package memory uses it to
	// reach its server.
	Tune func(*goredis.Options)

	// For tests: the gateway's clock, the server's clock, and heartbeats only when the test calls
	// beat.
	now       func() time.Time
	serverNow func() int64
	manual    bool
}

const (
	defaultPool = 8
	defaultScan = time.Minute
	// callTimeout bounds one call. It leaves time for further heartbeats before the fence trips.
	callTimeout = time.Second
)

// Presence is a [presence.Gateway] on Redis.
type Presence struct {
	o          Options
	server     *server
	client     *goredis.Client
	beatClient *goredis.Client // a separate connection for the heartbeat
	base       string          // the prefix of all keys and channels
	self       presence.Instance
	dir        *directory
	log        *slog.Logger

	inbox presence.Dispatcher // incoming notices
	out   sender

	releasing *batch.Calls[endedLease]

	ctx     context.Context // ends with Close
	cancel  context.CancelFunc
	wg      sync.WaitGroup
	beatNow chan struct{} // capacity 1: requests a heartbeat
	rescan  chan struct{} // capacity 1: requests a scan
	claims  chan struct{} // a semaphore of PoolSize
	yields  chan struct{} // bounds the concurrent yields for other gateways

	mu           sync.RWMutex
	handler      presence.Handler
	started      bool
	closed       bool
	incarnation  string
	graceUntil   time.Time // Redis grants no new lease before this time
	confirmed    time.Time // when the last confirmed heartbeat was sent, or zero
	down         error     // why Redis counts as unavailable; a successful heartbeat clears it
	fence        *presence.Fence
	own          map[string]*ownLease    // by session id
	names        map[string]*ownLease    // by name
	wild         map[string]*ownLease    // wildcards, by prefix
	pending      map[string]bool         // sessions with a claim in flight; true if already taken over
	releases     map[string]string       // pending releases: the epoch by session id; "" is any, and blocks the id
	confirms     map[string]uint64       // pending confirmations: the epoch by session id
	lostSeen     []string                // lost sessions that the next heartbeat acknowledges
	yieldReplies map[string]chan yielded // by request id
	stats        Stats
}

// ownLease is a lease of this gateway. Presence.mu guards it.
type ownLease struct {
	lease        presence.Lease
	preds        []string // the ids of predecessors that are still valid
	watermark    []byte
	dirty        bool   // the watermark is not written to Redis yet
	registeredIn string // the incarnation that has the lease
	active       bool   // Activate was called
	activeIn     string // the incarnation that has the activation
	// A session that was asked to yield keeps its names until they are taken, or until this time.
	yieldUntil time.Time
	handedOver bool // the session has stopped, and watermark is final
	released   bool // Release was called during a takeover
}

// yielding reports whether a successor is about to take the lease over.
func (h *ownLease) yielding(now time.Time) bool { return now.Before(h.yieldUntil) }

var _ presence.Gateway = (*Presence)(nil)

func init() { goredis.SetLogger(discardLogger{}) }

// discardLogger keeps the client library from writing to standard error. Its errors carry the same
// information.
type discardLogger struct{}

func (discardLogger) Printf(context.Context, string, ...any) {}

// New returns a presence that is not started. It does not connect.
func New(o Options) (*Presence, error) {
	server, err := newServer(o)
	if err != nil {
		return nil, err
	}
	if o.Instance == "" {
		return nil, errors.New("presence: the instance id is missing")
	}
	setDefault(&o.ID, newID(), o.ID == "")
	if strings.ContainsFunc(o.ID, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		return nil, errors.New("presence: the process id must be alphanumeric")
	}
	setDefault(&o.Logger, slog.New(slog.NewTextHandler(io.Discard, nil)), o.Logger == nil)
	setDefault(&o.PoolSize, defaultPool, o.PoolSize <= 0)
	setDefault(&o.Beat, presence.Beat, o.Beat <= 0)
	setDefault(&o.FenceAfter, presence.FenceAfter, o.FenceAfter <= 0)
	setDefault(&o.TTL, presence.TTL, o.TTL <= 0)
	setDefault(&o.ScanInterval, defaultScan, o.ScanInterval <= 0)
	setDefault(&o.now, time.Now, o.now == nil)
	p := &Presence{
		o: o, server: server, client: server.client(o.PoolSize, o.PoolSize+2), beatClient: server.client(1, 1), log: o.Logger,
		// All databases of a server share its channels, so the prefix includes the database.
		base:    "{aether}:" + strconv.Itoa(server.options.DB) + ":",
		self:    presence.Instance{ID: o.ID, Name: o.Instance},
		dir:     newDirectory(o.now),
		beatNow: make(chan struct{}, 1), rescan: make(chan struct{}, 1), yields: make(chan struct{}, maxYields),
		claims: make(chan struct{}, o.PoolSize),
		own:    map[string]*ownLease{}, names: map[string]*ownLease{}, wild: map[string]*ownLease{}, pending: map[string]bool{},
		releases: map[string]string{}, confirms: map[string]uint64{}, yieldReplies: map[string]chan yielded{},
	}
	p.out.p = p
	p.releasing = batch.NewCalls(0, p.releaseAll)
	p.ctx, p.cancel = context.WithCancel(context.Background())
	return p, nil
}

func setDefault[T any](field *T, value T, unset bool) {
	if unset {
		*field = value
	}
}

func (p *Presence) serverNow() string {
	if p.o.serverNow == nil {
		return ""
	}
	return strconv.FormatInt(p.o.serverNow(), 10)
}

// Start implements [presence.Gateway]. If Redis is unreachable, it returns nil and keeps trying in
// the background.
func (p *Presence) Start(ctx context.Context, h presence.Handler) error {
	p.mu.Lock()
	p.handler, p.started = h, true
	p.mu.Unlock()
	if err := p.firstBeat(ctx); err != nil {
		return err
	}
	p.wg.Go(p.listen)
	p.wg.Go(p.runScans)
	if !p.o.manual {
		p.wg.Go(p.runHeartbeats)
		p.wg.Go(p.watchFence)
	}
	return nil
}

// firstBeat sends the first heartbeat. Another instance with the same name may be this gateway's
// crashed predecessor. firstBeat therefore waits until that instance either expires or sends
// another heartbeat.
func (p *Presence) firstBeat(ctx context.Context) error {
	var seen string
	for {
		err := p.beat(ctx)
		var duplicate *duplicateInstanceError
		if !errors.As(err, &duplicate) {
			return nil
		}
		if seen != "" && duplicate.at != seen {
			return presence.ErrInstanceInUse
		}
		seen = duplicate.at
		wait := time.NewTimer(p.o.Beat + p.o.Beat/2)
		select {
		case <-wait.C:
		case <-ctx.Done():
			wait.Stop()
			return presence.ErrInstanceInUse
		case <-p.ctx.Done():
			wait.Stop()
			return presence.ErrClosed
		}
	}
}

// duplicateInstanceError is [presence.ErrInstanceInUse] with the time of the other instance's last
// heartbeat.
type duplicateInstanceError struct{ at string }

func (e *duplicateInstanceError) Error() string { return presence.ErrInstanceInUse.Error() }

func (e *duplicateInstanceError) Is(target error) bool { return target == presence.ErrInstanceInUse }

// Status implements [presence.Gateway].
func (p *Presence) Status() error {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if err := p.ready(); err != nil {
		return err
	}
	if left := p.graceUntil.Sub(p.o.now()); left > 0 {
		return &presence.UnavailableError{Reason: "Redis has no state yet; gateways are re-registering their leases", RetryAfter: left}
	}
	return nil
}

// ready returns the reason why Redis must not be called, or nil. The caller holds p.mu.
func (p *Presence) ready() error {
	switch {
	case p.closed:
		return presence.ErrClosed
	case !p.started:
		return &presence.UnavailableError{Reason: "presence has not been started"}
	case errors.Is(p.down, presence.ErrInstanceInUse):
		return fmt.Errorf("%w: %w", &presence.UnavailableError{Reason: "the instance id is in use"}, presence.ErrInstanceInUse)
	case p.down != nil:
		var fault *redisError
		return &presence.UnavailableError{
			Reason: p.down.Error(), RetryAfter: p.o.Beat, Permanent: errors.As(p.down, &fault) && fault.permanent,
		}
	case p.fence == nil || p.fence.Fenced():
		return &presence.UnavailableError{Reason: "no recent heartbeat was confirmed", RetryAfter: p.o.Beat}
	}
	return nil
}

// Fence implements [presence.Gateway]. It returns nil until the first heartbeat is confirmed; there
// are no leases before that.
func (p *Presence) Fence() *presence.Fence {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return p.fence
}

// Close implements [presence.Gateway].
func (p *Presence) Close(ctx context.Context) error {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil
	}
	p.closed = true
	leases := make([]any, 0, 2*len(p.own))
	for _, h := range p.own {
		h.lease.Hold.Drop()
		leases = append(leases, h.lease.SessionID, decimal(h.lease.Epoch))
	}
	clear(p.own)
	clear(p.names)
	clear(p.wild)
	incarnation, down := p.incarnation, p.down
	p.mu.Unlock()
	p.cancel()
	p.wg.Wait()
	p.out.close()
	p.inbox.Close()
	var err error
	if down == nil && incarnation != "" {
		err = p.leave(ctx, incarnation, leases)
	}
	return errors.Join(err, p.client.Close(), p.beatClient.Close())
}

// leave removes this instance from Redis, so that other gateways need not wait for its expiry.
func (p *Presence) leave(ctx context.Context, incarnation string, leases []any) error {
	for len(leases) > 0 {
		n := min(len(leases), 2*chunk)
		if _, err := p.run(ctx, releaseScript, incarnation, leases[:n]...); err != nil {
			return p.wrapError(err)
		}
		leases = leases[n:]
	}
	if _, err := p.run(ctx, leaveScript, incarnation); err != nil {
		return p.wrapError(err)
	}
	return nil
}
