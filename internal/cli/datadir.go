package cli

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// copyPrefix and a schema version name the copy of a database from before its migration.
const copyPrefix = devStateFile + ".schema-"

// dataDirectory is a data directory with its database. If it has none yet, file is nil and record is zero.
type dataDirectory struct {
	path   string
	file   *sqlitefile.File
	record binding.Record
}

// lockDirectory opens a data directory for this process alone. It creates and migrates nothing.
func lockDirectory(ctx context.Context, path string) (*dataDirectory, error) {
	return openDirectory(ctx, path, sqlitefile.Open)
}

// readDirectory opens a data directory for reading, also beside its gateway.
func readDirectory(ctx context.Context, path string) (*dataDirectory, error) {
	return openDirectory(ctx, path, sqlitefile.OpenReadOnly)
}

func openDirectory(ctx context.Context, path string, open func(string) (*sqlitefile.File, error)) (*dataDirectory, error) {
	d := &dataDirectory{path: path}
	_, err := os.Stat(d.database())
	if path == "" || errors.Is(err, fs.ErrNotExist) {
		return d, nil
	}
	err = d.open(ctx, open)
	if err != nil {
		return nil, errors.Join(err, d.close())
	}
	return d, nil
}

// servedRecord returns the record of a directory that has been set up for serve. It returns the zero record
// for any other path, such as an unreadable one or a directory that only dev has used.
func servedRecord(ctx context.Context, path string) binding.Record {
	d, err := readDirectory(ctx, path)
	if err != nil {
		return binding.Record{}
	}
	_ = d.close()
	if d.record.Log == "" {
		return binding.Record{}
	}
	return d.record
}

func (d *dataDirectory) database() string { return filepath.Join(d.path, devStateFile) }

func (d *dataDirectory) open(ctx context.Context, open func(string) (*sqlitefile.File, error)) (err error) {
	d.file, err = open(d.database())
	if errors.Is(err, sqlitefile.ErrInUse) {
		return fmt.Errorf("another gateway is using %s: stop it, or choose another directory with --data-dir", d.path)
	}
	if incomplete, ok := errors.AsType[*sqlitefile.IncompleteError](err); ok {
		return incomplete
	}
	if err != nil {
		return err
	}
	d.record, err = binding.Read(ctx, migrate.SQLite, d.file.Read())
	return err
}

func (d *dataDirectory) close() error {
	if d.file == nil {
		return nil
	}
	return d.file.Close()
}

// migrate creates the database, or brings it to this program's schema. It copies a used one first, because
// SQLite has no other way back to the previous release.
func (d *dataDirectory) migrate(ctx context.Context, log *slog.Logger) error {
	if d.file == nil {
		err := d.open(ctx, sqlitefile.Open)
		if err != nil {
			return err
		}
		if d.record.Used() {
			return fmt.Errorf("another gateway has used %s since this command began: try again", d.path)
		}
	}
	latest, err := migrate.Latest(migrate.SQLite)
	if err != nil {
		return err
	}
	if d.record.Used() && d.record.Schema < latest {
		name := filepath.Join(d.path, fmt.Sprint(copyPrefix, d.record.Schema))
		log.Info("copying the database before its migration; delete the copy when you no longer need a rollback", "copy", name)
		err = d.copyTo(ctx, name)
		if err != nil {
			return fmt.Errorf("the database was not migrated, because its copy failed: %w", err)
		}
	}
	return sqlite.Migrate(ctx, d.file)
}

// copyTo writes a private copy of the database, which appears complete or not at all.
func (d *dataDirectory) copyTo(ctx context.Context, name string) error {
	partial, err := os.OpenFile(name+".partial", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(partial.Name())
	err = errors.Join(sqlitefile.Snapshot(ctx, d.database(), partial.Name()), partial.Sync(), partial.Close())
	if err != nil {
		return err
	}
	return errors.Join(os.Rename(partial.Name(), name), sqlitefile.SyncDir(d.path))
}

// databaseCopies lists the copies that migrations have left in a directory.
func databaseCopies(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // a deployment may have no directory
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), copyPrefix) {
			paths = append(paths, filepath.Join(dir, entry.Name()))
		}
	}
	return paths
}

// nameLog gives the directory's log an id, unless it has one.
func (d *dataDirectory) nameLog(ctx context.Context) error {
	if d.record.Log != "" {
		return nil
	}
	d.record.Log = rand.Text()
	return d.saveRecord(ctx)
}

func (d *dataDirectory) saveRecord(ctx context.Context) error {
	return d.file.Exclusive(ctx, func(db *sql.DB) error { return binding.Write(ctx, db, d.record) })
}

// explainFullDisk names a full disk as the cause of err, if the directory has one. SQLite reports some of
// those failures as I/O errors.
func explainFullDisk(dir string, err error) error {
	full := sqlitefile.CheckSpace(dir)
	if errors.Is(full, sqlitefile.ErrFull) {
		return fmt.Errorf("%w (%w)", full, err)
	}
	return err
}
