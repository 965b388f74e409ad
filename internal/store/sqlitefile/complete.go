package sqlitefile

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// While a file is open, and after a crash, its newest commits are only in the write-ahead log.
// The file's user version marks that state, so that Open can recognise a copy without the log.
const (
	openVersion = 1
	markOpen    = "pragma user_version = 1"
	markClosed  = "pragma user_version = 0"
	// versionOffset is where SQLite's file header has the user version.
	versionOffset = 60
	walSuffix     = "-wal"
)

// IncompleteError reports a file whose write-ahead log is missing.
type IncompleteError struct{ Path string }

func (e *IncompleteError) Error() string {
	return fmt.Sprintf("%s lacks its write-ahead log %s, which holds the newest messages: it was copied from a gateway that was running or had crashed. "+
		"Put that file beside it, or restore a backup that `gateway backup` made. To use the database without those messages, create an empty %[1]s%[3]s",
		e.Path, filepath.Base(e.Path)+walSuffix, walSuffix)
}

// checkComplete returns an [IncompleteError] for a file that needs a write-ahead log and has none.
func checkComplete(path string) error {
	if _, err := os.Stat(path + walSuffix); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	// No connection has the file open, so closing it here releases none of SQLite's locks.
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	var version [4]byte
	if n, _ := f.ReadAt(version[:], versionOffset); n == len(version) && binary.BigEndian.Uint32(version[:]) == openVersion {
		return &IncompleteError{Path: path}
	}
	return nil
}

// markOpened sets the open mark and checkpoints it into the file itself. It ignores failures: a
// full disk must not keep the gateway from starting, because retention may free space.
func (f *File) markOpened(tx *Tx) {
	f.marked = true
	if tx.run(markOpen) == nil {
		var busy, logged, checkpointed int64
		_ = tx.Get("pragma wal_checkpoint(passive)", nil, &busy, &logged, &checkpointed)
	}
}

// closeWriter removes the mark and closes the last connection, which checkpoints the
// write-ahead log and deletes it. If the mark cannot be removed, an empty log shows that
// nothing is missing.
func (f *File) closeWriter() error {
	if !f.marked {
		return f.write.Close()
	}
	f.marked = false
	if _, err := f.write.Exec(markClosed); err == nil {
		return f.write.Close()
	}
	closed := f.write.Close()
	wal, err := os.OpenFile(f.path+walSuffix, os.O_WRONLY|os.O_CREATE, 0o600)
	if err == nil {
		err = wal.Close()
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = nil // the directory is gone
	}
	return errors.Join(closed, err)
}
