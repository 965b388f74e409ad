// Package sqlitetest creates migrated SQLite files for tests.
package sqlitetest

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// template returns the content of a freshly migrated file. The migrations run once per test
// binary, because they take longer than most tests.
var template = sync.OnceValues(func() ([]byte, error) {
	dir, err := os.MkdirTemp("", "aether-sqlitetest-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "template.db")
	file, err := sqlitefile.Open(path)
	if err != nil {
		return nil, err
	}
	if err := sqlite.Migrate(context.Background(), file); err != nil {
		_ = file.Close()
		return nil, err
	}
	if err := file.Close(); err != nil { // checkpoints the write-ahead log into the file
		return nil, err
	}
	return os.ReadFile(path)
})

// Open is [sqlitefile.Open], but creates a missing file with all tables. The caller closes it.
func Open(tb testing.TB, path string) *sqlitefile.File {
	tb.Helper()
	if _, err := os.Stat(path); os.IsNotExist(err) {
		content, err := template()
		if err == nil {
			err = os.WriteFile(path, content, 0o600)
		}
		if err != nil {
			tb.Fatalf("sqlitetest: %v", err)
		}
	}
	file, err := sqlitefile.Open(path)
	if err != nil {
		tb.Fatalf("sqlitetest: %v", err)
	}
	return file
}
