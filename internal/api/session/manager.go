package session

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/kv"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Stream is a client's connection. Recv and Send may run concurrently, but each has one caller at a
// time. After Serve has returned, both fail.
type Stream interface {
	Context() context.Context
	// Recv returns the next frame. A send, an ack or a heartbeat is valid only until the next call.
	// A [MalformedError] does not end the stream.
	Recv() (*aetherv1.UpstreamMessage, error)
	// Send sends an encoded aether.v1.DownstreamMessage. The caller may reuse the frame afterwards.
	Send(frame []byte) error
	// Lost reports whether the underlying connection is gone, as opposed to only the stream being
	// cancelled.
	Lost() bool
	// Authorization returns the values of the stream's authorization metadata.
	Authorization() []string
	// Transport describes the underlying connection.
	Transport() auth.Transport
	// Peer names the other end, for logs.
	Peer() string
}

// Batching is a [Stream] that can carry several frames in one message, for clients that negotiate
// it.
type Batching interface {
	Stream
	// TakeBatches lets the client send batches from now on. Recv returns their frames one by one.
	TakeBatches()
	// SendBatch sends several frames, which must fit into one message. The caller may reuse them
	// afterwards.
	SendBatch(frames [][]byte) error
}

// Sharing is a [Stream] that encodes a message only once if many sessions send it.
type Sharing interface {
	Stream
	// SendShared is Send for one frame and SendBatch for several. The stream may keep the frames,
	// so they must never change. The caller may reuse the slice.
	SendShared(frames [][]byte) error
}

// Options configure a [Manager]. Router, Presence, Verifier, Proxy, History and SharedSecret are required.
type Options struct {
	Router   *router.Router
	Presence presence.Gateway // the caller starts it with the manager as its handler
	Verifier *auth.Verifier
	Proxy    *proxy.Service
	// History is [store.Store.History].
	History func() string
	// SharedSecret returns a secret that all gateways share, and that never changes.
	SharedSecret func(context.Context) (string, error)
	// Failures throttles IP addresses whose logins fail; nil throttles none.
	Failures *auth.Failures
	// Revocations reports revoked credentials; nil revokes none.
	Revocations Revocations
	// Limits enforces the rate and session limits; nil limits nothing.
	Limits *limits.Limiter
	Logger *slog.Logger
	Now    func() time.Time
	// Audit records connections and rejected requests; nil records nothing.
	Audit *audit.Recorder
	// Refusals counts rejected requests. It may be nil.
	Refusals wireerr.Counter
	// Tasks serves task requests; nil rejects them.
	Tasks *task.Service
	// Schedules is required with Tasks.
	Schedules *schedule.Service
	// Shares bounds the requests that use the store at once.
	Shares store.Shares
	// Workers checks progress reports on tasks; nil rejects them.
	Workers Workers
	// Launchers serves the reports of launchers; nil rejects them.
	Launchers Launchers
	// Tracer traces deliveries; nil traces none.
	Tracer *tracing.Tracer
	// Finder serves message status requests; nil rejects them.
	Finder *locate.Finder
	// Grants serves requests about authority grants; nil rejects them.
	Grants Grants
	// Relay carries uploads to the sessions of other gateways; nil for a single gateway.
	Relay Relay
	// Peers carries pulses to the sessions of other gateways; nil for a single gateway.
	Peers *rpc.Peers
	// Cards stores the cards of agents; nil ignores them.
	Cards *card.Registry
	// KV serves key-value and checkpoint requests; nil rejects them.
	KV *kv.Service
	// Version is the server version in the ConnectionAck.
	Version string

	// AdmissionRate limits new sessions per second; 0 is no limit.
	AdmissionRate int
	// InitTimeout is how long a client may take for its first frame; default
	// 10 s.
	InitTimeout time.Duration
	// WriteTimeout ends a session whose write has blocked for this long; default 60 s.
	WriteTimeout time.Duration
	// HeartbeatInterval is the longest time without a frame to a client that supports heartbeats;
	// default 15 s.
	HeartbeatInterval time.Duration
	// TaskGrace is how long a worker may take to reconnect; default 30 s. It shortens the
	// HeartbeatInterval of workers.
	TaskGrace time.Duration
	// Keepalive is how long the transport needs to find a dead peer: its
	// keepalive time and timeout together; default 20 s (delivery rule A).
	Keepalive time.Duration
	// MaxUnacked is the window of a client that requests none; default 256. MaxWindow is the
	// largest window that a client gets; default 10,000.
	MaxUnacked, MaxWindow int
	// QueueBytes bounds each data lane of a session's mailbox; default 1 MiB.
	QueueBytes int
	// Budget is the memory that the queues of all sessions share; nil is no limit.
	Budget *delivery.Budget
	// Memory is the budget for requests and unread frames; nil is no limit.
	Memory *budget.Budget
}

func (o Options) withDefaults() Options {
	setDefault(&o.Now, time.Now, o.Now == nil)
	setDefault(&o.Logger, slog.New(slog.DiscardHandler), o.Logger == nil)
	setDefault(&o.InitTimeout, 10*time.Second, o.InitTimeout <= 0)
	setDefault(&o.WriteTimeout, time.Minute, o.WriteTimeout <= 0)
	setDefault(&o.HeartbeatInterval, 15*time.Second, o.HeartbeatInterval <= 0)
	setDefault(&o.TaskGrace, 30*time.Second, o.TaskGrace <= 0)
	setDefault(&o.Keepalive, 20*time.Second, o.Keepalive <= 0)
	setDefault(&o.MaxUnacked, 256, o.MaxUnacked <= 0)
	setDefault(&o.MaxWindow, 10_000, o.MaxWindow <= 0)
	return o
}

func setDefault[T any](field *T, value T, unset bool) {
	if unset {
		*field = value
	}
}

// Manager holds the sessions of this gateway. All methods are safe for
// concurrent use.
type Manager struct {
	o         Options
	stats     Stats
	admission *admission
	// uptime is how long the process has run, in ms. It excludes most of any time in which the
	// process was stopped, because the transport cannot detect a dead peer then (delivery rule A).
	uptime        atomic.Int64
	drainTime     atomic.Int64 // the expected duration of a drain that has begun
	once          sync.Once
	stop          chan struct{}
	wg            sync.WaitGroup
	statusPermits chan struct{} // a semaphore of maxStatusLookups
	jobPermits    *permit.Pool  // for the requests that use the store
	spare         chan func()   // unbuffered; see spawn
	largeFrames   largeFrames
	pulsePermits  chan struct{}          // a semaphore of maxRelayedPulses
	recoveryKey   atomic.Pointer[[]byte] // nil until [Manager.ticketKey] has read it

	mu       sync.Mutex
	sessions map[string]*Session
	draining bool
}

// Stats are the manager's counters since it started.
type Stats struct {
	Connects, Refused, Ended, SlowReaders atomic.Uint64
	// Frozen counts the sessions that ended because their worker showed no sign of life.
	Frozen atomic.Uint64
	// OverAdmission counts connections that the admission limit rejected.
	OverAdmission atomic.Uint64
	// AuthThrottled counts connections and uploads that were throttled after failed logins from
	// their IP address.
	AuthThrottled atomic.Uint64
	// OverSessionLimit counts connections that a session limit rejected.
	OverSessionLimit atomic.Uint64
	// Resumed counts sessions that resumed another, and TakenOver those that were asked to yield to
	// a successor. Fenced and Superseded count sessions that lost their lease without a handover.
	Resumed, TakenOver, Fenced, Superseded atomic.Uint64
	// Uploads counts uploaded frames, and UploadsFailed those that ended with an error status.
	Uploads, UploadsFailed atomic.Uint64
	// Switched counts workspace switches.
	Switched atomic.Uint64
	// Reauthenticated counts accepted credential renewals, and ReauthenticationsRefused rejected
	// ones. CredentialsExpired and CredentialsRevoked count the sessions that ended for those
	// reasons.
	Reauthenticated, ReauthenticationsRefused, CredentialsExpired, CredentialsRevoked atomic.Uint64
}

// NewManager returns a manager, which must be closed.
func NewManager(o Options) *Manager {
	o = o.withDefaults()
	m := &Manager{o: o, admission: newAdmission(o.AdmissionRate, o.Now), stop: make(chan struct{}), statusPermits: make(chan struct{}, maxStatusLookups), jobPermits: permit.NewPool(o.Shares.Requests()), spare: make(chan func()), sessions: map[string]*Session{}}
	o.Router.Workspaces().OnLoss(m.onWorkspaceLoss)
	if o.Peers != nil {
		m.pulsePermits = make(chan struct{}, maxRelayedPulses)
		o.Peers.HandleFrequent(kindPulse, m.relayedPulse)
	}
	m.wg.Go(m.watch)
	return m
}

// Stats returns the counters.
func (m *Manager) Stats() *Stats { return &m.stats }

// Count returns how many sessions there are.
func (m *Manager) Count() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.sessions)
}

const (
	watchInterval = time.Second
	// watchSlack is the most that one tick adds to the uptime.
	watchSlack = 2 * time.Second
)

// watch advances the uptime and runs [Session.check] for every session, once per watchInterval.
func (m *Manager) watch() {
	tick := time.NewTicker(watchInterval)
	defer tick.Stop()
	last := time.Now()
	for {
		select {
		case <-m.stop:
			return
		case <-tick.C:
		}
		now := time.Now()
		m.uptime.Add(min(now.Sub(last), watchSlack).Milliseconds())
		last = now
		for _, s := range m.all() {
			s.check()
		}
	}
}

func (m *Manager) all() []*Session {
	m.mu.Lock()
	defer m.mu.Unlock()
	list := make([]*Session, 0, len(m.sessions))
	for _, s := range m.sessions {
		list = append(list, s)
	}
	return list
}

// errDraining returns the status of a stream that ends, or is rejected, because the gateway is
// shutting down.
func errDraining() error {
	return unavailable(reconnectWithin/2, "the gateway is shutting down; reconnect")
}

// add registers a session. It fails while the gateway is shutting down.
func (m *Manager) add(s *Session) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.draining {
		return errDraining()
	}
	m.sessions[s.id] = s
	return nil
}

func (m *Manager) remove(s *Session) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.sessions[s.id] == s {
		delete(m.sessions, s.id)
		m.stats.Ended.Add(1)
		if m.o.Grants != nil {
			m.o.Grants.SessionEnded(s.id)
		}
	}
}

func (m *Manager) session(id string) *Session {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sessions[id]
}

func (m *Manager) isDraining() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.draining
}

// Close stops the manager, and waits for the sessions' remaining goroutines until ctx ends. Call
// [Manager.Drain] first.
func (m *Manager) Close(ctx context.Context) error {
	m.once.Do(func() { close(m.stop) })
	done := make(chan struct{})
	go func() {
		m.wg.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
