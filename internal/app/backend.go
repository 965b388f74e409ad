package app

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

// Backend holds a gateway's log, store and presence.
type Backend struct {
	driver   streams.Driver
	Store    store.Store
	Files    blob.Store       // nil: no files
	presence presence.Gateway // nil: no peers
	boot     router.Boot
	replaced store.LogReplacement
	// smallDisk reports that the disk could not hold a full embedded log when the gateway started.
	smallDisk bool
	checks    map[string]ops.Check
	jobs      []maintenance.Job
	lost      <-chan error   // receives why the gateway lost its lock on the database; may be nil
	Closers   []func() error // in the order of opening
}

// Close closes the backends in reverse order.
func (b *Backend) Close() error {
	var errs []error
	for i := len(b.Closers) - 1; i >= 0; i-- {
		errs = append(errs, b.Closers[i]())
	}
	return errors.Join(errs...)
}

// openBackend opens the store, the log and the files that cfg names. It waits for servers without a limit.
func openBackend(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) (*Backend, error) {
	b := &Backend{boot: router.NewBoot(), checks: map[string]ops.Check{}}
	open := b.openServices
	if cfg.EmbeddedLog() {
		open = b.openEmbedded
	}
	err := open(ctx, cfg, log, w)
	if err != nil {
		return nil, errors.Join(err, b.Close())
	}
	b.Files = awaitVolume(ctx, b.Files, b.Store, log)
	return b, nil
}

// openEmbedded opens the log in the data directory, with the store that belongs to it.
func (b *Backend) openEmbedded(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) error {
	dir, err := LockDirectory(ctx, cfg.DataDir)
	if err != nil {
		return err
	}
	b.Closers = append(b.Closers, dir.Close)
	if cfg.EmbeddedStore() {
		err = b.openOwnStore(ctx, cfg, log, dir)
	} else {
		err = b.openPostgres(ctx, cfg, log, w, dir)
	}
	if err != nil {
		return err
	}
	driver, err := embedded.Open(dir.File, embedded.Options{
		Partitions: gateway.Placement(cfg).Count(), Extra: 1, MaxAge: cfg.Streams.Retention.MaxAge, MaxBytes: int64(cfg.Streams.Retention.MaxBytes),
		Guarded: true,
	})
	if err != nil {
		return err
	}
	b.driver = driver
	b.Closers = append(b.Closers, driver.Close)
	room, err := dir.RoomForLog(ctx)
	if err != nil {
		log.Warn("cannot measure the free disk space, so finished messages count against the storage quota", "error", err)
	}
	b.smallDisk = room < LogSize(cfg)
	b.checks["disk"] = func(context.Context) error { return dir.File.Health() }
	b.jobs = append(b.jobs, maintenance.Job{Name: "trim the write-ahead log", Every: walInterval, Run: dir.File.TrimWAL})
	return b.OpenFiles(FilesURL(cfg))
}

// openOwnStore opens the store in a directory for serving. It migrates only a directory that fits cfg.
func (b *Backend) openOwnStore(ctx context.Context, cfg *config.Config, log *slog.Logger, dir *DataDirectory) error {
	err := cmp.Or(CheckBinding(cfg, dir.Record, binding.Record{}), AdoptPlacement(cfg, dir.Record.Placement))
	if err != nil {
		return err
	}
	err = b.OpenSQLite(ctx, cfg, log, dir)
	if err != nil {
		return err
	}
	return b.settle(ctx, cfg, log)
}

// OpenSQLite migrates and opens the store in a directory.
func (b *Backend) OpenSQLite(ctx context.Context, cfg *config.Config, log *slog.Logger, dir *DataDirectory) error {
	err := dir.Migrate(ctx, log)
	if err != nil {
		return err
	}
	b.Store, err = sqlite.Open(ctx, dir.File, sqlite.Options{Log: log})
	if err != nil {
		return err
	}
	b.Closers = append(b.Closers, b.Store.Close)
	if cfg.Mode == config.Dev {
		return nil
	}
	return dir.NameLog(ctx)
}

// settle stores the settings that the store remembers.
func (b *Backend) settle(ctx context.Context, cfg *config.Config, log *slog.Logger) error {
	err := settlePlacement(ctx, cfg, b.Store)
	if err != nil {
		return err
	}
	return settleRetention(ctx, cfg, log, b.Store)
}

// openPostgres opens and locks the store in PostgreSQL. It writes nothing to a database that belongs to another log.
func (b *Backend) openPostgres(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits, dir *DataDirectory) error {
	var s *postgres.Store
	check := func() error { return checkDatabase(ctx, cfg, dir.Record) }
	open := func() (err error) {
		s, err = openDatabase(ctx, cfg, b.boot.String(), log)
		if err == nil {
			b.Store, b.checks[onPostgres.check] = s, s.Ping
			b.Closers = append(b.Closers, s.Close)
		}
		return err
	}
	lock := func() error { return b.Lock(ctx, log, s, cfg.Redis.URL != "") }
	readReplacement := func() (err error) {
		b.replaced, err = ReadReplacement(ctx, cfg)
		return err
	}
	// The second check finds a move that has run meanwhile. Only a gateway that has the lock changes the settings of the others.
	steps := []func() error{check, open, lock, check, readReplacement}
	if cfg.EmbeddedLog() && !dir.Record.Used() {
		steps = append(steps, func() error { return Pair(ctx, cfg, log, dir) })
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

// Lock holds the lock of [lockDatabase] until the backend closes.
func (b *Backend) Lock(ctx context.Context, log *slog.Logger, s *postgres.Store, shared bool) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	right, err := lockDatabase(ctx, log, s, shared)
	if err != nil {
		return err
	}
	b.lost = right.Lost()
	b.Closers = append(b.Closers, right.Close)
	return nil
}

// openServices connects to PostgreSQL, RabbitMQ and Redis.
func (b *Backend) openServices(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) error {
	err := b.OpenFiles(FilesURL(cfg))
	if err != nil {
		return err
	}
	// The record only prevents an empty start beside data that has yet to move.
	err = b.openPostgres(ctx, cfg, log, w, &DataDirectory{Record: ServedRecord(ctx, cfg.DataDir)})
	if err != nil {
		return err
	}
	if cfg.Redis.URL != "" {
		o, err := RedisOptions(cfg, log)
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

	o, err := RabbitOptions(cfg, log)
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
	b.Closers = append(b.Closers, driver.Close)
	return nil
}

// openDatabase opens the database, and migrates it if that is configured. process is the
// gateway's id in Redis.
func openDatabase(ctx context.Context, cfg *config.Config, process string, log *slog.Logger) (*postgres.Store, error) {
	if cfg.Postgres.Migrate {
		if err := postgres.Migrate(ctx, SessionURL(cfg), log); err != nil {
			return nil, err
		}
	}
	o := PostgresOptions(cfg)
	o.Process, o.Log = process, log
	return postgres.Open(ctx, cfg.Postgres.URL, o)
}
