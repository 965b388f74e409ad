package app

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
const copyPrefix = DevStateFile + ".schema-"

// DataDirectory is a data directory with its database. If it has none yet, file is nil and record is zero.
type DataDirectory struct {
	Path   string
	File   *sqlitefile.File
	Record binding.Record
}

// LockDirectory opens a data directory for this process alone. It creates and migrates nothing.
func LockDirectory(ctx context.Context, path string) (*DataDirectory, error) {
	return openDirectory(ctx, path, sqlitefile.Open)
}

// ReadDirectory opens a data directory for reading, also beside its gateway.
func ReadDirectory(ctx context.Context, path string) (*DataDirectory, error) {
	return openDirectory(ctx, path, sqlitefile.OpenReadOnly)
}

func openDirectory(ctx context.Context, path string, open func(string) (*sqlitefile.File, error)) (*DataDirectory, error) {
	d := &DataDirectory{Path: path}
	_, err := os.Stat(d.Database())
	if path == "" || errors.Is(err, fs.ErrNotExist) {
		return d, nil
	}
	err = d.open(ctx, open)
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	return d, nil
}

// ServedRecord returns the record of a directory that has been set up for serve. It returns the zero record
// for any other path, such as an unreadable one or a directory that only dev has used.
func ServedRecord(ctx context.Context, path string) binding.Record {
	d, err := ReadDirectory(ctx, path)
	if err != nil {
		return binding.Record{}
	}
	_ = d.Close()
	if d.Record.Log == "" {
		return binding.Record{}
	}
	return d.Record
}

// Database returns the path of the directory's SQLite file.
func (d *DataDirectory) Database() string { return filepath.Join(d.Path, DevStateFile) }

func (d *DataDirectory) open(ctx context.Context, open func(string) (*sqlitefile.File, error)) (err error) {
	d.File, err = open(d.Database())
	if errors.Is(err, sqlitefile.ErrInUse) {
		return fmt.Errorf("another gateway is using %s: stop it, or choose another directory with --data-dir", d.Path)
	}
	if incomplete, ok := errors.AsType[*sqlitefile.IncompleteError](err); ok {
		return incomplete
	}
	if err != nil {
		return err
	}
	d.Record, err = binding.Read(ctx, migrate.SQLite, d.File.Read())
	return err
}

// Close closes the database, and releases the directory's lock.
func (d *DataDirectory) Close() error {
	if d.File == nil {
		return nil
	}
	return d.File.Close()
}

// Migrate creates the database, or brings it to this program's schema. It copies a used one first, because
// SQLite has no other way back to the previous release.
func (d *DataDirectory) Migrate(ctx context.Context, log *slog.Logger) error {
	if d.File == nil {
		err := d.open(ctx, sqlitefile.Open)
		if err != nil {
			return err
		}
		if d.Record.Used() {
			return fmt.Errorf("another gateway has used %s since this command began: try again", d.Path)
		}
	}
	latest, err := migrate.Latest(migrate.SQLite)
	if err != nil {
		return err
	}
	if d.Record.Used() && d.Record.Schema < latest {
		name := filepath.Join(d.Path, fmt.Sprint(copyPrefix, d.Record.Schema))
		log.Info("copying the database before its migration; delete the copy when you no longer need a rollback", "copy", name)
		err = d.copyTo(ctx, name)
		if err != nil {
			return fmt.Errorf("the database was not migrated, because its copy failed: %w", err)
		}
	}
	return sqlite.Migrate(ctx, d.File)
}

// copyTo writes a private copy of the database, which appears complete or not at all.
func (d *DataDirectory) copyTo(ctx context.Context, name string) error {
	partial, err := os.OpenFile(name+".partial", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(partial.Name())
	err = errors.Join(sqlitefile.Snapshot(ctx, d.Database(), partial.Name()), partial.Sync(), partial.Close())
	if err != nil {
		return err
	}
	return errors.Join(os.Rename(partial.Name(), name), sqlitefile.SyncDir(d.Path))
}

// DatabaseCopies lists the copies that migrations have left in a directory.
func DatabaseCopies(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // a deployment may have no directory
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), copyPrefix) {
			paths = append(paths, filepath.Join(dir, entry.Name()))
		}
	}
	return paths
}

// NameLog gives the directory's log an id, unless it has one.
func (d *DataDirectory) NameLog(ctx context.Context) error {
	if d.Record.Log != "" {
		return nil
	}
	d.Record.Log = rand.Text()
	return d.SaveRecord(ctx)
}

// SaveRecord stores d.Record in the directory's database.
func (d *DataDirectory) SaveRecord(ctx context.Context) error {
	return d.File.Exclusive(ctx, func(db *sql.DB) error { return binding.Write(ctx, db, d.Record) })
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

// The files of a data directory: the signing key of dev, and the database.
const (
	DevKeyFile   = "aether-dev.hs256"
	DevStateFile = "aether.db"
)
