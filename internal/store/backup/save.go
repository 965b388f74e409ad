// Package backup saves a gateway's data directory in one file, and restores it.
//
// The file is a gzip-compressed tar archive of a snapshot of the database and of the directory's
// keys and files. The package does not back up PostgreSQL or RabbitMQ.
package backup

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// Directory is a data directory.
type Directory struct {
	Path string
	// Database is the name of its SQLite file. Others are the names of the other files that a backup
	// holds if they exist.
	Database string
	Others   []string
	// Files is the name of the subdirectory with the files of calls.
	Files string
}

// Save writes a backup to a new file that only its owner can read, and returns its size. A gateway
// may be running in the directory. The file appears complete or not at all.
func (d Directory) Save(ctx context.Context, file string) (size int64, err error) {
	database := filepath.Join(d.Path, d.Database)
	if _, err := os.Stat(database); errors.Is(err, fs.ErrNotExist) {
		return 0, fmt.Errorf("%s is not a data directory: it has no %s; choose one with --data-dir, or follow docs/operate/backup.md for a gateway on RabbitMQ", d.Path, d.Database)
	}
	if _, err := os.Lstat(file); err == nil {
		return 0, fmt.Errorf("%s exists: choose another name, or remove it", file)
	}
	work, err := os.MkdirTemp(filepath.Dir(file), ".backup-")
	if err != nil {
		return 0, fmt.Errorf("cannot write to %s: %w", filepath.Dir(file), errors.Unwrap(err))
	}
	defer os.RemoveAll(work)
	taken, snapshot := time.Now(), filepath.Join(work, d.Database)
	if err := sqlitefile.Snapshot(ctx, database, snapshot); err != nil {
		return 0, err
	}
	files, err := d.storedFiles(ctx, snapshot)
	if err != nil {
		return 0, fmt.Errorf("listing the files of calls: %w", err)
	}
	archive := filepath.Join(work, "archive")
	if size, err = create(archive, func(w io.Writer) error { return d.pack(ctx, w, snapshot, slices.Concat(d.Others, files), taken) }); err != nil {
		return 0, fmt.Errorf("writing the backup: %w", err)
	}
	if err := os.Rename(archive, file); err != nil {
		return 0, err
	}
	return size, sqlitefile.SyncDir(filepath.Dir(file))
}

// pack writes the snapshot and the named files that exist as an archive. Each gets the time of the backup.
func (d Directory) pack(ctx context.Context, w io.Writer, snapshot string, names []string, taken time.Time) error {
	compressed, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	archive := tar.NewWriter(compressed)
	add := func(name, path string) error {
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		defer f.Close()
		info, err := f.Stat()
		if err != nil {
			return err
		}
		header := &tar.Header{Name: name, Mode: 0o600, Size: info.Size(), ModTime: taken, Format: tar.FormatPAX}
		if err := archive.WriteHeader(header); err != nil {
			return err
		}
		_, err = io.Copy(archive, cancellable{ctx, f})
		return err
	}
	if err := add(d.Database, snapshot); err != nil {
		return err
	}
	for _, name := range names {
		if err := add(name, filepath.Join(d.Path, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return errors.Join(archive.Close(), compressed.Close())
}

// create writes a new file that only its owner can read, syncs it, and returns its size.
func create(path string, write func(io.Writer) error) (size int64, err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return 0, err
	}
	if err = write(f); err == nil {
		err = f.Sync()
	}
	if err == nil {
		size, err = f.Seek(0, io.SeekCurrent)
	}
	return size, errors.Join(err, f.Close())
}

// cancellable is a reader that fails once its context has ended.
type cancellable struct {
	ctx context.Context
	io.Reader
}

func (c cancellable) Read(p []byte) (int, error) {
	if err := context.Cause(c.ctx); err != nil {
		return 0, err
	}
	return c.Reader.Read(p)
}
