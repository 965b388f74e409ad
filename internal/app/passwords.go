package app

import (
	"context"
	"database/sql"
	"log/slog"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

// Login tests a password against one server.
type Login struct {
	to  dependency
	try func(context.Context, *config.Config) error
	// transient reports whether an error of try is worth a retry.
	transient func(error) bool
	// adopt copies the URLs with their passwords.
	adopt func(to, from *config.Config)
}

// PostgresLogin tests the password for PostgreSQL.
var PostgresLogin = Login{
	to: OnPostgres, transient: postgres.IsTransient,
	try: func(ctx context.Context, cfg *config.Config) error {
		return postgres.WithDB(ctx, SessionURL(cfg), func(context.Context, *sql.DB) error { return nil })
	},
	adopt: func(to, from *config.Config) {
		to.Postgres.URL, to.Postgres.DirectURL = from.Postgres.URL, from.Postgres.DirectURL
	},
}

// RabbitLogin tests the password for RabbitMQ.
var RabbitLogin = Login{
	to: onLog, transient: rabbitmq.Retryable,
	try: func(ctx context.Context, cfg *config.Config) error {
		o, err := RabbitOptions(cfg, slog.New(slog.DiscardHandler))
		if err == nil {
			_, err = rabbitmq.Inspect(ctx, o)
		}
		return err
	},
	adopt: func(to, from *config.Config) { to.RabbitMQ.StreamURLs = from.RabbitMQ.StreamURLs },
}

// RedisLogin tests the password for Redis.
var RedisLogin = Login{
	to: onRedis, transient: redis.Retryable,
	try: func(ctx context.Context, cfg *config.Config) error {
		o, err := RedisOptions(cfg, nil)
		if err == nil {
			_, err = redis.Inspect(ctx, o)
		}
		return err
	},
	adopt: func(to, from *config.Config) { to.Redis.URL = from.Redis.URL },
}

// ExactPasswordWarning explains why the gateway does not trim a password file; see [Login.Settle].
const ExactPasswordWarning = "the server accepts only the password file's exact content, with its byte order mark or surrounding spaces, which stays in use; " +
	"change the password to one without them"

// Settle chooses between the clean and the exact content of a password file, if
// they differ. Earlier releases sent the exact one, and a server that was set up
// from the same file expects it. settle reports whether it chose that. It fails
// only while the server is unavailable: the caller's own login reports a rejection.
func (l *Login) Settle(ctx context.Context, cfg *config.Config) (exact bool, err error) {
	if cfg.Former(l.to.Key) == nil {
		return false, nil
	}
	old := cfg.Former(l.to.Key, "postgres.direct_url")
	if err = l.try(ctx, cfg); err != nil && !l.transient(err) {
		if err = l.try(ctx, old); err == nil {
			l.adopt(cfg, old)
			return true, nil
		}
	}
	if err != nil && l.transient(err) {
		return false, err
	}
	return false, nil
}

// settlePasswords settles the password of each server, and waits for those whose files have two readings.
func settlePasswords(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) error {
	for _, l := range []Login{PostgresLogin, RabbitLogin, RedisLogin} {
		if cfg.Former(l.to.Key) == nil {
			continue
		}
		err := w.until(ctx, l.to, func() error {
			exact, err := l.Settle(ctx, cfg)
			if exact {
				log.Warn("configuration: "+ExactPasswordWarning, "key", l.to.Key)
			}
			return err
		}, l.transient)
		if err != nil {
			return err
		}
	}
	return nil
}
