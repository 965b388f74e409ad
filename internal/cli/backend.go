package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// startTimeout is how long a starting gateway waits for its predecessor to stop.
const startTimeout = 30 * time.Second

// walInterval is how often a gateway checks the size of its SQLite write-ahead log.
const walInterval = 10 * time.Second

// backend holds a gateway's log, store and presence.
type backend struct {
	driver   streams.Driver
	store    store.Store
	files    blob.Store       // nil: no files
	presence presence.Gateway // nil: no peers
	boot     router.Boot
	checks   map[string]ops.Check
	jobs     []maintenance.Job
	lost     <-chan error   // receives why the gateway lost its lock on the database; may be nil
	closers  []func() error // in the order of opening
}

// close closes the backends in reverse order.
func (b *backend) close() error {
	var errs []error
	for i := len(b.closers) - 1; i >= 0; i-- {
		errs = append(errs, b.closers[i]())
	}
	return errors.Join(errs...)
}

// openBackend opens the store, the log and the files that cfg names. It waits for servers without a limit.
func openBackend(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) (*backend, error) {
	b := &backend{boot: router.NewBoot(), checks: map[string]ops.Check{}}
	open := b.openServices
	if cfg.EmbeddedLog() {
		open = b.openEmbedded
	}
	err := open(ctx, cfg, log, w)
	if err != nil {
		return nil, errors.Join(err, b.close())
	}
	return b, nil
}

// openEmbedded opens the log in the data directory, with the store that belongs to it.
func (b *backend) openEmbedded(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) error {
	dir, err := lockDirectory(ctx, cfg.DataDir)
	if err != nil {
		return err
	}
	b.closers = append(b.closers, dir.close)
	if cfg.EmbeddedStore() {
		err = b.openOwnStore(ctx, cfg, log, dir)
	} else {
		err = b.openPostgres(ctx, cfg, log, w, dir)
	}
	if err != nil {
		return err
	}
	driver, err := embedded.Open(dir.file, embedded.Options{
		Partitions: gateway.Placement(cfg).Count(), Extra: 1, MaxAge: cfg.Streams.Retention.MaxAge, MaxBytes: int64(cfg.Streams.Retention.MaxBytes),
	})
	if err != nil {
		return err
	}
	b.driver = driver
	b.closers = append(b.closers, driver.Close)
	b.checks["disk"] = func(context.Context) error { return dir.file.Health() }
	b.jobs = append(b.jobs, maintenance.Job{Name: "trim the write-ahead log", Every: walInterval, Run: dir.file.TrimWAL})
	return b.openFiles(filesURL(cfg))
}

// openOwnStore opens the store in a directory for serving. It migrates only a directory that fits cfg.
func (b *backend) openOwnStore(ctx context.Context, cfg *config.Config, log *slog.Logger, dir *dataDirectory) error {
	err := cmp.Or(checkBinding(cfg, dir.record, binding.Record{}), adoptPlacement(cfg, log, dir.record.Placement))
	if err != nil {
		return err
	}
	err = b.openSQLite(ctx, cfg, log, dir)
	if err != nil {
		return err
	}
	return b.settle(ctx, cfg, log)
}

// openSQLite migrates and opens the store in a directory.
func (b *backend) openSQLite(ctx context.Context, cfg *config.Config, log *slog.Logger, dir *dataDirectory) error {
	err := dir.migrate(ctx, log)
	if err != nil {
		return err
	}
	b.store, err = sqlite.Open(ctx, dir.file, sqlite.Options{Log: log})
	if err != nil {
		return err
	}
	b.closers = append(b.closers, b.store.Close)
	if cfg.Mode == config.Dev {
		return nil
	}
	return dir.nameLog(ctx)
}

// settle stores the settings that the store remembers.
func (b *backend) settle(ctx context.Context, cfg *config.Config, log *slog.Logger) error {
	err := checkUserAgents(ctx, cfg, b.store)
	if err != nil {
		return err
	}
	err = settlePlacement(ctx, cfg, log, b.store)
	if err != nil {
		return err
	}
	return settleRetention(ctx, cfg, log, b.store)
}

// openPostgres opens and locks the store in PostgreSQL. It writes nothing to a database that belongs to another log.
func (b *backend) openPostgres(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits, dir *dataDirectory) error {
	err := settlePasswords(ctx, cfg, log, w)
	if err != nil {
		return err
	}
	var s *postgres.Store
	check := func() error { return checkDatabase(ctx, cfg, log, dir.record) }
	open := func() (err error) {
		s, err = openDatabase(ctx, cfg, b.boot.String(), log)
		if err == nil {
			b.store, b.checks[onPostgres.check] = s, s.Ping
			b.closers = append(b.closers, s.Close)
		}
		return err
	}
	lock := func() error { return b.lock(ctx, log, s, cfg.Redis.URL != "") }
	// The second check finds a move that has run meanwhile. Only a gateway that has the lock changes the settings of the others.
	steps := []func() error{check, open, lock, check}
	if cfg.EmbeddedLog() && !dir.record.Used() {
		steps = append(steps, func() error { return pair(ctx, cfg, log, dir) })
	}
	steps = append(steps, func() error { return b.settle(ctx, cfg, log) })
	return w.until(ctx, onPostgres, func() error {
		for ; len(steps) > 0; steps = steps[1:] { // a retry begins at the step that failed
			err := steps[0]()
			if err != nil {
				return err
			}
		}
		return nil
	}, postgres.IsTransient)
}

// lock holds the lock of [lockDatabase] until the backend closes.
func (b *backend) lock(ctx context.Context, log *slog.Logger, s *postgres.Store, shared bool) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	right, err := lockDatabase(ctx, log, s, shared)
	if err != nil {
		return err
	}
	b.lost = right.Lost()
	b.closers = append(b.closers, right.Close)
	return nil
}

// openServices connects to PostgreSQL, RabbitMQ and Redis.
func (b *backend) openServices(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) error {
	err := b.openFiles(filesURL(cfg))
	if err != nil {
		return err
	}
	// The record only prevents an empty start beside data that has yet to move.
	err = b.openPostgres(ctx, cfg, log, w, &dataDirectory{record: servedRecord(ctx, cfg.DataDir)})
	if err != nil {
		return err
	}
	if cfg.Redis.URL != "" {
		o, err := redisOptions(cfg, log)
		if err != nil {
			return err
		}
		o.ID = b.boot.String()
		b.presence, err = redis.New(o)
		if err != nil {
			return fmt.Errorf("redis.url: %w", err)
		}
		b.checks[onRedis.check] = func(context.Context) error { return b.presence.Status() }
	}

	o, err := rabbitOptions(cfg, log)
	if err != nil {
		return err
	}
	o.OnRetry = func(err error) { w.report(onLog, err) }
	driver, err := rabbitmq.Open(ctx, o)
	if err != nil {
		return err
	}
	w.have(onLog)
	b.driver = driver
	b.closers = append(b.closers, driver.Close)
	return nil
}

// openDatabase opens the database, and migrates it if that is configured. process is the
// gateway's id in Redis.
func openDatabase(ctx context.Context, cfg *config.Config, process string, log *slog.Logger) (*postgres.Store, error) {
	if cfg.Postgres.Migrate {
		if err := postgres.Migrate(ctx, sessionURL(cfg), log); err != nil {
			return nil, err
		}
	}
	o := postgresOptions(cfg)
	o.Process, o.Log = process, log
	return postgres.Open(ctx, cfg.Postgres.URL, o)
}
