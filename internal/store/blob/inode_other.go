//go:build !unix

package blob

import "io/fs"

// inodeNumber is the same for all directories, so only a missing one counts as away.
func inodeNumber(fs.FileInfo) uint64 { return 0 }
