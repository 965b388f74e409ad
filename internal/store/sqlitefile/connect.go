package sqlitefile

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"

	"modernc.org/sqlite"
)

// busyTimeout is how long a connection waits for a lock, in milliseconds.
const busyTimeout = "5000"

// settings are applied to every connection and read back from it. A build or a file that
// silently ignores one of them could lose confirmed writes.
var settings = []struct{ key, pragma, set, want string }{
	{"_busy_timeout", "busy_timeout", busyTimeout, busyTimeout},
	{"_foreign_keys", "foreign_keys", "1", "1"},
	{"_journal_mode", "journal_mode", "WAL", "wal"},
	{"_synchronous", "synchronous", "FULL", "2"},
	// On macOS, a plain fsync leaves the data in the drive's cache. Other systems ignore this.
	{"_pragma", "fullfsync", "fullfsync(1)", "1"},
}

// connector opens connections and verifies their settings.
type connector struct{ driver.Connector }

func newPool(path string, readOnly bool, conns int) (*sql.DB, error) {
	// fdatasync is as durable as fsync, but does not wait for the file's timestamps.
	_, _ = sqlite.Fdatasync(true) // it fails on systems without that call, which keep fsync
	query := url.Values{}
	for _, s := range settings {
		query.Add(s.key, s.set)
	}
	query.Set("_dqs", "0")       // a misspelled column is an error, not a string
	query.Set("_defensive", "1") // no statement may corrupt the file
	query.Set("_error_rc", "1")
	if readOnly {
		query.Set("mode", "ro")
		query.Set("_query_only", "1")
	} else {
		// Pages of 16 KiB write entries of 100 KB twice as fast as the default, and cost
		// entries of 300 B nothing. The page size is fixed when the file is created. A
		// checkpoint every 256 pages (4 MiB) stalls writes only briefly. The writer's cache
		// holds only a few transactions, because the log never reads its pages again and the
		// driver maps 64 KiB for each.
		layout := "page_size(16384)"
		if info, err := os.Stat(path); err == nil && info.Size() == 0 {
			// [File.Shrink] needs auto_vacuum. That pragma fixes the page size, so it must come
			// second. They share one parameter because the driver sorts separate ones.
			layout += "; pragma auto_vacuum(incremental)"
		}
		query.Add("_pragma", layout)
		query.Add("_pragma", "wal_autocheckpoint(256)")
		query.Add("_pragma", "cache_size(-2048)")
	}
	dsn := (&url.URL{Scheme: "file", Path: path, RawQuery: query.Encode()}).String()
	inner, err := sqlite.NewConnector(dsn)
	if err != nil {
		return nil, err
	}
	db := openPool(connector{inner}, filepath.Dir(path))
	db.SetMaxOpenConns(conns)
	db.SetMaxIdleConns(conns)
	return db, nil
}

// Connect implements [driver.Connector].
func (c connector) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	for _, s := range settings {
		if err := assertPragma(ctx, conn, s.pragma, s.want); err != nil {
			_ = conn.Close()
			return nil, err
		}
	}
	return conn, nil
}

func assertPragma(ctx context.Context, conn driver.Conn, name, want string) error {
	q, ok := conn.(driver.QueryerContext)
	if !ok {
		return errors.New("sqlitefile: cannot query the driver's settings")
	}
	rows, err := q.QueryContext(ctx, "pragma "+name, nil)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }()
	// A pragma that this build does not have returns no row.
	got := ""
	row := make([]driver.Value, len(rows.Columns()))
	if err := rows.Next(row); err == nil && len(row) > 0 {
		got = fmt.Sprint(row[0])
	} else if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if got != want {
		return &PragmaError{Name: name, Want: want, Got: got}
	}
	return nil
}
