package pool

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// Defaults of [Options].
const (
	DefaultHold  = 5 * time.Second
	DefaultGrace = 30 * time.Second
)

// reconnectTime is how long a client may need to return after an outage of the gateways.
// The SDKs wait at most 10 s between two attempts.
const reconnectTime = 12 * time.Second

// ErrNotDurable rejects a durable worker of a pool that is declared not durable.
var ErrNotDurable = errors.New("pool: the configuration declares the pool not durable")

// Store is the part of the store that pools need.
type Store interface {
	store.Pools
	store.Retries
}

// Options configure a [Manager]. Only Hold, Grace and Import are optional. The functions
// must be safe for concurrent use; all but Import must not block.
type Options struct {
	Store Store
	// Gateway is this process's id. It is never used again after a restart.
	Gateway string
	// Gateways returns the ids of the live gateways. serving is false while this gateway
	// cannot accept connections or does not know the others.
	Gateways func() (live []string, serving bool)
	Log      func(address string) Log
	Settings func(address string) Settings
	// Hold is how long the jobs of a disconnected worker wait for its reconnect.
	Hold time.Duration
	// Grace is how long a disconnected worker still counts as a consumer.
	Grace time.Duration
	// Changed is called after a change that other gateways should see. They pass it to
	// [Manager.Refresh].
	Changed func(address string)
	// Announce sends a bid to the other gateways, which pass it to [Manager.OnBid]. It may lose the bid.
	Announce func(Bid)
	// MadeDurable is called when a pool becomes durable. by is the worker's identity, or
	// empty for a declaration.
	MadeDurable func(address, by string)
	// Unattended is called for a durable pool that has no worker.
	Unattended func(address string)
	// Import, if set, runs until it succeeds before any pool is used.
	Import func(ctx context.Context, m *Manager) error
	// Redelivered counts the jobs that were delivered again.
	Redelivered *atomic.Uint64
	Logger      *slog.Logger
}

// Manager runs the pools of one gateway. It is safe for concurrent use.
type Manager struct {
	o        Options
	ctx      context.Context
	cancel   context.CancelFunc
	wg       sync.WaitGroup // the pools
	upkeep   sync.WaitGroup
	imported chan struct{}
	// outage is the last time at which the gateway was not serving, in Unix milliseconds.
	outage  atomic.Int64
	recheck atomic.Bool // the next upkeep looks at all pools

	mu     sync.Mutex
	pools  map[string]*Pool
	closed bool
}

// New returns a manager. Call [Manager.Start] once the log can be read.
func New(o Options) *Manager {
	if o.Hold <= 0 {
		o.Hold = DefaultHold
	}
	if o.Grace <= 0 {
		o.Grace = DefaultGrace
	}
	m := &Manager{o: o, pools: map[string]*Pool{}, imported: make(chan struct{})}
	m.ctx, m.cancel = context.WithCancel(context.Background())
	m.outage.Store(time.Now().UnixMilli())
	return m
}

// Start begins the import and the upkeep.
func (m *Manager) Start() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.closed {
		m.upkeep.Go(func() { m.keepUp(m.ctx) })
	}
}

// closeTimeout bounds the wait for an unavailable store at shutdown. Another gateway
// requeues the claims that remain.
const closeTimeout = 3 * time.Second

// Close waits until the pools have recorded their changes or ctx ends. All workers must
// have left.
func (m *Manager) Close(ctx context.Context) {
	m.mu.Lock()
	m.closed = true
	m.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, closeTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, m.cancel)()
	m.wg.Wait()
	m.cancel()
	m.upkeep.Wait()
}

// Join adds a worker to a pool. When Join returns, every gateway keeps the pool's new
// jobs. The caller must call [Worker.Leave] unless there is an error.
func (m *Manager) Join(ctx context.Context, address string, o WorkerOptions) (*Worker, error) {
	settings := m.o.Settings(address)
	if o.Durable && settings.Durability == Never {
		return nil, ErrNotDurable
	}
	if err := m.awaitImport(ctx); err != nil {
		return nil, err
	}
	p, err := m.acquire(address, settings)
	if err != nil {
		return nil, err
	}
	w := &Worker{o: o, pool: p, joined: make(chan error, 1), left: make(chan struct{}), jobs: map[uint64]*job{}}
	takes := w.storePrefetch(o.Prefetch)
	w.durable = o.Durable || o.DurableOnceTaking && takes
	o.Inbox.Worker, o.Inbox.Owner = true, w
	o.Inbox.Done = func(position uint64) { p.post(event{worker: w, position: position}) }
	p.size.Add(1)
	p.post(event{do: func() { p.addWorker(w) }})
	select {
	case err = <-w.joined:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		w.Leave(retry.Closed)
		return nil, err
	}
	return w, nil
}

func (m *Manager) awaitImport(ctx context.Context) error {
	select {
	case <-m.imported:
		return nil
	case <-m.ctx.Done():
		return m.ctx.Err()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// acquire returns the running pool of an address, and counts one more user of it.
func (m *Manager) acquire(address string, settings Settings) (*Pool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return nil, context.Canceled
	}
	p := m.pools[address]
	if p == nil {
		p = &Pool{
			m: m, address: address, settings: settings, log: m.o.Log(address), queue: NewQueue[*job](settings.Capacity, settings.Bytes),
			wake: make(chan struct{}, 1), dying: map[uint64]*job{}, known: known{pollAt: time.Now().Add(pollInterval)},
			bids: bids{loads: map[string]int{}, load: noRoom},
		}
		m.pools[address] = p
		m.wg.Go(func() { p.run(m.ctx) })
	}
	p.users++
	return p, nil
}

func (m *Manager) release(p *Pool, users int) {
	if users > 0 {
		m.mu.Lock()
		p.users -= users
		m.mu.Unlock()
	}
}

// retire forgets a pool that has no user, and reports whether it did.
func (m *Manager) retire(p *Pool) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if p.users > 0 {
		return false
	}
	delete(m.pools, p.address)
	return true
}

// running returns the pool of an address if it runs on this gateway, and otherwise nil.
func (m *Manager) running(address string) *Pool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.pools[address]
}

// Refresh reports that the stored state of a pool has changed. It does not block.
func (m *Manager) Refresh(address string) {
	if p := m.running(address); p != nil {
		p.stale.Store(true)
		p.Wake()
	}
}

// announce reports the effects of a round.
func (m *Manager) announce(p *Pool, before, after *store.PoolState) {
	was, is := memberOf(before, m.o.Gateway), memberOf(after, m.o.Gateway)
	if after.Version != before.Version || after.Durable != before.Durable || was.Workers != is.Workers || was.Healthy != is.Healthy {
		m.o.Changed(p.address)
	}
	if after.Durable && !before.Durable {
		by := ""
		for _, w := range slices.Concat(p.changes.left, p.workers) {
			if w.durable {
				by = w.o.Identity
			}
		}
		m.o.MadeDurable(p.address, by)
	}
	if after.Durable && was.Workers > 0 && Workers(after) == 0 {
		m.o.Unattended(p.address)
	}
}

// change runs a transaction outside of a round, and announces it.
func (m *Manager) change(ctx context.Context, address string, initial *store.PoolState, f func(*store.PoolState, store.PoolRetries) error) error {
	if err := m.o.Store.ChangePool(ctx, address, initial, f); err != nil {
		return err
	}
	m.Refresh(address)
	m.o.Changed(address)
	return nil
}

// holdUntil returns the time until which workers may still be returning from an outage.
func (m *Manager) holdUntil() time.Time { return time.UnixMilli(m.outage.Load()).Add(reconnectTime) }
