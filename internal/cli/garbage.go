package cli

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"
)

// Bounds of the garbage that dev allows between two collections.
const (
	minGarbageBytes   = 16 << 20
	minGarbagePercent = 25
	busyPerScanned    = 4 // bytes under load, for each scanned byte
)

// Under load, serve allows as much garbage as it makes in busyInterval, up to maxBusyBytes.
const (
	busyInterval = 500 * time.Millisecond
	maxBusyBytes = 64 << 20
)

// heap describes the heap after a collection.
type heap struct {
	live, scanned uint64  // scanned bytes hold pointers
	rate          float64 // bytes allocated per second since the collection before
}

// garbagePercent returns the GOGC value of dev. By default Go doubles the memory of full buffers.
// A collection costs time only for the scanned bytes, so message buffers need little headroom.
// Under load it allows more, because a burst on many sessions allocates an I/O buffer for each.
func garbagePercent(h heap) int {
	garbage := max(h.scanned, minGarbageBytes, min(busyPerScanned*h.scanned, h.busyBytes()))
	return min(max(int(100*garbage/max(h.live, 1)), minGarbagePercent), busyPercent(h))
}

func (h heap) busyBytes() uint64 { return uint64(min(h.rate*busyInterval.Seconds(), maxBusyBytes)) }

// busyPercent returns the GOGC value of serve. By default Go collects a small, busy heap many times a
// second, which takes a sixth of the gateway's CPU time.
func busyPercent(h heap) int {
	const leastHeap = 4 << 20 // Go multiplies this by GOGC too
	return max(int(100*h.busyBytes()/max(h.live, leastHeap)), 100)
}

var garbageOnce sync.Once

// adaptGarbage sets GOGC after each collection, for the life of the process. A GOGC variable takes
// precedence.
func adaptGarbage(percent func(heap) int) {
	if os.Getenv("GOGC") == "" {
		garbageOnce.Do(func() { collected(collection{percentOf: percent, percent: 100, at: time.Now()}) })
	}
}

type collection struct {
	percentOf func(heap) int
	percent   int
	at        time.Time
	allocated uint64
	release   *time.Timer // nil unless percent is above the default
}

func collected(last collection) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}, {Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(samples)
	now := collection{percentOf: last.percentOf, at: time.Now(), allocated: samples[2].Value.Uint64()}
	h := heap{live: samples[0].Value.Uint64(), scanned: samples[1].Value.Uint64()}
	if last.allocated > 0 {
		h.rate = float64(now.allocated-last.allocated) / max(now.at.Sub(last.at), time.Millisecond).Seconds()
	}
	// Each change stops the world, so the value moves in steps.
	now.percent = now.percentOf(h) / 5 * 5
	if now.percent != last.percent {
		debug.SetGCPercent(now.percent)
	}
	// Without this, the garbage of a burst would stay until the runtime's collection after two minutes.
	if last.release != nil {
		last.release.Stop()
	}
	if now.percent > 100 {
		now.release = time.AfterFunc(2*busyInterval, debug.FreeOSMemory)
	}
	runtime.AddCleanup(new(*byte), collected, now)
}
