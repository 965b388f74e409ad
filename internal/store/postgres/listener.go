package postgres

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/feed"
)

// channel is the notification channel for changes. The payload is a [store.Subject].
const channel = "aether_changes"

const (
	// listenCheck is the idle time after which the listening connection is probed, and
	// listenTimeout bounds the probe. Their sum bounds the delay of a signal that a half-open
	// connection lost.
	listenCheck   = 500 * time.Millisecond
	listenTimeout = time.Second
	// reconcileLost is the time between two unconditional signals while there is no connection,
	// and reconcileKept the time while there is one.
	reconcileLost = time.Second
	reconcileKept = 15 * time.Second
)

// listener signals the changes of all gateways to this process's followers. It listens on a
// dedicated connection, and signals periodically while it has none. It starts with the first
// follower.
type listener struct {
	s         *Store
	hub       feed.Hub
	listening atomic.Bool
	wg        sync.WaitGroup

	mu     sync.Mutex
	closed bool
	cancel context.CancelFunc // nil until it has started
}

// Follow implements [store.Feed].
func (s *Store) Follow(subjects ...store.Subject) (changed <-chan struct{}, stop func()) {
	s.listener.start()
	return s.listener.hub.Follow(subjects...)
}

func (l *listener) start() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed || l.cancel != nil {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	l.wg.Go(func() { l.run(ctx) })
	l.wg.Go(func() { l.reconcile(ctx) })
}

func (l *listener) close() {
	l.mu.Lock()
	l.closed = true
	if l.cancel != nil {
		l.cancel()
	}
	l.mu.Unlock()
	l.wg.Wait()
}

// reconcile sends the periodic signals. They are the only ones during a reconnect, which may
// take long.
func (l *listener) reconcile(ctx context.Context) {
	tick := time.NewTicker(reconcileLost)
	defer tick.Stop()
	last := time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case now := <-tick.C:
			if !l.listening.Load() || now.Sub(last) >= reconcileKept {
				last = now
				l.hub.Missed()
			}
		}
	}
}

// run listens until ctx ends, and reconnects with exponential backoff. It logs nothing, because
// the readers of the store report the same failure.
func (l *listener) run(ctx context.Context) {
	backoff := delay.Exponential{First: listenCheck, Max: l.s.o.Timeout}
	for failures := 0; ctx.Err() == nil; delay.Sleep(ctx, backoff.Delay(failures)) {
		failures++
		if l.listen(ctx) {
			failures = 0
		}
	}
}

// listen passes the notifications of one connection to the hub, until the connection is lost.
// It reports whether it could connect.
func (l *listener) listen(ctx context.Context) (connected bool) {
	conn, err := l.connect(ctx)
	if err != nil {
		return false
	}
	defer func() {
		closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), listenTimeout)
		defer cancel()
		_ = conn.Close(closing)
	}()
	l.listening.Store(true)
	defer l.hub.Missed()
	defer l.listening.Store(false)
	l.hub.Missed() // covers the changes before LISTEN
	for {
		subject, err := next(ctx, conn)
		if err != nil {
			return true
		}
		if subject != "" {
			l.hub.Changed(subject)
		}
	}
}

func (l *listener) connect(ctx context.Context) (*pgx.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, l.s.o.Timeout)
	defer cancel()
	conn, err := l.s.direct.connect(ctx, "aether-gateway changes")
	if err != nil {
		return nil, err
	}
	if _, err := conn.Exec(ctx, "listen "+channel); err != nil {
		_ = conn.Close(ctx)
		return nil, err
	}
	return conn, nil
}

// next waits for a notification. After listenCheck without one, it probes the connection and
// returns "".
func next(ctx context.Context, conn *pgx.Conn) (store.Subject, error) {
	waiting, cancel := context.WithTimeout(ctx, listenCheck)
	n, err := conn.WaitForNotification(waiting)
	timedOut := waiting.Err() != nil || errors.Is(err, context.DeadlineExceeded)
	cancel()
	switch {
	case err == nil:
		return store.Subject(n.Payload), nil
	case !timedOut || ctx.Err() != nil:
		return "", err
	}
	probe, cancel := context.WithTimeout(ctx, listenTimeout)
	defer cancel()
	return "", writable(probe, conn)
}
