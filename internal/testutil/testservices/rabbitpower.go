package testservices

import (
	"os"
	"path/filepath"
)

// Synced treats the streams' files as written to disk up to their present sizes. powerFails kills
// the node and cuts the files back to those sizes, as the loss of the page cache does.
func (b *Broker) Synced() (powerFails func()) {
	tb := b.own()
	tb.Helper()
	files, err := filepath.Glob(b.path("mnesia/*/stream/*/*"))
	if err != nil || len(files) == 0 {
		tb.Fatalf("find the files of the streams: %d found, %v", len(files), err)
	}
	sizes := map[string]int64{}
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil {
			tb.Fatal(err)
		}
		sizes[file] = info.Size()
	}
	return func() {
		tb.Helper()
		b.Kill()
		for file, size := range sizes {
			if err := os.Truncate(file, size); err != nil {
				tb.Fatal(err)
			}
		}
	}
}
