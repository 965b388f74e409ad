package app

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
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

// reservePercent returns what a heap of many sessions adds to GOGC. Go starts a collection shortly
// before the heap's limit, and makes each goroutine that allocates help to finish it in time. With a
// crowd, that stalls the gateway for seconds. So the gateway starts the collection itself at the usual
// size, and the reserve lets it run in the background.
func reservePercent(h heap) int {
	const crowdBytes = 96 << 20 // about 4,000 sessions
	if h.scanned < crowdBytes {
		return 0
	}
	return int(100 * h.scanned / max(h.live, h.scanned))
}

// collectAt starts a collection when the process has allocated so many bytes in all, unless ctx ends first.
func collectAt(ctx context.Context, allocated uint64) {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	for delay.Sleep(ctx, 100*time.Millisecond) {
		metrics.Read(sample)
		if sample[0].Value.Uint64() >= allocated {
			runtime.GC()
			return
		}
	}
}

var garbageOnce sync.Once

// adaptGarbage sets GOGC after each collection, for the life of the process. A GOGC variable takes
// precedence. After ctx has ended, the gateway starts no collection, because a drain needs the CPU time.
func adaptGarbage(ctx context.Context, percent func(heap) int) {
	if os.Getenv("GOGC") == "" {
		garbageOnce.Do(func() { collected(ctx, collection{percentOf: percent, percent: 100, at: time.Now()}) })
	}
}

type collection struct {
	percentOf func(heap) int
	percent   int
	at        time.Time
	allocated uint64
	cancel    func() // cancels the next collection that the gateway has planned; may be nil
}

func collected(ctx context.Context, last collection) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}, {Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(samples)
	now := collection{percentOf: last.percentOf, at: time.Now(), allocated: samples[2].Value.Uint64()}
	h := heap{live: samples[0].Value.Uint64(), scanned: samples[1].Value.Uint64()}
	if last.allocated > 0 {
		h.rate = float64(now.allocated-last.allocated) / max(now.at.Sub(last.at), time.Millisecond).Seconds()
	}
	// Each change stops the world, so the value moves in steps.
	usual, reserve := now.percentOf(h)/5*5, reservePercent(h)/5*5
	now.percent = usual + reserve
	if now.percent != last.percent {
		debug.SetGCPercent(now.percent)
	}
	if last.cancel != nil {
		last.cancel()
	}
	switch {
	case reserve > 0:
		waiting, cancel := context.WithCancel(ctx)
		now.cancel = cancel
		go collectAt(waiting, now.allocated+max(h.live, h.scanned)*uint64(usual)/100)
	case usual > 100:
		// Without this, the garbage of a burst would stay until the runtime's collection after two minutes.
		release := time.AfterFunc(2*busyInterval, debug.FreeOSMemory)
		now.cancel = func() { release.Stop() }
	}
	runtime.AddCleanup(new(*byte), func(c collection) { collected(ctx, c) }, now)
}
