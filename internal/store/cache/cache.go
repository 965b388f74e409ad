package cache

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// retryInterval is the delay after a failed refresh, and the period of a cache without a feed.
	retryInterval = time.Second
	// refreshTimeout bounds one refresh.
	refreshTimeout = 5 * time.Second
)

// Options configure a [Cache]. Refresh is required.
type Options struct {
	// Name identifies the cache in logs.
	Name string
	// Feed signals changes. If it is nil, the cache polls once a second.
	Feed store.Feed
	// Subjects are the changes that trigger a refresh.
	Subjects []store.Subject
	// Refresh loads the changes from the store. If it returns nil, the cache is at least as new as
	// the call. Only one call runs at a time.
	Refresh func(context.Context) error
	Logger  *slog.Logger
}

// Cache refreshes its owner's data until it is closed. It is safe for concurrent use.
type Cache struct {
	o      Options
	known  chan struct{}
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

// Start starts to refresh a cache. The caller must close it.
func Start(o Options) *Cache {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	ctx, cancel := context.WithCancel(context.Background())
	c := &Cache{o: o, known: make(chan struct{}), cancel: cancel}
	changed, stop := (<-chan struct{})(nil), func() {}
	if o.Feed != nil {
		changed, stop = o.Feed.Follow(o.Subjects...)
	}
	c.wg.Go(func() {
		defer stop()
		c.run(ctx, changed)
	})
	return c
}

// Known is closed after the first successful refresh. Before that, its owner must deny every
// request.
func (c *Cache) Known() <-chan struct{} { return c.known }

// Close stops the refreshes.
func (c *Cache) Close() {
	c.cancel()
	c.wg.Wait()
}

func (c *Cache) run(ctx context.Context, changed <-chan struct{}) {
	retry := time.NewTimer(retryInterval)
	retry.Stop()
	defer retry.Stop()
	known, failing := false, false
	for waits := changed != nil; ; waits = true { // a feed sends a first signal by itself
		if waits {
			select {
			case <-ctx.Done():
				return
			case <-changed:
			case <-retry.C:
			}
		}
		err := c.refresh(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil && !failing:
			c.o.Logger.Warn("cache refresh failed; using stale data and retrying every second",
				"copy", c.o.Name, "error", err)
		case err == nil && failing:
			c.o.Logger.Info("cache refresh recovered", "copy", c.o.Name)
		}
		failing = err != nil
		if !failing && !known {
			known = true
			close(c.known)
		}
		if failing || c.o.Feed == nil {
			retry.Reset(retryInterval)
		}
	}
}

func (c *Cache) refresh(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
	defer cancel()
	return c.o.Refresh(ctx)
}
