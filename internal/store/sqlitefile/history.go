package sqlitefile

import (
	"crypto/rand"
	"fmt"
	"os"
)

// markerSuffix names the empty file whose creation begins the history of a database. Backups omit it.
const markerSuffix = ".history"

// bootID differs after each start of a Linux kernel.
const bootID = "/proc/sys/kernel/random/boot_id"

// History returns facts that differ after the file was restored or replaced, and that outlast the process. They are
// empty for a file that is only open for reading.
func (f *File) History() string { return f.history }

// readHistory returns [File.History]. No copy of the marker keeps its ctime. A database that is moved in beside the
// marker has another inode, and a restored disk, which keeps both, follows a boot.
func readHistory(path string) string {
	marker, err := os.OpenFile(path+markerSuffix, os.O_RDONLY|os.O_CREATE, 0o600)
	if err == nil {
		_ = marker.Close()
	}
	facts, err := fileFacts(path, path+markerSuffix)
	if err != nil { // a full disk must not prevent the start, and a needless change loses nothing
		return rand.Text()
	}
	boot, _ := os.ReadFile(bootID) // other systems lack it
	return fmt.Sprintf("%s %s", facts, boot)
}
