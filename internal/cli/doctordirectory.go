package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// examineDirectory checks the data directory, and the store if that is in it. A gateway may be running there.
// It sets x.roomForLog.
func examineDirectory(ctx context.Context, r *report, cfg *config.Config, x *examined) {
	dir, err := app.ReadDirectory(ctx, cfg.DataDir)
	if r.failed(err) {
		return
	}
	defer dir.Close() //nolint:errcheck // it has only read
	if cfg.EmbeddedStore() && r.failed(app.CheckBinding(cfg, dir.Record, binding.Record{})) {
		return
	}
	if dir.File == nil {
		r.add(levelWarning, dir.Database()+" does not exist", "correct data_dir, unless this is a new deployment")
		return
	}
	examinePages(ctx, r, dir)
	err = sqlitefile.CheckSpace(dir.Path)
	if !r.failed(err) {
		r.ok("%s is writable; only one gateway can use it", dir.Path)
	}
	room, err := dir.RoomForLog(ctx)
	if !r.failed(err) {
		x.roomForLog = &room
	}
	if err := dir.File.CheckWAL(); err != nil {
		r.add(levelWarning, err.Error(), "")
	}
	for _, path := range app.DatabaseCopies(dir.Path) {
		r.add(levelWarning, path+" is a copy from before a migration, which no erasure reaches", "delete it when you no longer need a rollback")
	}
	if !cfg.EmbeddedStore() {
		return
	}
	s, err := sqlite.Open(ctx, dir.File, sqlite.Options{})
	if schema, ok := errors.AsType[*store.SchemaError](err); ok && schema.Have < schema.Want {
		r.ok("the next start copies the database, and migrates it from version %d to %d", schema.Have, schema.Want)
		return
	}
	if !r.failed(err) {
		examineStore(ctx, r, cfg, s, dir.Record.Placement, *x)
	}
}

// examinePages checks the structure of the database file. SQLite has no checksums of values.
func examinePages(ctx context.Context, r *report, dir *app.DataDirectory) {
	ctx, cancel := context.WithTimeout(ctx, scanTimeout)
	defer cancel()
	var verdict string
	err := dir.File.Read().QueryRowContext(ctx, "pragma quick_check(1)").Scan(&verdict)
	if err != nil {
		verdict = err.Error()
	}
	switch {
	case verdict == "ok":
		r.ok("%s passes SQLite's quick_check", dir.Database())
	case ctx.Err() != nil:
		r.add(levelWarning, fmt.Sprintf("SQLite's quick_check of %s did not finish in %s", dir.Database(), scanTimeout), "run `pragma quick_check` on it with `sqlite3 -readonly`")
	default:
		r.add(levelProblem, dir.Database()+" fails SQLite's quick_check: "+verdict, "check the disk, and restore a backup; see docs/operate/backup.md")
	}
}

// examineBinding reports a PostgreSQL database that does not belong to the configured log. It returns the
// configuration with the stored number of partitions, which the check of RabbitMQ needs.
func examineBinding(ctx context.Context, r *report, cfg *config.Config) *config.Config {
	ctx, cancel := context.WithTimeout(ctx, app.RecordTimeout)
	defer cancel()
	db, err := app.ReadRecord(ctx, cfg)
	if err != nil {
		return cfg // examinePostgres reports it
	}
	record := app.ServedRecord(ctx, cfg.DataDir)
	if cfg.EmbeddedLog() {
		dir, err := app.ReadDirectory(ctx, cfg.DataDir)
		if err != nil {
			return cfg // examineDirectory reports it
		}
		_ = dir.Close()
		record = dir.Record
	}
	r.failed(app.CheckBinding(cfg, record, db))
	adopted := *cfg
	_ = app.AdoptPlacement(&adopted, db.Placement) // examineStore reports a mismatch
	return &adopted
}
