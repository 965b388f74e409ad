//go:build unix && (!linux || race)

package socket

import "syscall"

// These are ordinary system calls. The race detector learns from them that a read follows a write.

func read(fd uintptr, p []byte) (int, error) { return syscall.Read(int(fd), p) }

// write writes a prefix of parts.
func write(fd uintptr, parts [][]byte) (int, error) { return syscall.Write(int(fd), parts[0]) }
