package rabbitmq

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// rpcTimeout bounds one request to the broker. RabbitMQ 4 rejects a user or virtual host only
	// after three seconds. With a shorter timeout, a mistyped credential would look like an
	// unreachable broker.
	rpcTimeout = 3500 * time.Millisecond
	heartbeat  = 2 * time.Second // a hanging broker is detected after two or three intervals
	stallLimit = 5 * time.Second // a producer ends after this long without a confirm

	// openLimit bounds one attempt of Open, because some library calls never return. The next
	// attempt finds the streams that were already declared.
	openLimit = 15 * time.Second

	// These bound how long Close waits for the library. closeLimit, for a producer or consumer, is
	// below the second after which package streams abandons a call.
	closeLimit       = 800 * time.Millisecond
	driverCloseLimit = 2 * time.Second
)

// Options locate the broker and configure its streams.
type Options struct {
	// URLs have the form rabbitmq-stream://user:password@host:port/vhost, or the scheme
	// rabbitmq-stream+tls. With one URL, every connection goes to it. Several URLs are the nodes of
	// one cluster, which the driver dials at their advertised addresses. The default user is guest,
	// and the default port 5552, or 5551 for TLS.
	URLs []string
	// Streams is the name of each partition's stream.
	Streams []string

	// Retention applies when a stream is declared. The broker removes whole segments that exceed
	// MaxAge (default 7 days) or MaxBytes (default 20 GB). SegmentBytes defaults to only 16 MiB,
	// because a new leader reads the last segment before it serves.
	MaxAge       time.Duration
	MaxBytes     int64
	SegmentBytes int64
	// RetentionByPolicy asserts that streams which were declared otherwise have this retention now. Open then
	// logs no error for them.
	RetentionByPolicy bool

	// TLS is used with rabbitmq-stream+tls; nil trusts the system's roots. The
	// certificate must be for one of the hosts in URLs unless ServerName is set.
	TLS *tls.Config
	// Logger is slog.Default if nil.
	Logger *slog.Logger
	// OnRetry, if set, receives the error of each attempt that Open will retry. Open then does not
	// log it.
	OnRetry func(error)
}

const (
	defaultMaxAge       = 7 * 24 * time.Hour
	defaultMaxBytes     = 20_000_000_000
	defaultSegmentBytes = 16 << 20
)

// Driver is a [streams.Driver] on RabbitMQ Streams.
type Driver struct {
	opts      Options
	endpoints []endpoint
	suspects  suspects
	tls       *tls.Config // nil without TLS
	log       *slog.Logger
	parts     []*partition
	stall     time.Duration

	ctx    context.Context // ends with Close
	cancel context.CancelFunc
	calls  chan struct{} // see maxCalls
	logins chan struct{} // see maxLogins
	first  atomic.Uint32 // index of the endpoint to try first, usually the last that answered
	frame  atomic.Int64  // the broker's frame size
	// restarted is set when a producer has failed: the broker may have come back with another frame size.
	restarted atomic.Bool

	mu     sync.Mutex
	closed bool
	open   map[io.Closer]struct{} // producers and consumers
	tasks  int                    // goroutines that use or close library objects
	idle   chan struct{}          // closed when the driver is closed and tasks is 0
}

var (
	_ streams.Driver    = (*Driver)(nil)
	_ streams.Limited   = (*Driver)(nil)
	_ streams.Segmented = (*Driver)(nil)
)

// Open connects to the broker and declares the missing streams. It retries until ctx ends, except
// after a permanent error: [ErrAuthentication], [ErrAccess], [ErrTLS] or [ErrConfig].
func Open(ctx context.Context, opts Options) (*Driver, error) {
	d, err := newDriver(opts)
	if err != nil {
		return nil, err
	}
	backoff := delay.Exponential{First: 100 * time.Millisecond, Max: 2 * time.Second}
	for n := 0; ; n++ {
		attempt, cancel := context.WithTimeout(ctx, openLimit)
		err := d.declare(attempt)
		if err == nil {
			err = d.measureFrame(attempt)
		}
		cancel()
		if err == nil {
			return d, nil
		}
		if tlsErr := d.checkTLS(ctx); tlsErr != nil {
			err = tlsErr
		}
		if permanent(err) {
			d.Close()
			return nil, err
		}
		pause := backoff.Delay(n)
		if opts.OnRetry != nil {
			opts.OnRetry(err)
		} else {
			d.log.Warn("the broker is not ready; retrying", "error", err, "pause", pause)
		}
		if !delay.Sleep(ctx, pause) {
			d.Close()
			return nil, err
		}
	}
}

func newDriver(opts Options) (*Driver, error) {
	if len(opts.URLs) == 0 {
		return nil, fmt.Errorf("%w: no URL", ErrConfig)
	}
	if len(opts.Streams) == 0 {
		return nil, fmt.Errorf("%w: no stream", ErrConfig)
	}
	if opts.MaxAge < 0 || opts.MaxBytes < 0 || opts.SegmentBytes < 0 {
		return nil, fmt.Errorf("%w: negative retention", ErrConfig)
	}
	if opts.MaxAge == 0 {
		opts.MaxAge = defaultMaxAge
	}
	if opts.MaxAge < time.Second {
		return nil, fmt.Errorf("%w: the retention age is below 1 s", ErrConfig)
	}
	if opts.MaxBytes == 0 {
		opts.MaxBytes = defaultMaxBytes
	}
	if opts.SegmentBytes == 0 {
		opts.SegmentBytes = defaultSegmentBytes
	}
	d := &Driver{
		opts:   opts,
		log:    opts.Logger,
		stall:  stallLimit,
		calls:  make(chan struct{}, maxCalls),
		logins: make(chan struct{}, maxLogins),
		open:   make(map[io.Closer]struct{}),
		idle:   make(chan struct{}),
	}
	if d.log == nil {
		d.log = slog.Default()
	}
	var err error
	d.endpoints, err = parseEndpoints(opts.URLs)
	if err != nil {
		return nil, err
	}
	if d.endpoints[0].tls {
		d.tls = tlsConfig(opts.TLS, d.endpoints)
	}
	seen := make(map[string]bool)
	for _, name := range opts.Streams {
		if strings.TrimSpace(name) == "" || len(name) > 255 || seen[name] {
			return nil, fmt.Errorf("%w: stream name %q is empty, too long or duplicated", ErrConfig, name)
		}
		seen[name] = true
		d.parts = append(d.parts, &partition{name: name})
	}
	d.ctx, d.cancel = context.WithCancel(context.Background())
	d.frame.Store(frameMax)
	libraryLog.Store(d.log)
	return d, nil
}

// Partitions implements [streams.Driver].
func (d *Driver) Partitions() int { return len(d.parts) }

// EntryLimit implements [streams.Limited].
func (d *Driver) EntryLimit() int { return int(d.frame.Load()) - (frameMax - MaxEntry) }

// partition returns the stream of a partition.
func (d *Driver) partition(n int) (*partition, error) {
	if n < 0 || n >= len(d.parts) {
		return nil, fmt.Errorf("rabbitmq: no partition %d: there are %d", n, len(d.parts))
	}
	return d.parts[n], nil
}

// begin registers a goroutine that Close waits for. It reports false if the driver is closed.
func (d *Driver) begin() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed {
		return false
	}
	d.tasks++
	return true
}

// finish ends a registration by begin.
func (d *Driver) finish() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.tasks--
	if d.closed && d.tasks == 0 {
		close(d.idle)
	}
}

// track registers a producer or consumer for Close. It reports false if the driver is closed.
func (d *Driver) track(c io.Closer) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed {
		return false
	}
	d.open[c] = struct{}{}
	return true
}

func (d *Driver) forget(c io.Closer) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.open, c)
}

// Close implements [streams.Driver]. It returns within about three seconds, even if the broker
// hangs. Remaining connections stay until the broker or the network ends them.
func (d *Driver) Close() error {
	d.mu.Lock()
	if d.closed {
		d.mu.Unlock()
		return nil
	}
	d.closed = true
	if d.tasks == 0 {
		close(d.idle)
	}
	open := make([]io.Closer, 0, len(d.open))
	for c := range d.open {
		open = append(open, c)
	}
	d.mu.Unlock()
	d.cancel()

	var closing sync.WaitGroup
	for _, c := range open {
		closing.Go(func() { c.Close() })
	}
	closing.Wait()
	waitFor(d.idle, driverCloseLimit)
	return nil
}

// waitFor waits until done is closed or limit has passed.
func waitFor(done <-chan struct{}, limit time.Duration) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-done:
	case <-timer.C:
	}
}
