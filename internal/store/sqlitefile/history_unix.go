//go:build unix

package sqlitefile

import (
	"errors"
	"fmt"

	"golang.org/x/sys/unix"
)

// fileFacts returns the inode of a database, and the ctime of its marker.
func fileFacts(database, marker string) (string, error) {
	var d, m unix.Stat_t
	err := errors.Join(unix.Stat(database, &d), unix.Stat(marker, &m))
	return fmt.Sprint(d.Ino, m.Ctim), err
}
