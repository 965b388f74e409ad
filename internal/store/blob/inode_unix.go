//go:build unix

package blob

import (
	"io/fs"
	"syscall"
)

func inodeNumber(info fs.FileInfo) uint64 { return info.Sys().(*syscall.Stat_t).Ino }
