package testservices

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// releaseSharedMemory removes the System V segment that a killed PostgreSQL server leaves behind.
// The server uses the small segment to detect a running instance, and the machine allows only a
// limited number of segments. The server records the key and id in a file, which it removes on a
// clean shutdown.
func releaseSharedMemory(data string) {
	b, err := os.ReadFile(filepath.Join(data, "postmaster.pid"))
	if err != nil {
		return
	}
	lines := strings.Split(string(b), "\n")
	const keyAndID = 6
	if len(lines) <= keyAndID {
		return
	}
	fields := strings.Fields(lines[keyAndID])
	if len(fields) != 2 {
		return
	}
	id, err := strconv.Atoi(fields[1])
	if err != nil {
		return
	}
	// The kernel rarely reuses an id. If a process is attached, however, the segment now belongs to
	// another server.
	if attached(id) {
		return
	}
	_, _, _ = syscall.Syscall(syscall.SYS_SHMCTL, uintptr(id), ipcRemove, 0)
}

const ipcRemove = 0 // IPC_RMID

// attached reports whether a process uses a segment, according to the kernel's table.
func attached(id int) bool {
	b, err := os.ReadFile("/proc/sysvipc/shm")
	if err != nil {
		return true
	}
	for line := range strings.Lines(string(b)) {
		// key shmid perms size cpid lpid nattch ...
		fields := strings.Fields(line)
		if len(fields) > 6 && fields[1] == strconv.Itoa(id) {
			return fields[6] != "0"
		}
	}
	return true // no such segment: nothing to remove
}
