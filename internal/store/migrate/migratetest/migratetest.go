// Package migratetest gives a test a database of an earlier schema, or a program of a later one.
package migratetest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"testing"
	"testing/fstest"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/migrations"
)

// UpTo applies and finalises the migrations up to a version, which leaves a database as a release with that
// schema creates it.
func UpTo(ctx context.Context, engine migrate.Engine, db *sql.DB, version int64) error {
	err := migrate.To(ctx, engine, db, version, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	return migrate.Finalize(ctx, engine, db, version, nil)
}

// CopyRows copies some tables of the SQLite file at path into db, which must have only one connection. So a test can
// write rows with today's store, and have them in an earlier schema. A column that only db has gets an empty text.
func CopyRows(ctx context.Context, db *sql.DB, path string, tables ...string) (err error) {
	_, err = db.ExecContext(ctx, "attach $1 as source", path)
	if err != nil {
		return err
	}
	defer func() {
		_, detachErr := db.ExecContext(ctx, "detach source")
		err = errors.Join(err, detachErr)
	}()
	const selectList = `select string_agg(coalesce(source.name, ''''''), ', ' order by own.cid)
		from pragma_table_info($1, 'main') as own left join pragma_table_info($1, 'source') as source using (name)`
	for _, table := range tables {
		var columns string
		err = db.QueryRowContext(ctx, selectList, table).Scan(&columns)
		if err != nil {
			return err
		}
		_, err = db.ExecContext(ctx, fmt.Sprintf("insert into main.%[1]s select %[2]s from source.%[1]s", table, columns))
		if err != nil {
			return err
		}
	}
	return nil
}

// WithLater returns this program's migrations and count later ones. The one with version N creates the table later_N.
func WithLater(count int64) (fs.FS, error) {
	names, err := fs.Glob(migrations.Files, "*/*.sql")
	if err != nil {
		return nil, err
	}
	files := fstest.MapFS{}
	for _, name := range names {
		text, err := fs.ReadFile(migrations.Files, name)
		if err != nil {
			return nil, err
		}
		files[name] = &fstest.MapFile{Data: text}
	}
	const text = "-- +goose Up\ncreate table later_%[1]d (n bigint);\n\n-- +goose Down\ndrop table later_%[1]d;\n"
	for _, engine := range []migrate.Engine{migrate.Postgres, migrate.SQLite} {
		latest, err := migrate.Latest(engine)
		if err != nil {
			return nil, err
		}
		for version := latest + 1; version <= latest+count; version++ {
			files[fmt.Sprintf("%s/%03d_later.sql", engine, version)] = &fstest.MapFile{Data: fmt.Appendf(nil, text, version)}
		}
	}
	return files, nil
}

// AddLater gives the program the migrations of [WithLater] until the test ends, and returns its newest version from
// before that. It affects the whole process, so it panics in a parallel test.
func AddLater(t *testing.T, count int64) (before int64) {
	t.Helper()
	t.Setenv("MIGRATETEST_LATER", fmt.Sprint(count)) // only for its check that the test is not parallel
	before, err := migrate.Latest(migrate.Postgres)
	if err != nil {
		t.Fatal(err)
	}
	files, err := WithLater(count)
	if err != nil {
		t.Fatal(err)
	}
	own := migrations.Files
	migrations.Files = files
	t.Cleanup(func() { migrations.Files = own })
	return before
}
