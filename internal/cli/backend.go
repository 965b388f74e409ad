package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
)

// startTimeout is how long a starting gateway waits for its predecessor to stop.
const startTimeout = 30 * time.Second

// backend holds a gateway's log, store and presence.
type backend struct {
	driver   streams.Driver
	store    store.Store
	files    blob.Store       // nil: no files
	presence presence.Gateway // nil: no peers
	boot     router.Boot
	checks   map[string]ops.Check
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

// openEmbedded opens the data directory of dev.
func openEmbedded(ctx context.Context, cfg *config.Config, log *slog.Logger) (_ *backend, err error) {
	b := &backend{}
	defer func() {
		if err != nil {
			err = errors.Join(err, b.close())
		}
	}()
	file, err := sqlitefile.Open(filepath.Join(cfg.DataDir, devStateFile))
	if errors.Is(err, sqlitefile.ErrInUse) {
		return nil, fmt.Errorf("another gateway is using %s: stop it, or choose another directory with --data-dir", cfg.DataDir)
	}
	if incomplete, ok := errors.AsType[*sqlitefile.IncompleteError](err); ok {
		return nil, incomplete
	}
	if err != nil {
		return nil, err
	}
	b.closers = append(b.closers, file.Close)
	if b.files, err = blob.OpenDirectory(filepath.Join(cfg.DataDir, devFilesDir)); err != nil {
		return nil, err
	}
	if err := sqlite.Migrate(ctx, file); err != nil {
		return nil, err
	}
	positions, err := sqlite.Open(ctx, file, sqlite.Options{Log: log})
	if err != nil {
		return nil, err
	}
	b.store = positions
	b.closers = append(b.closers, positions.Close)
	if err := settlePlacement(ctx, cfg, log, positions); err != nil {
		return nil, err
	}
	err = settleRetention(ctx, cfg, log, positions)
	if err != nil {
		return nil, err
	}
	driver, err := embedded.Open(file, embedded.Options{
		Partitions: gateway.Placement(cfg).Count(), Extra: 1, MaxAge: cfg.Streams.Retention.MaxAge, MaxBytes: int64(cfg.Streams.Retention.MaxBytes),
	})
	if err != nil {
		return nil, err
	}
	b.driver = driver
	b.closers = append(b.closers, driver.Close)
	b.checks = map[string]ops.Check{"disk": func(context.Context) error { return file.Err() }}
	return b, nil
}

// openServices connects to PostgreSQL and RabbitMQ. It waits for them without a limit.
func openServices(ctx context.Context, cfg *config.Config, log *slog.Logger, w *waits) (_ *backend, err error) {
	b := &backend{boot: router.NewBoot()}
	defer func() {
		if err != nil {
			err = errors.Join(err, b.close())
		}
	}()
	if err := b.openFiles(cfg.Files.URL); err != nil {
		return nil, err
	}
	if err := settlePasswords(ctx, cfg, log, w); err != nil {
		return nil, err
	}
	var positions *postgres.Store
	err = w.until(ctx, onPostgres, func() (err error) {
		if positions == nil {
			if positions, err = openDatabase(ctx, cfg, b.boot.String(), log); err != nil {
				return err
			}
			b.store = positions
			b.closers = append(b.closers, positions.Close)
		}
		if err := settlePlacement(ctx, cfg, log, positions); err != nil {
			return err
		}
		limited, cancel := context.WithTimeout(ctx, startTimeout)
		defer cancel()
		right, err := lockDatabase(limited, log, positions, cfg.Redis.URL != "")
		if err != nil {
			return err
		}
		b.lost = right.Lost()
		b.closers = append(b.closers, right.Close)
		return nil
	}, postgres.IsTransient)
	if err != nil {
		return nil, err
	}
	// Only a gateway that may use the database changes the retention of the others.
	err = w.until(ctx, onPostgres, func() error { return settleRetention(ctx, cfg, log, positions) }, postgres.IsTransient)
	if err != nil {
		return nil, err
	}
	if cfg.Redis.URL != "" {
		o, err := redisOptions(cfg, log)
		if err != nil {
			return nil, err
		}
		o.ID = b.boot.String()
		b.presence, err = redis.New(o)
		if err != nil {
			return nil, fmt.Errorf("redis.url: %w", err)
		}
	}

	o, err := rabbitOptions(cfg, log)
	if err != nil {
		return nil, err
	}
	o.OnRetry = func(err error) { w.report(onLog, err) }
	driver, err := rabbitmq.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	w.have(onLog)
	b.driver = driver
	b.closers = append(b.closers, driver.Close)
	b.checks = map[string]ops.Check{onPostgres.check: positions.Ping}
	if b.presence != nil {
		b.checks[onRedis.check] = func(context.Context) error { return b.presence.Status() }
	}
	return b, nil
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
