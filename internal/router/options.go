package router

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Store is the part of the store that every router needs.
type Store interface {
	store.Positions
	store.Backlogs
	store.Sessions
	store.Pools
	store.Retries
	deadletter.Store
}

// Options configure a [Router]. Driver, Placement and Store are required.
type Options struct {
	Driver    streams.Driver
	Placement streams.Placement
	Store     Store
	// Presence provides the directory of leases, and notices. Nil means no peers.
	Presence presence.Gateway
	// Boot identifies this process; default [NewBoot].
	Boot Boot
	// LogReplacement names the resets of the log that are not reported to operators as losses. It may be nil.
	LogReplacement store.LogReplacement
	// Members stores the memberships. If it is nil, they are kept in memory only.
	Members     store.Members
	MemberGrace workspace.Grace
	// Workspaces stores the workspaces. If it is nil, every workspace exists.
	Workspaces store.Workspaces
	// AutoCreate creates a workspace on first use.
	AutoCreate bool
	// Erasures knows the erased users. If it is nil, there are none.
	Erasures Erasures
	// Feed signals changes in the store. If it is nil, the caches poll once a second.
	Feed store.Feed
	// Rules stores the access rules. If it is nil, there are none.
	Rules store.Rules
	// MaxRules bounds the access rules; default [policy.DefaultLimit].
	MaxRules int
	// UserAgents is [policy.UserAgents].
	UserAgents []string
	// HideErrors is the setting tasks.hide_errors, which keeps the exceptions of handlers from users.
	HideErrors bool
	Logger     *slog.Logger
	// Now is the wall clock; default [time.Now].
	Now func() time.Time
	// MaxPayload is the largest payload in bytes; default 1,000,000.
	MaxPayload int
	// CacheBytes bounds each partition's cache of recent entries; default 16 MiB. The cache of
	// messages for offline addresses takes up to a quarter of that in addition.
	CacheBytes int
	// MaxMessageIDs bounds the remembered message ids of all partitions; default [dedup.DefaultLimit].
	MaxMessageIDs int
	// Retention is the maximum age of the log; 0 means no limit. The rows of addresses and sessions
	// expire with it.
	Retention time.Duration
	// RetentionBytes is the maximum size of each partition; 0 means no limit.
	RetentionBytes int64
	// Tracked bounds tracked sends.
	Tracked outcome.Limits
	// PublishTimeout bounds a send's wait in a queue and for its confirmation together; default 5 s.
	PublishTimeout time.Duration
	// ByteQuota bounds a workspace's bytes in the log, and AddressQuota its addresses in the store.
	// 0 means no limit.
	ByteQuota    int64
	AddressQuota int
	// BesideMessages returns the other bytes that count against a workspace's ByteQuota. It does not
	// block, and may be nil.
	BesideMessages func(workspace string) int64
	// Tracer traces messages. It may be nil.
	Tracer *tracing.Tracer
	// Refusals counts the sends of clients that fail after [Sender.Send] has returned. It may be nil.
	Refusals wireerr.Counter
	// Topics holds the declared topics. It may be nil.
	Topics *topology.Table
	// Stored stores the byte counts. If it is nil, counting begins at the start.
	Stored store.Stored
	// Keeping configures the copies and the count of unfinished messages.
	Keeping keeper.Settings

	// Shared bounds the queues of shared addresses, and Pools those of worker pools.
	Shared broadcast.Limits
	Pools  PoolOptions
	// Retry is the retry policy; unset fields are those of [retry.Default].
	Retry retry.Policy
	// OnDurable, if set, is called when a pool becomes durable. by is the worker that
	// asked for it, or empty for a declaration.
	OnDurable func(pool, by string)

	// Tests change this.
	readerLinger time.Duration
}

// PoolOptions configure worker pools. Zero values select the defaults of package pool.
type PoolOptions struct {
	// Messages and Bytes bound the queue of a pool that is not declared.
	Messages, Bytes int
	// MaxAttempts replaces that of [Options].Retry for pools.
	MaxAttempts int
	// Hold and Grace are those of [pool.Options].
	Hold, Grace time.Duration
}

const (
	defaultMaxPayload     = 1_000_000
	defaultCacheBytes     = 16 << 20
	defaultPublishTimeout = 5 * time.Second
)

func (o Options) withDefaults() Options {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.BesideMessages == nil {
		o.BesideMessages = func(string) int64 { return 0 }
	}
	if o.Boot == 0 {
		o.Boot = NewBoot()
	}
	o.MaxPayload = cmp.Or(max(o.MaxPayload, 0), defaultMaxPayload)
	o.CacheBytes = cmp.Or(max(o.CacheBytes, 0), defaultCacheBytes)
	o.MaxMessageIDs = cmp.Or(max(o.MaxMessageIDs, 0), dedup.DefaultLimit)
	o.PublishTimeout = cmp.Or(max(o.PublishTimeout, 0), defaultPublishTimeout)
	o.readerLinger = cmp.Or(o.readerLinger, readerLinger)
	return o
}

// lookupTimeout bounds a read of the store that a send or a catch-up waits for. A send that waits
// for two is still answered in time.
func (r *Router) lookupTimeout() time.Duration { return r.opts.PublishTimeout * 2 / 5 }
