// Package migrate applies and reverts the schema migrations of package migrations, and reports
// a database's schema version.
//
// It migrates only when it is called. An engine does not open a database of another version.
package migrate

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/migrations"
	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"
)

// Engine is a kind of database.
type Engine string

const (
	// Postgres is PostgreSQL.
	Postgres Engine = "postgres"
	// SQLite is the file of an embedded gateway.
	SQLite Engine = "sqlite"
)

// VersionTable is the table that records the applied migrations.
const VersionTable = "gateway_schema_version"

// Migration is one step of the schema.
type Migration struct {
	Version int64
	// Name is the name of the migration's file.
	Name string
	// AppliedAt is zero if it is not applied.
	AppliedAt time.Time
}

// Up applies all pending migrations. On PostgreSQL, concurrent calls run one after another.
func Up(ctx context.Context, engine Engine, db *sql.DB) error {
	p, err := provider(engine, db)
	if err != nil {
		return err
	}
	_, err = p.Up(ctx)
	return upError(err)
}

// upError names the migration that failed. It returns nil for nil.
func upError(err error) error {
	if failed, ok := errors.AsType[*goose.PartialError](err); ok {
		return fmt.Errorf("migration %d was not applied: %w", failed.Failed.Source.Version, failed.Err)
	}
	if err != nil {
		return fmt.Errorf("migrate: up: %w", err)
	}
	return nil
}

// Down reverts the newest applied migration, and drops the data that the older schema cannot
// hold. It does nothing if none is applied.
func Down(ctx context.Context, engine Engine, db *sql.DB) error {
	p, err := provider(engine, db)
	if err != nil {
		return err
	}
	version, err := p.GetDBVersion(ctx)
	if err != nil {
		return fmt.Errorf("migrate: down: %w", err)
	}
	if version == 0 {
		return nil
	}
	if _, err := p.Down(ctx); err != nil {
		return fmt.Errorf("migrate: down: %w", err)
	}
	return nil
}

// To applies or reverts migrations until the schema has a version, and logs each before it begins.
// After an error, the earlier steps stay. The caller keeps other migrations from running meanwhile.
func To(ctx context.Context, engine Engine, db *sql.DB, version int64, log *slog.Logger) error {
	p, err := provider(engine, db)
	if err != nil {
		return err
	}
	all, err := Status(ctx, engine, db)
	if err != nil {
		return err
	}
	for _, m := range slices.Backward(all) {
		if m.Version > version && !m.AppliedAt.IsZero() {
			log.Info("reverting a migration", "name", m.Name)
			if _, err := p.Down(ctx); err != nil {
				return fmt.Errorf("migration %d was not reverted: %w", m.Version, err)
			}
		}
	}
	for _, m := range all {
		if m.Version <= version && m.AppliedAt.IsZero() {
			log.Info("applying a migration", "name", m.Name)
			if _, err := p.UpTo(ctx, m.Version); err != nil {
				return upError(err)
			}
		}
	}
	return nil
}

// Status returns all migrations that this program knows, in their order.
func Status(ctx context.Context, engine Engine, db *sql.DB) ([]Migration, error) {
	p, err := provider(engine, db)
	if err != nil {
		return nil, err
	}
	all, err := p.Status(ctx)
	if err != nil {
		return nil, fmt.Errorf("migrate: status: %w", err)
	}
	steps := make([]Migration, 0, len(all))
	for _, s := range all {
		steps = append(steps, Migration{Version: s.Source.Version, Name: s.Source.Path, AppliedAt: s.AppliedAt})
	}
	return steps, nil
}

// Check returns a [store.SchemaError] unless the database has exactly this program's schema
// version. get runs a query whose result is one number.
func Check(ctx context.Context, engine Engine, get func(ctx context.Context, query string, dest *int64) error) error {
	want, err := latest(engine)
	if err != nil {
		return err
	}
	exists := "select count(*) from sqlite_schema where name = '" + VersionTable + "'"
	if engine == Postgres {
		exists = "select count(to_regclass('" + VersionTable + "'))"
	}
	var tables, have int64
	if err := get(ctx, exists, &tables); err != nil {
		return err
	}
	if tables > 0 {
		if err := get(ctx, "select coalesce(max(version_id), 0) from "+VersionTable, &have); err != nil {
			return err
		}
	}
	if have != want {
		return &store.SchemaError{Have: have, Want: want}
	}
	return nil
}

// latest returns the version of the newest file.
func latest(engine Engine) (int64, error) {
	files, err := fs.ReadDir(migrations.Files, string(engine))
	if err != nil || len(files) == 0 {
		return 0, fmt.Errorf("migrate: engine %q has no migrations", engine)
	}
	return goose.NumericComponent(files[len(files)-1].Name())
}

func provider(engine Engine, db *sql.DB) (*goose.Provider, error) {
	options := []goose.ProviderOption{
		goose.WithTableName(VersionTable),
		goose.WithDisableGlobalRegistry(true),
	}
	dialect := goose.DialectSQLite3
	if engine == Postgres {
		dialect = goose.DialectPostgres
		// Try the lock once a second for five minutes, because a migration can be slow.
		locker, err := lock.NewPostgresSessionLocker(lock.WithLockTimeout(1, 300))
		if err != nil {
			return nil, fmt.Errorf("migrate: %w", err)
		}
		options = append(options, goose.WithSessionLocker(locker))
	}
	files, err := fs.Sub(migrations.Files, string(engine))
	if err != nil {
		return nil, fmt.Errorf("migrate: %w", err)
	}
	p, err := goose.NewProvider(dialect, db, files, options...)
	if err != nil {
		return nil, fmt.Errorf("migrate: %w", err)
	}
	return p, nil
}
