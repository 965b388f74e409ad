package sqlitefile

import (
	"errors"
	"fmt"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

var (
	// ErrInUse is returned by [Open] while another process, or another File of
	// this process, has the same file open.
	ErrInUse = errors.New("sqlitefile: another gateway uses this directory")
	// ErrClosed is returned by calls on a File that was closed.
	ErrClosed = errors.New("sqlitefile: closed")
	// ErrBroken is returned by all writes after a disk failure. The file's content is unknown
	// until it is reopened.
	ErrBroken = errors.New("sqlitefile: a disk write failed; reopen the file")
)

// PragmaError reports that a connection lacks a setting that durability or integrity depends
// on.
type PragmaError struct {
	// Name is the pragma; Want and Got are its values.
	Name, Want, Got string
}

func (e *PragmaError) Error() string {
	return fmt.Sprintf("sqlitefile: pragma %s is %q, not %q: refusing to use the file", e.Name, e.Got, e.Want)
}

// isFatal reports whether err leaves the content of the file unknown. After a failed sync the
// kernel may have dropped the pages that it could not write, so a later success proves nothing.
func isFatal(err error) bool {
	switch resultCode(err) {
	case sqlite3.SQLITE_IOERR, sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB:
		return true
	}
	return false
}

// resultCode returns the primary result code of SQLite in err, or SQLITE_OK if it has none.
func resultCode(err error) int {
	if e, ok := errors.AsType[*sqlite.Error](err); ok {
		return e.Code() & 0xff
	}
	return sqlite3.SQLITE_OK
}
