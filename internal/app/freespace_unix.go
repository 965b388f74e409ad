//go:build darwin || linux

package app

import "syscall"

// freeSpace returns the bytes that an ordinary user can still write to the file system of a path.
func freeSpace(path string) (int64, error) {
	var info syscall.Statfs_t
	err := syscall.Statfs(path, &info)
	return int64(info.Bavail * uint64(info.Bsize)), err
}
