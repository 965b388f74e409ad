package cli

import (
	"context"
	"errors"
	"log/slog"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// examineDirectory checks the data directory, and the store if that is in it. A gateway may be running there.
func examineDirectory(ctx context.Context, r *report, cfg *config.Config, x examined) {
	dir, err := readDirectory(ctx, cfg.DataDir)
	if r.failed(err) {
		return
	}
	defer dir.close() //nolint:errcheck // it has only read
	if cfg.EmbeddedStore() && r.failed(checkBinding(cfg, dir.record, binding.Record{})) {
		return
	}
	if dir.file == nil {
		r.add(levelWarning, dir.database()+" does not exist", "correct data_dir, unless this is a new deployment")
		return
	}
	err = sqlitefile.CheckSpace(dir.path)
	if !r.failed(err) {
		r.ok("%s is writable; only one gateway can use it", dir.path)
	}
	if err := dir.file.CheckWAL(); err != nil {
		r.add(levelWarning, err.Error(), "")
	}
	for _, path := range databaseCopies(dir.path) {
		r.add(levelWarning, path+" is a copy from before a migration, which no erasure reaches", "delete it when you no longer need a rollback")
	}
	if !cfg.EmbeddedStore() {
		return
	}
	s, err := sqlite.Open(ctx, dir.file, sqlite.Options{})
	if schema, ok := errors.AsType[*store.SchemaError](err); ok && schema.Have < schema.Want {
		r.ok("the next start copies the database, and migrates it from version %d to %d", schema.Have, schema.Want)
		return
	}
	if !r.failed(err) {
		examineStore(ctx, r, cfg, s, dir.record.Placement, x)
	}
}

// examineBinding reports a PostgreSQL database that does not belong to the configured log. It returns the
// configuration with the stored number of partitions, which the check of RabbitMQ needs.
func examineBinding(ctx context.Context, r *report, cfg *config.Config) *config.Config {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout)
	defer cancel()
	db, err := readRecord(ctx, examinePassword(ctx, &report{}, cfg, postgresLogin))
	if err != nil {
		return cfg // examinePostgres reports it
	}
	record := servedRecord(ctx, cfg.DataDir)
	if cfg.EmbeddedLog() {
		dir, err := readDirectory(ctx, cfg.DataDir)
		if err != nil {
			return cfg // examineDirectory reports it
		}
		_ = dir.close()
		record = dir.record
	}
	r.failed(checkBinding(cfg, record, db))
	adopted := *cfg
	_ = adoptPlacement(&adopted, slog.New(slog.DiscardHandler), db.Placement) // examineStore reports a mismatch
	return &adopted
}
