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
	"sync/atomic"
	"syscall"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// Directory is a [Store] with one file for each blob.
type Directory struct {
	path  string
	inode atomic.Uint64 // of the directory; unlike its device number, it survives a remount
}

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
	d := &Directory{path: path}
	err = d.Adopt()
	if err != nil {
		return nil, err
	}
	return d, nil
}

// Path returns the path that the directory was opened with.
func (d *Directory) Path() string { return d.path }

// Adopt makes the directory that is now at the path the store, even if it is empty.
func (d *Directory) Adopt() error {
	inode, err := inodeOf(d.path)
	if err == nil {
		d.inode.Store(inode)
	}
	return err
}

func inodeOf(path string) (uint64, error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, err
	}
	return inodeNumber(info), nil
}

// away returns an error if the directory is missing, or if an empty one has taken its place, as the
// mount point of an unmounted volume does. A replacement that has files becomes the store.
func (d *Directory) away() error {
	inode, err := inodeOf(d.path)
	if err != nil || inode == d.inode.Load() {
		return err
	}
	dir, err := os.Open(d.path)
	if err != nil {
		return err
	}
	defer dir.Close()
	if _, err := dir.Readdirnames(1); errors.Is(err, io.EOF) {
		return fmt.Errorf("an empty directory has replaced %s; mount its volume again, or restart the gateway to use the empty one within ten minutes", d.path)
	} else if err != nil {
		return err
	}
	d.inode.Store(inode)
	return nil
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
	if err := d.away(); err != nil {
		return err
	}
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
		return nil, cmp.Or(d.away(), ErrNotFound) // without the directory, the blob may exist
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
	if err := d.away(); err != nil {
		return err
	}
	if err := os.Remove(filepath.Join(d.path, id)); errors.Is(err, fs.ErrNotExist) {
		return d.away() // as in Open; otherwise the blob would outlive its row
	} else if err != nil {
		return err
	}
	return sqlitefile.SyncDir(d.path)
}
