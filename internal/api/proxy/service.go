// Package proxy relays HTTP calls between sessions, on one gateway or two.
//
// The proxy checks permission, stamps the caller's identity, exchanges the request ids and bounds
// what it buffers. It speaks no HTTP, opens no connection to a server, and never stores or retries a
// frame. Each side of a call is a [Port]: a session, a caller inside the gateway, or a link or a
// direct connection to another gateway.
//
// Its goroutines are one for timeouts and link heartbeats, two for each direct connection, one for each call that
// waits for a lookup, and one for each call without a session.
//
// A call counts as one message in the rate limits, and may be nested eight deep. A new deny rule does not end the calls
// that are open.
package proxy

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limits bound the proxy. A zero field selects its default.
type Limits struct {
	// MaxCalls bounds the open calls of one caller; default 256. A target takes targetShare times
	// as many. Further calls are refused.
	MaxCalls int
	// BufferBytes bounds the frames queued for one port; default 32 MiB. All ports together get
	// gatewayShare times as much. Above it, the call with the most queued bytes ends.
	BufferBytes int
	// IdleTimeout ends a call without a frame in either direction; default 5 minutes.
	IdleTimeout time.Duration
}

const (
	targetShare  = 4
	gatewayShare = 8
	// sweepInterval is the resolution of the timeouts, and the interval of the links' heartbeats.
	sweepInterval = 500 * time.Millisecond
)

// Grants checks the calls that are made on behalf of another principal.
type Grants interface {
	// AuthorizeHTTP checks a grant against the cache, without blocking. The result is nil if the caller
	// acts for itself. unknown reports that an outdated cache may be the cause of err.
	AuthorizeHTTP(p *acl.Principal, session string, a *aetherv1.AuthorizationContext, to address.Address, workspace string) (resolved *aetherv1.AuthorizationContext, unknown bool, err *wireerr.Error)
	// Lookup refreshes the cache.
	Lookup(ctx context.Context) error
}

// Network is the part of presence that the proxy uses.
type Network interface {
	presence.Directory
	presence.Notices
}

// Options configure a [Service]. Network, Peers, Rules and Grants are required.
type Options struct {
	Limits
	Network Network
	Peers   *rpc.Peers
	// Direct opens connections to other gateways. Without one, frames travel in notices.
	Direct *direct.Port
	Rules  acl.Rules
	Grants Grants
	Audit  *audit.Recorder
	Logger *slog.Logger
	// Now is the clock of the timeouts; default [time.Now].
	Now func() time.Time
}

// Stats are the proxy's counters. A call between two gateways counts on both.
type Stats struct {
	// Completed counts the calls with a complete response, Cancelled those that the caller abandoned,
	// and Failed the others, including the refused ones.
	Completed, Cancelled, Failed atomic.Uint64
}

// Service holds the HTTP calls of a gateway. It is safe for concurrent use, and must be closed.
type Service struct {
	o        Options
	stats    Stats
	idPrefix string
	ctx      context.Context
	cancel   context.CancelFunc
	workers  sync.WaitGroup
	unlisten []func()
	remote   remoteServices

	mu        sync.Mutex // release it with unlock
	closed    bool
	lastID    uint64
	lastEpoch uint64
	calls     map[*call]struct{}
	open      map[string]int     // calls by caller
	targets   map[string]*Port   // by address
	services  map[string][]*Port // by implementation
	links     map[string]*link   // by gateway
	direct    map[string]*Port   // by gateway
	loaded    map[*Port]struct{} // ports with queued frames
	buffered  int                // bytes of all queues
	due       []func()           // wake-ups, for unlock
}

// New starts a proxy over a network that may not have started yet.
func New(o Options) *Service {
	o.MaxCalls, o.BufferBytes, o.IdleTimeout = cmp.Or(o.MaxCalls, 256), cmp.Or(o.BufferBytes, 32<<20), cmp.Or(o.IdleTimeout, 5*time.Minute)
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	r := &Service{
		o: o, idPrefix: "_aether/wire/" + rand.Text()[:13] + "-",
		calls: map[*call]struct{}{}, open: map[string]int{}, targets: map[string]*Port{},
		services: map[string][]*Port{}, links: map[string]*link{}, direct: map[string]*Port{}, loaded: map[*Port]struct{}{},
	}
	r.remote.lists = fifo.New[instancesQuery, *instanceList](maxRemembered)
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.unlisten = append(r.unlisten, o.Network.Listen(linkKind, r.onPacket))
	if o.Direct != nil {
		r.unlisten = append(r.unlisten, o.Direct.Start(o.Network, r.connected))
	}
	o.Peers.Handle(instancesKind, r.listInstances)
	r.workers.Go(r.watch)
	return r
}

// Stats returns the counters.
func (r *Service) Stats() *Stats { return &r.stats }

// Load returns the number of open calls, and the bytes that are queued for them.
func (r *Service) Load() (calls, bytes int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.calls), r.buffered
}

// unlock releases the lock, and then wakes the writers of the ports that have new frames.
func (r *Service) unlock() {
	due := r.due
	r.due = nil
	r.mu.Unlock()
	for _, wake := range due {
		wake()
	}
}

func (r *Service) watch() {
	tick := time.NewTicker(sweepInterval)
	defer tick.Stop()
	for {
		select {
		case <-r.ctx.Done():
			return
		case <-tick.C:
			r.expireCalls()
			r.checkLinks()
		}
	}
}

func (r *Service) expireCalls() {
	now := r.o.Now()
	r.mu.Lock()
	defer r.unlock()
	for c := range r.calls {
		switch {
		case !c.responded && c.timeout > 0 && now.Sub(c.began) > c.timeout:
			r.fail(c, httpcall.Errorf(httpcall.Timeout, "no response within %s", c.timeout))
		case c.responded && c.streamIdle > 0 && now.Sub(c.active) > c.streamIdle:
			r.fail(c, httpcall.Errorf(httpcall.Timeout, "the response was idle for %s", c.streamIdle))
		case now.Sub(c.active) > r.o.IdleTimeout:
			r.fail(c, httpcall.Errorf(httpcall.Timeout, "the call was idle for %s (proxy.idle_timeout)", r.o.IdleTimeout))
		}
	}
}

func errShutdown() *httpcall.Error {
	return httpcall.Errorf(httpcall.Unavailable, "the gateway is shutting down")
}

// Close fails all calls and refuses new ones. The network must still be open.
func (r *Service) Close() {
	r.mu.Lock()
	r.closed = true
	for c := range r.calls {
		r.fail(c, errShutdown())
	}
	r.unlock()
	for _, stop := range r.unlisten {
		stop()
	}
	r.cancel()
	r.workers.Wait()
}
