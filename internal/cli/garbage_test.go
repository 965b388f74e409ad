package cli

import "testing"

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
