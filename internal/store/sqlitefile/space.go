package sqlitefile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	sqlite3 "modernc.org/sqlite/lib"
)

// ErrFull reports a disk that has no room for further writes.
var ErrFull = errors.New("the disk is full")

// probeBytes is the room below which a disk counts as full. The largest message fits into it twice.
const probeBytes = 2 << 20

// CheckSpace writes a temporary file to a directory, and returns [ErrFull] if that does not fit. The file
// system's count of free blocks would miss quotas and reserves.
func CheckSpace(dir string) error {
	probe, err := os.CreateTemp(dir, ".probe-")
	if err == nil {
		_ = os.Remove(probe.Name()) // first, so that a crash leaves nothing
		_, err = probe.Write(make([]byte, probeBytes))
		err = errors.Join(err, probe.Close())
	}
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: make room for %s", ErrFull, dir)
	}
	return err
}

// Health is [File.Err], but also returns [ErrFull] from a write that found no room until the disk has room again.
func (f *File) Health() error {
	if err := f.Err(); err != nil || !f.full.Load() {
		return err
	}
	err := f.checkSpace(filepath.Dir(f.path))
	f.full.Store(err != nil)
	return err
}

// noteFull records that a write has failed for lack of room, if it has.
func (f *File) noteFull(err error) {
	if resultCode(err) == sqlite3.SQLITE_FULL {
		f.full.Store(true)
	}
}
