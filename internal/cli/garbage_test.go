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
		if got := garbagePercent(c.liveMiB<<20, c.scannedMiB<<20); got != c.want {
			t.Errorf("%s: GOGC is %d, want %d", name, got, c.want)
		}
	}
}
