package router

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/retry"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/tracing"
	"github.com/aether-gateway/gateway/internal/wiring"
)

// Store is what a router needs of the store.
type Store interface {
	store.Positions
	store.Backlogs
	store.Sessions
	store.Pools
	store.Retries
}

// Options configure a [Router]. Driver, Placement and Positions are required.
type Options struct {
	Driver    streams.Driver
	Placement streams.Placement
	Positions Store
	// Presence is this gateway among its peers: who is held, and notices. Nil:
	// it has none.
	Presence presence.Gateway
	// Boot identifies this process; default: drawn.
	Boot Boot
	// Members keeps which users are in which workspaces. Nil: what this
	// process learns is all there is.
	Members store.Members
	// Workspaces keeps which workspaces there are. Nil: all exist.
	Workspaces store.Workspaces
	// AutoCreate lets a workspace exist as soon as it is named.
	AutoCreate bool
	// Feed says when the store's copies here are to be refreshed; nil: they are
	// once a second.
	Feed store.Feed
	// Rules keeps the rules of operators. Nil: there are none.
	Rules store.Rules
	// MaxRules is how many rules there may be; default
	// [policy.DefaultLimit].
	MaxRules int
	Logger   *slog.Logger
	// Now is the wall clock; default [time.Now].
	Now func() time.Time
	// MaxPayload is the largest payload in bytes; default 1,000,000.
	MaxPayload int
	// RingBytes is how much of each partition's recent log is kept in memory;
	// default 16 MiB.
	RingBytes int
	// Retention is how long the log keeps what is stored; 0 is without end. What
	// the store keeps of addresses and sessions goes with it.
	Retention time.Duration
	// Tracked bounds tracked sends.
	Tracked outcome.Limits
	// PublishTimeout is how long a send may be without an outcome; default
	// 5 s.
	PublishTimeout time.Duration
	// ByteQuota is how many bytes a workspace may have in the log, AddressQuota
	// for how many of its addresses the store keeps something; 0 is no limit.
	ByteQuota    int64
	AddressQuota int
	// Tracer makes spans of messages; nil: none are made.
	Tracer *tracing.Tracer
	// Topics says what is declared of addresses; nil: nothing.
	Topics *wiring.Table
	// Stored keeps how many bytes there are; nil: only what comes is counted.
	Stored store.Stored

	// Shared bounds what waits of shared addresses, Grouped what waits for workers.
	Shared  broadcast.Limits
	Grouped Grouped
	// Retry is the retry policy; unset fields are those of [retry.Default].
	Retry retry.Policy
	// OnDurable, if set, is called when a pool becomes durable. by is the worker that
	// asked for it, or empty for a declaration.
	OnDurable func(pool, by string)

	// Tests change these.
	lookbackTime, readerLinger time.Duration
}

// Grouped configures worker pools. Zero values are the defaults of package pool.
type Grouped struct {
	// Messages and Bytes bound the queue of a pool that is not declared.
	Messages, Bytes int
	// MaxAttempts replaces that of [Options].Retry for pools.
	MaxAttempts int
	// Hold and Grace are those of [pool.Options].
	Hold, Grace time.Duration
}

const (
	defaultMaxPayload     = 1_000_000
	defaultRingBytes      = 16 << 20
	defaultPublishTimeout = 5 * time.Second
)

func (o Options) withDefaults() Options {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Boot == 0 {
		o.Boot = NewBoot()
	}
	o.MaxPayload = cmp.Or(max(o.MaxPayload, 0), defaultMaxPayload)
	o.RingBytes = cmp.Or(max(o.RingBytes, 0), defaultRingBytes)
	o.PublishTimeout = cmp.Or(max(o.PublishTimeout, 0), defaultPublishTimeout)
	o.lookbackTime = cmp.Or(o.lookbackTime, lookbackTime)
	o.readerLinger = cmp.Or(o.readerLinger, readerLinger)
	return o
}

// lookupTimeout bounds a read of the store that a send or a catch-up waits for. A send that waits
// for two is still answered in time.
func (r *Router) lookupTimeout() time.Duration { return r.opts.PublishTimeout * 2 / 5 }
