package postgres

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// privateCopy is [tempCopy] in memory, because a container may have no writable directory.
func privateCopy(content []byte) (path string, remove func(), err error) {
	fd, err := unix.MemfdCreate("aether-pem", unix.MFD_CLOEXEC)
	if err != nil {
		return tempCopy(content)
	}
	path = fmt.Sprintf("/proc/self/fd/%d", fd)
	remove = func() { _ = unix.Close(fd) }
	if os.WriteFile(path, content, 0o600) != nil { // /proc is not mounted
		remove()
		return tempCopy(content)
	}
	return path, remove, nil
}
