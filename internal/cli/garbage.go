package cli

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// Bounds of the garbage that dev allows between two collections.
const (
	minGarbageBytes   = 16 << 20
	minGarbagePercent = 25
)

// garbagePercent returns the GOGC value for a live heap of which scanned bytes hold pointers.
// A collection costs time only for those bytes, so message buffers need little headroom.
func garbagePercent(live, scanned uint64) int {
	return int(min(max(100*max(scanned, minGarbageBytes)/max(live, 1), minGarbagePercent), 100))
}

// limitGarbage applies garbagePercent after each collection, for the life of the process.
// By default Go doubles the memory of full buffers. A GOGC variable takes precedence.
var limitGarbage = sync.OnceFunc(func() {
	if os.Getenv("GOGC") == "" {
		adaptGarbage(100)
	}
})

func adaptGarbage(current int) {
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}}
	metrics.Read(heap)
	// Each change stops the world, so the value moves in steps.
	percent := garbagePercent(heap[0].Value.Uint64(), heap[1].Value.Uint64()) / 5 * 5
	if percent != current {
		debug.SetGCPercent(percent)
	}
	runtime.AddCleanup(new(*byte), adaptGarbage, percent)
}
