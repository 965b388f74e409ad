//go:build integration

package app

import (
	"context"
	"math"
	"runtime"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyACrowdGetsAReserve(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		liveMiB, scannedMiB uint64
		want                int
	}{
		"before the first collection": {0, 0, 0},
		"few sessions":                {30, 30, 0},
		"mostly buffers":              {500, 50, 0},
		"a crowd and its stacks":      {400, 500, 100},
		"a crowd with full buffers":   {2000, 500, 25},
	} {
		if got := reservePercent(heap{live: c.liveMiB << 20, scanned: c.scannedMiB << 20}); got != c.want {
			t.Errorf("%s: the reserve is %d%%, want %d%%", name, got, c.want)
		}
	}
}

func TestAPlannedCollectionWaitsForItsSize(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 1050*time.Millisecond)
		defer cancel()
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		collectAt(ctx, 1)
		runtime.ReadMemStats(&after)
		if after.NumForcedGC == before.NumForcedGC || ctx.Err() != nil {
			t.Error("no collection has started at its size")
		}
		collectAt(ctx, math.MaxUint64)
		if ctx.Err() == nil {
			t.Error("a collection has started below its size")
		}
	})
}

func TestBuffersGetLittleGarbageHeadroom(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		liveMiB, scannedMiB uint64
		want                int
	}{
		"before the first collection": {0, 0, 100},
		"a small heap":                {8, 1, 100},
		"a heap of pointers":          {500, 500, 100},
		"some buffers":                {32, 4, 50},
		"mostly buffers":              {500, 4, 25},
	} {
		if got := garbagePercent(heap{live: c.liveMiB << 20, scanned: c.scannedMiB << 20}); got != c.want {
			t.Errorf("%s: GOGC is %d, want %d", name, got, c.want)
		}
	}
}

func TestOnlyABusySmallHeapGetsMoreHeadroom(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		liveMiB, mibPerSecond uint64
		want                  int
	}{
		"idle":                        {10, 0, 100},
		"light load":                  {10, 20, 100},
		"busy":                        {10, 100, 500},
		"very busy":                   {16, 1000, 400},
		"a large heap":                {500, 1000, 100},
		"before the first collection": {0, 1000, 1600},
	} {
		if got := busyPercent(heap{live: c.liveMiB << 20, rate: float64(c.mibPerSecond << 20)}); got != c.want {
			t.Errorf("%s: GOGC is %d, want %d", name, got, c.want)
		}
	}
}

func TestBusyDevGetsHeadroomForSessionsButNotForBuffers(t *testing.T) {
	t.Parallel()
	for scannedMiB, want := range map[uint64]int{4: 50, 24: 200} {
		if got := garbagePercent(heap{live: 32 << 20, scanned: scannedMiB << 20, rate: 1 << 30}); got != want {
			t.Errorf("%d MiB scanned: GOGC is %d, want %d", scannedMiB, got, want)
		}
	}
}
