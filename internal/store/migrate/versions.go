package migrate

import (
	"context"
	"database/sql"
	"fmt"
	"io/fs"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/migrations"
	"github.com/pressly/goose/v3"
)

const (
	// VersionTable records the final migrations. A gateway refuses to start unless it knows them all.
	VersionTable = "gateway_schema_version"
	// AdditiveTable records the applied additive migrations. A gateway ignores those that it does not know.
	AdditiveTable = "gateway_schema_additions"
)

// LastExclusive is the last migration that only [VersionTable] records. Every later one is additive: it is
// recorded in [AdditiveTable] when it is applied, and in VersionTable when it becomes final.
const LastExclusive = 40

// Baseline is the schema version of release 1.0.0. A gateway serves only if that version is final, so no feature
// needs to allow for a gateway that lacks it. The migrations up to it cannot be reverted.
const Baseline = 67

// Migration is one step of the schema.
type Migration struct {
	Version int64
	// Name is the name of the migration's file.
	Name string
	// AppliedAt is zero if it is not applied.
	AppliedAt time.Time
	// Final is set if a gateway that lacks the migration can no longer start.
	Final bool
}

// Additive reports whether a gateway that lacks the migration can start until it is final.
func (m Migration) Additive() bool { return m.Version > LastExclusive }

// table returns the table that records that the migration is applied.
func (m Migration) table() string {
	if m.Additive() {
		return AdditiveTable
	}
	return VersionTable
}

// Versions compare a database with this program, which can use it if Baseline <= Final <= Known <= Applied.
type Versions struct {
	// Applied and Final are the database's newest applied and newest final migration, or 0.
	Applied, Final int64
	// Known is this program's newest migration.
	Known int64
}

// Err returns a [store.SchemaError] unless this program can use the database.
func (v Versions) Err() error {
	switch {
	case v.Final > v.Known:
		return &store.SchemaError{Have: v.Final, Want: v.Known}
	case v.Applied < v.Known:
		return &store.SchemaError{Have: v.Applied, Want: v.Known}
	case v.Final < Baseline:
		return &store.SchemaError{Have: v.Final, Want: Baseline, NotFinal: true}
	}
	return nil
}

// A Getter runs a query whose result is one number.
type Getter func(ctx context.Context, query string, dest *int64) error

func getter(db *sql.DB) Getter {
	return func(ctx context.Context, query string, dest *int64) error {
		return db.QueryRowContext(ctx, query).Scan(dest)
	}
}

// Check returns a [store.SchemaError] unless this program can use the database.
func Check(ctx context.Context, engine Engine, get Getter) error {
	versions, err := ReadVersions(ctx, engine, get)
	if err != nil {
		return err
	}
	return versions.Err()
}

// ReadVersions reads the versions of a database. It changes nothing.
func ReadVersions(ctx context.Context, engine Engine, get Getter) (v Versions, err error) {
	v.Known, err = Latest(engine)
	if err != nil {
		return v, err
	}
	v.Final, err = highest(ctx, engine, get, VersionTable)
	v.Applied = v.Final
	if err != nil || v.Final < LastExclusive {
		return v, err
	}
	additive, err := highest(ctx, engine, get, AdditiveTable)
	v.Applied = max(v.Final, additive)
	return v, err
}

// highest returns the highest version in a table, or 0 if the table does not exist.
func highest(ctx context.Context, engine Engine, get Getter, table string) (version int64, err error) {
	exists := "select count(*) from sqlite_schema where name = '" + table + "'"
	if engine == Postgres {
		exists = "select count(to_regclass('" + table + "'))"
	}
	var tables int64
	err = get(ctx, exists, &tables)
	if err != nil || tables == 0 {
		return 0, err
	}
	err = get(ctx, "select coalesce(max(version_id), 0) from "+table, &version)
	return version, err
}

// Latest returns the version of this program's newest migration.
func Latest(engine Engine) (int64, error) {
	all, err := known(engine)
	if err != nil {
		return 0, err
	}
	return all[len(all)-1].Version, nil
}

// known lists this program's migrations, in their order.
func known(engine Engine) ([]Migration, error) {
	files, err := fs.ReadDir(migrations.Files, string(engine))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("migrate: engine %q has no migrations", engine)
	}
	all := make([]Migration, len(files))
	for i, file := range files {
		version, err := goose.NumericComponent(file.Name())
		if err != nil {
			return nil, err
		}
		all[i] = Migration{Version: version, Name: file.Name()}
	}
	return all, nil
}

// Status returns all migrations that this program knows, in their order. It changes nothing, and
// does not wait for a running migration.
func Status(ctx context.Context, engine Engine, db *sql.DB) ([]Migration, error) {
	all, err := known(engine)
	if err != nil {
		return nil, err
	}
	recorded := map[string]map[int64]time.Time{}
	for _, table := range []string{VersionTable, AdditiveTable} {
		recorded[table], err = records(ctx, engine, db, table)
		if err != nil {
			return nil, fmt.Errorf("migrate: status: %w", err)
		}
	}
	for i, m := range all {
		all[i].AppliedAt = recorded[m.table()][m.Version]
		_, all[i].Final = recorded[VersionTable][m.Version]
	}
	return all, nil
}

// records returns the time at which each version was written to a table.
func records(ctx context.Context, engine Engine, db *sql.DB, table string) (map[int64]time.Time, error) {
	newest, err := highest(ctx, engine, getter(db), table)
	if err != nil || newest == 0 {
		return nil, err
	}
	rows, err := db.QueryContext(ctx, "select version_id, tstamp from "+table)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	times := map[int64]time.Time{}
	for rows.Next() {
		var version int64
		var at time.Time
		if err := rows.Scan(&version, &at); err != nil {
			return nil, err
		}
		times[version] = at
	}
	return times, rows.Err()
}
