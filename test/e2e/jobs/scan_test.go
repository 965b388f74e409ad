//go:build integration

package jobs

import (
	"database/sql"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"
	_ "modernc.org/sqlite"
)

const fileStore = "the file store"

// dataDir returns the data directory of dev.
func (d *deployment) dataDir() string {
	args := d.gateways[0].Args
	return args[slices.Index(args, "--data-dir")+1]
}

// wantStored scans every table and the directory of files, and checks which of them have a marker.
func (d *deployment) wantStored(files, marker string, want ...string) {
	t := d.t
	t.Helper()
	driver, tables := "sqlite", `select name from sqlite_schema where type = 'table'`
	source := "file:" + filepath.Join(d.dataDir(), "aether.db") + "?mode=ro&_pragma=busy_timeout(60000)"
	if d.kind == cluster {
		driver, source, tables = "pgx", d.database.URL(), `select tablename from pg_tables where schemaname = current_schema()
			and tablename <> 'packed_events'` // task_events includes its rows
	}
	db, err := sql.Open(driver, source)
	must(t, err)
	defer db.Close()
	var found []string
	for _, table := range cells(t, db, tables) {
		if slices.ContainsFunc(cells(t, db, "select * from "+table), func(cell string) bool { return strings.Contains(cell, marker) }) {
			found = append(found, table)
		}
	}
	must(t, fs.WalkDir(os.DirFS(files), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(os.DirFS(files), path)
		if strings.Contains(path+string(content), marker) {
			found = append(found, fileStore)
		}
		return err
	}))
	slices.Sort(found)
	if found = slices.Compact(found); !slices.Equal(found, slices.Sorted(slices.Values(want))) {
		t.Errorf("%s is in %q, want %q", marker, found, want)
	}
}

// cells returns all values of a query as text.
func cells(t *testing.T, db *sql.DB, query string) (all []string) {
	t.Helper()
	rows, err := db.QueryContext(bounded(t), query)
	must(t, err)
	defer rows.Close()
	columns, err := rows.Columns()
	must(t, err)
	values, targets := make([]any, len(columns)), make([]any, len(columns))
	for i := range values {
		targets[i] = &values[i]
	}
	for rows.Next() {
		must(t, rows.Scan(targets...))
		for _, v := range values {
			all = append(all, fmt.Sprintf("%s", v))
		}
	}
	must(t, rows.Err())
	return all
}
