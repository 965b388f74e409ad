package sqlitefile_test

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// The test is not parallel, because SQLite has one temporary directory for the process.
func TestTemporaryFilesAreBesideTheDatabase(t *testing.T) {
	ctx := t.Context()
	// spills fills a temporary table beyond its cache, and looks for its file, which is open but has no name.
	spills := func(what, path string, c *sql.Conn) error {
		const distinct = `with recursive n (i) as (select 1 union all select i + 1 from n where i < 60) select distinct i, zeroblob(100000) from n`
		rows, err := c.QueryContext(ctx, distinct)
		if err != nil {
			return err
		}
		defer rows.Close()
		for range 59 {
			rows.Next()
		}
		dir, err := filepath.EvalSymlinks(filepath.Dir(path))
		descriptors, _ := filepath.Glob("/proc/self/fd/*")
		var unnamed []string
		for _, descriptor := range descriptors {
			if target, _ := os.Readlink(descriptor); strings.HasSuffix(target, " (deleted)") {
				unnamed = append(unnamed, filepath.Dir(target))
			}
		}
		if !slices.Contains(unnamed, dir) {
			t.Errorf("%s has its temporary files in %q, want %s", what, unnamed, dir)
		}
		return errors.Join(err, rows.Err())
	}
	onPool := func(what, path string, db *sql.DB) error {
		c, err := db.Conn(ctx)
		if err != nil {
			return err
		}
		return errors.Join(spills(what, path, c), c.Close())
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	path, copied := filepath.Join(t.TempDir(), "ann's data", "a.db"), filepath.Join(t.TempDir(), "copy.db")
	f := open(t, path)
	must(f.Exclusive(ctx, func(db *sql.DB) error { return onPool("a migration", path, db) }))
	must(sqlitefile.Snapshot(ctx, path, copied))
	must(onPool("a read after a snapshot", path, f.Read()))
	must(f.Close())

	must(sqlitefile.Inspect(ctx, copied, func(c *sql.Conn) error { return spills("an inspection", copied, c) }))
	reader, err := sqlitefile.OpenReadOnly(path)
	must(err)
	must(errors.Join(onPool("a reader", path, reader.Read()), reader.Close()))
}
