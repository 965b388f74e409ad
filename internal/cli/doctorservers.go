package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

func examineConfig(r *report, cfg *config.Config, problems config.Problems) {
	for _, problem := range problems {
		r.add(levelProblem, problem.String(), "")
	}
	if len(problems) > 0 {
		return
	}
	r.ok("valid; serve would listen on %s (gRPC) and %s (HTTP)", cfg.GRPCAddr, cfg.HTTPAddr)
	for _, note := range slices.Concat(cfg.Warnings(), cfg.Notes(), app.ExposedPasswords(cfg)) {
		r.add(levelWarning, note.String(), "")
	}
	if cfg.Auth.UserAgents == nil {
		r.add(levelWarning, app.AllAgentsOpenWarning, app.UserAgentsAdvice)
	}
	for _, path := range app.ExposedKeys(app.KeyFiles(cfg)) {
		r.add(levelWarning, app.ExposedText(path), "")
	}
}

// examineIdentity fetches the keys of each identity provider.
func examineIdentity(ctx context.Context, r *report, cfg *config.Config) {
	providers, _ := app.OpenProviders(cfg, nil) // examineConfig reports the problems
	for _, p := range providers {
		if !r.failed(p.Keys().Fetch(ctx)) {
			r.ok("fetched the keys of %s", p.Issuer())
		}
	}
	if keys, err := app.OpenJWKS(cfg, nil); err == nil && !r.failed(keys.Fetch(ctx)) {
		r.ok("fetched the keys of auth.jwks_url")
	}
}

func examinePostgres(ctx context.Context, r *report, cfg *config.Config) {
	s, err := postgres.Open(ctx, cfg.Postgres.URL, app.PostgresOptions(cfg))
	if schema, ok := errors.AsType[*store.SchemaError](err); ok && schema.Have < schema.Want {
		level, fix := levelProblem, "run `gateway migrate up`"
		if cfg.Postgres.Migrate {
			level, fix = levelWarning, "start a gateway, which migrates"
		}
		text := fmt.Sprintf("the schema has version %d, and this gateway needs %d", schema.Have, schema.Want)
		switch {
		case schema.NotFinal:
			text = fmt.Sprintf("the upgrade to schema version %d is not final, and this gateway needs that", schema.Want)
		case schema.Have > 0 && schema.Have < migrate.Baseline:
			fix = "stop all gateways, then " + fix
		}
		r.add(level, text, fix)
		return
	}
	if r.failed(err) {
		return
	}
	defer s.Close()
	f, err := s.Inspect(ctx)
	if r.failed(err) {
		return
	}
	r.ok("version %s, writable; schema %s is current; running gateways: %d", f.Version, f.Schema, f.Gateways)
	if f.Migrations.Final < f.Migrations.Known {
		r.ok("the previous release can still use this database; when you no longer need a rollback, run `gateway migrate finalize`")
	}
	if f.Pooled {
		r.ok("queries pass a pooler; locks and notifications keep their session")
	} else if f.Free < f.Needed {
		r.add(levelWarning, fmt.Sprintf("a gateway opens up to %d connections, and the server accepts %d more", f.Needed, f.Free),
			"raise max_connections, or lower pool_max_conns in postgres.url")
	}
	if !f.Durable {
		r.add(levelWarning, "a crash of the server can lose commits, such as revocations and task results", "turn on fsync and synchronous_commit")
	}
	examineTransactions(ctx, r, s)
}

func examineTransactions(ctx context.Context, r *report, s *postgres.Store) {
	old, err := s.OldestTransaction(ctx)
	if r.failed(err) || old == nil {
		return
	}
	age := fmt.Sprintf("%d later transactions", old.Later)
	if old.Age > 0 {
		age = fmt.Sprintf("%s and %s", old.Age, age)
	}
	r.add(levelWarning,
		fmt.Sprintf("a transaction of process %d (user %q, application %q) has been open for %s; the tables grow until it ends", old.PID, old.User, old.Application, age),
		fmt.Sprintf("wait if it is a backup; otherwise end it with: select pg_terminate_backend(%d)", old.PID))
}

// examineRabbitMQ reports whether the broker has none of the streams.
func examineRabbitMQ(ctx context.Context, r *report, cfg *config.Config) (empty bool) {
	o, err := app.RabbitOptions(cfg, slog.New(slog.DiscardHandler))
	if r.failed(err) {
		return false
	}
	f, err := rabbitmq.Inspect(ctx, o)
	if r.failed(err) {
		return false
	}
	r.ok("logged in; %d of %d streams exist", len(o.Streams)-f.Missing, len(o.Streams))
	if !r.failed(f.Unwritable) && f.Missing == 0 {
		examineStreams(ctx, r, o)
	}
	if limit := streams.PayloadLimit(f.EntryLimit); limit < int(cfg.MaxPayload) {
		r.add(levelWarning, fmt.Sprintf("stream.frame_max limits payloads to %d bytes, below max_payload", limit),
			"set stream.frame_max = 1048576 in rabbitmq.conf, or lower max_payload")
	}
	switch {
	case f.PolicyCommand == "":
	case o.RetentionByPolicy:
		r.ok("a policy sets the retention; it must equal: %s", f.PolicyCommand)
	default:
		r.add(levelProblem, "streams.retention is not in force: the streams exist with another retention or segment size",
			"set rabbitmq.retention_by_policy after you run: "+f.PolicyCommand)
	}
	return f.Missing == len(o.Streams)
}

func examineRedis(ctx context.Context, r *report, cfg *config.Config) {
	if cfg.Redis.URL == "" {
		r.ok("not configured; only one gateway can use the database")
		return
	}
	o, err := app.RedisOptions(cfg, nil)
	if r.failed(err) {
		return
	}
	f, err := redis.Inspect(ctx, o)
	if r.failed(err) {
		return
	}
	if f.Replica {
		r.add(levelProblem, "the server is a replica", "name the master in redis.url, or set redis.sentinel_urls")
		return
	}
	r.ok("version %s; the user has all rights that the gateway needs", f.Version)
	if f.Evicts {
		r.add(levelWarning, "the server may evict leases when its memory is full", "set maxmemory-policy to noeviction")
	}
	if len(o.SentinelURLs) == 0 {
		return
	}
	for _, err := range f.Sentinels {
		r.add(levelWarning, "a Sentinel cannot carry out a failover: "+err.Error(), "run at least three Sentinels that reach each other")
	}
	if f.Replicas == 0 {
		r.add(levelWarning, "the master has no replica to fail over to", "add two replicas")
	}
	if !f.NeedsReplica {
		r.add(levelWarning, "a master that is cut off keeps granting leases, so two sessions could hold one identity",
			"set min-replicas-to-write 1 and min-replicas-max-lag 3 on every Redis server, and keep two replicas")
	}
}

func examineTracing(ctx context.Context, r *report, cfg *config.Config, getenv func(string) string) {
	to, err := app.TraceDestination(cfg, getenv)
	if r.failed(err) || to.Endpoint == "" {
		return
	}
	u, err := url.Parse(to.Endpoint)
	if r.failed(err) {
		return
	}
	addr := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), u.Scheme))
	conn, err := (&net.Dialer{Timeout: 5 * time.Second}).DialContext(ctx, "tcp", addr)
	if err != nil {
		r.add(levelWarning, "the gateway will drop its spans: "+err.Error(), "check tracing.endpoint or OTEL_EXPORTER_OTLP_ENDPOINT")
		return
	}
	_ = conn.Close()
	r.ok("the collector at %s accepts connections", addr)
}
