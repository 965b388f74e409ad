package cli

import (
	"context"
	"database/sql"
	"log/slog"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
)

// login tests a password against one server.
type login struct {
	to  dependency
	try func(context.Context, *config.Config) error
	// transient reports whether an error of try is worth a retry.
	transient func(error) bool
	// adopt copies the URLs with their passwords.
	adopt func(to, from *config.Config)
}

var postgresLogin = login{
	to: onPostgres, transient: postgres.IsTransient,
	try: func(ctx context.Context, cfg *config.Config) error {
		return postgres.WithDB(ctx, sessionURL(cfg), func(context.Context, *sql.DB) error { return nil })
	},
	adopt: func(to, from *config.Config) {
		to.Postgres.URL, to.Postgres.DirectURL = from.Postgres.URL, from.Postgres.DirectURL
	},
}

var rabbitLogin = login{
	to: onLog, transient: rabbitmq.Retryable,
	try: func(ctx context.Context, cfg *config.Config) error {
		o, err := rabbitOptions(cfg, slog.New(slog.DiscardHandler))
		if err == nil {
			_, err = rabbitmq.Inspect(ctx, o)
		}
		return err
	},
	adopt: func(to, from *config.Config) { to.RabbitMQ.StreamURLs = from.RabbitMQ.StreamURLs },
}

var redisLogin = login{
	to: onRedis, transient: redis.Retryable,
	try: func(ctx context.Context, cfg *config.Config) error {
		o, err := redisOptions(cfg, nil)
		if err == nil {
			_, err = redis.Inspect(ctx, o)
		}
		return err
	},
	adopt: func(to, from *config.Config) { to.Redis.URL = from.Redis.URL },
}

const exactPassword = "the server accepts only the password file's exact content, with its byte order mark or surrounding spaces, which stays in use; " +
	"change the password to one without them"

// settle chooses between the clean and the exact content of a password file, if
// they differ. Earlier releases sent the exact one, and a server that was set up
// from the same file expects it. settle reports whether it chose that. It fails
// only while the server is unavailable: the caller's own login reports a rejection.
func (l *login) settle(ctx context.Context, cfg *config.Config) (exact bool, err error) {
	if cfg.Former(l.to.key) == nil {
		return false, nil
	}
	old := cfg.Former(l.to.key, "postgres.direct_url")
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
	for _, l := range []login{postgresLogin, rabbitLogin, redisLogin} {
		if cfg.Former(l.to.key) == nil {
			continue
		}
		err := w.until(ctx, l.to, func() error {
			exact, err := l.settle(ctx, cfg)
			if exact {
				log.Warn("configuration: "+exactPassword, "key", l.to.key)
			}
			return err
		}, l.transient)
		if err != nil {
			return err
		}
	}
	return nil
}
