package app

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

// RecordTimeout bounds a gateway's read of the record in PostgreSQL.
const RecordTimeout = 15 * time.Second

var (
	errUnfinishedMove = errors.New("a move to PostgreSQL was interrupted: leave the database as it is, and repeat `gateway move` with the same data_dir and postgres.url")
	errOnRabbitMQ     = errors.New("the database at postgres.url belongs to a deployment on RabbitMQ: set its rabbitmq.stream_url, or correct postgres.url")
)

func errNoDatabase(dir string) error {
	return fmt.Errorf("%s has no %s: correct data_dir, or mount its disk; for a new deployment, run `gateway init`, or start once with --migrate", dir, DevStateFile)
}

// CheckBinding returns why a gateway must not serve on a directory and a PostgreSQL database with these
// records. The record of one that is missing or not configured is zero.
func CheckBinding(cfg *config.Config, dir, db binding.Record) error {
	switch {
	case !cfg.EmbeddedLog() && db.Used() && db.Log == "":
		return nil
	case dir.Moving || db.Moving:
		return errUnfinishedMove
	case cfg.EmbeddedStore() && dir.Store != "":
		return fmt.Errorf("the calls and conversations of %s are in PostgreSQL: use `gateway serve`, and set postgres.url", cfg.DataDir)
	case !cfg.EmbeddedStore() && dir.HoldsStore() && !db.Used():
		return fmt.Errorf("the calls and conversations are still in %s, and the database at postgres.url is empty: stop the gateway, and run `gateway move` with this configuration", cfg.DataDir)
	case !cfg.EmbeddedLog() && db.Log != "":
		return errors.New("the messages of this database are in a data directory, not in RabbitMQ: stop the gateway, and run `gateway move` with this configuration and its data_dir")
	case db.Used() || dir.Store != "":
		return CheckPair(cfg.DataDir, dir, db)
	case cfg.Mode == config.Serve && cfg.EmbeddedLog() && dir.Schema == 0 && !cfg.Postgres.Migrate:
		return errNoDatabase(cfg.DataDir)
	}
	return nil
}

// CheckPair returns why the directory at path does not have the log of a PostgreSQL database.
func CheckPair(path string, dir, db binding.Record) error {
	switch {
	case dir.Pairs(db):
		return nil
	case !db.Used():
		return fmt.Errorf("%s belongs to a PostgreSQL database, but the one at postgres.url is empty: correct postgres.url, or restore its dump", path)
	case db.Log == "":
		return errOnRabbitMQ
	case !dir.Used() && dir.Log == db.Log && db.Placement == "":
		return nil // the first start was interrupted in pair
	case !dir.Used():
		return fmt.Errorf("data_dir (%s) lacks the messages of the database at postgres.url: correct it, or restore its backup; "+
			"if the directory is lost, `gateway move --discard-messages` keeps all calls and begins an empty log", cmp.Or(path, "not set"))
	case dir.HoldsStore() && dir.Log == db.Log:
		return fmt.Errorf("%s is a copy from before the move to the database at postgres.url, which may have newer data: use the directory that was moved, or a later backup", path)
	}
	return fmt.Errorf("%s and the database at postgres.url belong to different deployments: correct data_dir or postgres.url", path)
}

// Pair makes an unused directory the log of a database whose lock the caller holds.
func Pair(ctx context.Context, cfg *config.Config, log *slog.Logger, dir *DataDirectory) error {
	err := dir.Migrate(ctx, log)
	if err != nil {
		return err
	}
	err = dir.NameLog(ctx)
	if err != nil {
		return err
	}
	record := binding.Record{Log: dir.Record.Log, Store: rand.Text()}
	err = WriteRecord(ctx, cfg, record)
	if err != nil {
		return err
	}
	dir.Record.Store = record.Store
	return dir.SaveRecord(ctx)
}

// checkDatabase checks that PostgreSQL fits a directory's record and the configured placement. It stores nothing.
func checkDatabase(ctx context.Context, cfg *config.Config, dir binding.Record) error {
	ctx, cancel := context.WithTimeout(ctx, RecordTimeout)
	defer cancel()
	db, err := ReadRecord(ctx, cfg)
	if err != nil {
		return err
	}
	err = CheckBinding(cfg, dir, db)
	if err != nil {
		return err
	}
	return AdoptPlacement(cfg, db.Placement)
}

// ReadRecord returns the record in PostgreSQL. It waits while a move is copying.
func ReadRecord(ctx context.Context, cfg *config.Config) (record binding.Record, err error) {
	err = WithPostgres(ctx, cfg, "open", func(ctx context.Context, db *sql.DB) (err error) {
		record, err = binding.Read(ctx, migrate.Postgres, db)
		return err
	})
	return record, err
}

// ReadReplacement returns the latest replacement of the log by `gateway move`. A store in SQLite has none.
func ReadReplacement(ctx context.Context, cfg *config.Config) (replacement store.LogReplacement, err error) {
	if cfg.EmbeddedStore() {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, RecordTimeout)
	defer cancel()
	err = WithPostgres(ctx, cfg, "read the replacement of the log", func(ctx context.Context, db *sql.DB) (err error) {
		replacement, err = binding.ReadReplacement(ctx, db)
		return err
	})
	return replacement, err
}

// WriteRecord stores in PostgreSQL which log and data directory the database belongs to.
func WriteRecord(ctx context.Context, cfg *config.Config, record binding.Record) error {
	return WithPostgres(ctx, cfg, "record the log", func(ctx context.Context, db *sql.DB) error { return binding.Write(ctx, db, record) })
}

// WithPostgres runs fn on a temporary connection to PostgreSQL. Its errors name the operation.
func WithPostgres(ctx context.Context, cfg *config.Config, operation string, fn func(context.Context, *sql.DB) error) error {
	err := postgres.WithDB(ctx, SessionURL(cfg), fn)
	if failed, ok := errors.AsType[*postgres.Error](err); ok {
		failed.What = operation
	}
	return err
}
