package sqlitefile

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"

	"modernc.org/sqlite"
)

// Snapshot writes the state of the file at path, as of one moment, to the new file to. The copy is
// compact and needs no write-ahead log. Another process may be writing to the file meanwhile; it
// does not wait for the snapshot.
func Snapshot(ctx context.Context, path, to string) error {
	if err := checkComplete(path); err != nil {
		return err
	}
	err := withConn(ctx, path, "ro", func(c *sql.Conn) error {
		// This only sets the mode of the copy. It fails, harmlessly, if the file has the mode.
		_, _ = c.ExecContext(ctx, "pragma auto_vacuum = incremental")
		_, err := c.ExecContext(ctx, "vacuum into $1", to)
		return err
	})
	if err == nil {
		err = withConn(ctx, to, "rw", func(c *sql.Conn) error {
			_, err := c.ExecContext(ctx, markClosed)
			return err
		})
	}
	if err != nil {
		return fmt.Errorf("sqlitefile: copy %s: %w", filepath.Base(path), err)
	}
	return nil
}

// Verify checks that the file at path, which no process has open, is an intact and complete database.
func Verify(ctx context.Context, path string) error {
	if err := checkComplete(path); err != nil {
		return err
	}
	return withConn(ctx, path, "rw", func(c *sql.Conn) error {
		var verdict string
		var tables int
		err := c.QueryRowContext(ctx, "select (select quick_check from pragma_quick_check limit 1), count(*) from sqlite_schema").Scan(&verdict, &tables)
		switch {
		case err != nil:
			return err
		case verdict != "ok":
			return fmt.Errorf("the database is damaged: %s", verdict)
		case tables == 0:
			return errors.New("the database is empty")
		}
		return nil
	})
}

// Inspect runs fn on the file at path, which no process has open.
func Inspect(ctx context.Context, path string, fn func(*sql.Conn) error) error {
	return withConn(ctx, path, "rw", fn)
}

// withConn runs fn on a separate connection, which does not change the file's settings.
func withConn(ctx context.Context, path, mode string, fn func(*sql.Conn) error) error {
	abs, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	db, err := plainPool(abs, mode)
	if err != nil {
		return err
	}
	c, err := db.Conn(ctx)
	if err == nil {
		err = errors.Join(fn(c), c.Close())
	}
	return errors.Join(err, db.Close())
}

// plainPool returns connections to an absolute path that leave the file's settings as they are.
func plainPool(abs, mode string) (*sql.DB, error) {
	query := url.Values{"mode": {mode}, "_busy_timeout": {busyTimeout}}
	connector, err := sqlite.NewConnector((&url.URL{Scheme: "file", Path: abs, RawQuery: query.Encode()}).String())
	if err != nil {
		return nil, err
	}
	return openPool(connector, filepath.Dir(abs)), nil
}
