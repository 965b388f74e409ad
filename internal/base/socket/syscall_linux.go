//go:build !race

package socket

import (
	"syscall"
	"unsafe"
)

// maxParts bounds the buffers of one system call.
const maxParts = 64

func read(fd uintptr, p []byte) (int, error) {
	return result(syscall.RawSyscall(syscall.SYS_READ, fd, uintptr(unsafe.Pointer(unsafe.SliceData(p))), uintptr(len(p))))
}

// write writes a prefix of parts.
func write(fd uintptr, parts [][]byte) (int, error) {
	if len(parts) == 1 {
		return result(syscall.RawSyscall(syscall.SYS_WRITE, fd, uintptr(unsafe.Pointer(unsafe.SliceData(parts[0]))), uintptr(len(parts[0]))))
	}
	var vectors [maxParts]syscall.Iovec
	n := min(len(parts), maxParts)
	for i, p := range parts[:n] {
		vectors[i].Base = unsafe.SliceData(p)
		vectors[i].SetLen(len(p))
	}
	return result(syscall.RawSyscall(syscall.SYS_WRITEV, fd, uintptr(unsafe.Pointer(&vectors)), uintptr(n)))
}

func result(n, _ uintptr, errno syscall.Errno) (int, error) {
	if errno != 0 {
		return 0, errno
	}
	return int(n), nil
}
