package blob

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// Directory is a [Store] with one file for each blob.
type Directory struct{ path string }

var _ Store = (*Directory)(nil)

// OpenDirectory creates a directory if it is missing, and checks that this process may write to it.
func OpenDirectory(path string) (*Directory, error) {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return nil, err
	}
	probe, err := os.CreateTemp(path, ".probe-")
	if err == nil {
		err = errors.Join(probe.Close(), os.Remove(probe.Name()))
	}
	if err != nil && !isFull(err) { // a full store still serves downloads
		return nil, err
	}
	return &Directory{path}, nil
}

func isFull(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

// Put implements [Store].
func (d *Directory) Put(_ context.Context, id string, r io.Reader, size int64) error {
	err := d.write(id, r, size)
	if isFull(err) {
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}

func (d *Directory) write(id string, r io.Reader, size int64) error {
	f, err := os.OpenFile(filepath.Join(d.path, id), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if _, err = io.CopyN(f, r, size); err == nil {
		err = f.Sync()
	}
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	return sqlitefile.SyncDir(d.path)
}

// Open implements [Store].
func (d *Directory) Open(_ context.Context, id string, offset int64) (io.ReadCloser, error) {
	f, err := os.Open(filepath.Join(d.path, id))
	if errors.Is(err, fs.ErrNotExist) {
		_, away := os.Stat(d.path) // without the directory, the store is unavailable and the blob may exist
		return nil, cmp.Or(away, ErrNotFound)
	} else if err != nil {
		return nil, err
	}
	if _, err := f.Seek(offset, io.SeekStart); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// Delete implements [Store].
func (d *Directory) Delete(_ context.Context, id string) error {
	if err := os.Remove(filepath.Join(d.path, id)); errors.Is(err, fs.ErrNotExist) {
		_, away := os.Stat(d.path) // as in Open; otherwise the blob would outlive its row
		return away
	} else if err != nil {
		return err
	}
	return sqlitefile.SyncDir(d.path)
}
