// Package migrate applies and reverts the schema migrations of package migrations, and reports
// a database's schema version.
//
// It migrates only when it is called. An engine opens only a database that passes [Check].
package migrate

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/migrations"
	"github.com/pressly/goose/v3"
)

// Engine is a kind of database.
type Engine string

const (
	// Postgres is PostgreSQL.
	Postgres Engine = "postgres"
	// SQLite is the file of an embedded gateway.
	SQLite Engine = "sqlite"
)

var silent = slog.New(slog.DiscardHandler)

// ErrBelowBaseline rejects a rollback to a version below [Baseline].
var ErrBelowBaseline = fmt.Errorf("the migrations up to version %d cannot be rolled back: to return to an earlier schema, restore a backup", Baseline)

// Up applies and finalises all pending migrations. It is for a database that no running gateway uses, such
// as a locked SQLite file. On PostgreSQL, concurrent calls take turns.
func Up(ctx context.Context, engine Engine, db *sql.DB) error {
	latest, err := Latest(engine)
	if err != nil {
		return err
	}
	err = To(ctx, engine, db, latest, silent)
	if err != nil {
		return err
	}
	return Finalize(ctx, engine, db, latest, nil)
}

// To applies or reverts migrations until the schema has a version, and logs each before it begins.
// After an error, the earlier steps stay. It does not finalise. Gateways may serve only while it
// applies migrations above [Baseline]; otherwise the caller keeps them out. It returns
// [ErrBelowBaseline] and changes nothing if it would have to revert to a version below that, and
// likewise [ErrDeadLetters].
func To(ctx context.Context, engine Engine, db *sql.DB, version int64, log *slog.Logger) error {
	all, err := Status(ctx, engine, db)
	if err != nil {
		return err
	}
	files, err := fs.Sub(migrations.Files, string(engine))
	if err != nil {
		return err
	}
	r := runner{engine: engine, db: db, files: files, log: log}
	err = r.revertAbove(ctx, all, version)
	if err != nil {
		return err
	}
	for _, m := range all {
		if m.Version <= version && m.AppliedAt.IsZero() {
			if err := r.apply(ctx, m); err != nil {
				return fmt.Errorf("migration %d was not applied: %w", m.Version, err)
			}
		}
	}
	return nil
}

// runner runs the migrations in files on one database.
type runner struct {
	engine Engine
	db     *sql.DB
	files  fs.FS
	log    *slog.Logger
}

// The directions of a migration, as goose takes them.
const up, down = true, false

func (r runner) apply(ctx context.Context, m Migration) error {
	r.log.Info("applying a migration", "name", m.Name)
	if r.engine == Postgres && m.Additive() {
		return r.applyBesideGateways(ctx, m)
	}
	return r.run(ctx, m, up, session{log: r.log})
}

// revertAbove reverts the applied migrations above a version. It makes its checks before it reverts the first.
func (r runner) revertAbove(ctx context.Context, all []Migration, version int64) error {
	applied := slices.DeleteFunc(slices.Clone(all), func(m Migration) bool { return m.Version <= version || m.AppliedAt.IsZero() })
	if len(applied) > 0 && version < Baseline {
		return ErrBelowBaseline
	}
	if slices.ContainsFunc(applied, func(m Migration) bool { return m.Version == store.VersionDeadLetters }) {
		err := leaveDeadLetters(ctx, r.db)
		if err != nil {
			return err
		}
	}
	for _, m := range slices.Backward(applied) {
		err := r.revert(ctx, m)
		if err != nil {
			return fmt.Errorf("migration %d was not reverted: %w", m.Version, err)
		}
	}
	return nil
}

func (r runner) revert(ctx context.Context, m Migration) error {
	r.log.Info("reverting a migration", "name", m.Name)
	// This comes first, because the previous release can use the schema with or without the migration.
	_, err := r.db.ExecContext(ctx, "delete from "+VersionTable+" where version_id = $1", m.Version)
	if err != nil {
		return err
	}
	return r.run(ctx, m, down, session{log: r.log})
}

// run executes one file and records that. Only PostgreSQL uses the session.
func (r runner) run(ctx context.Context, m Migration, direction bool, s session) error {
	options := []goose.ProviderOption{goose.WithTableName(m.table()), goose.WithDisableGlobalRegistry(true)}
	dialect := goose.DialectSQLite3
	if r.engine == Postgres {
		dialect = goose.DialectPostgres
		options = append(options, goose.WithSessionLocker(s))
	}
	provider, err := goose.NewProvider(dialect, r.db, r.files, options...)
	if err != nil {
		return err
	}
	_, err = provider.ApplyVersion(ctx, m.Version, direction)
	if errors.Is(err, goose.ErrAlreadyApplied) {
		return nil // by another process
	}
	if failed, ok := errors.AsType[*goose.PartialError](err); ok {
		return failed.Err
	}
	return err
}
