//go:build integration

package testservices

import (
	"testing"
)

func FuzzStreamState(f *testing.F) {
	f.Add([]byte{0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 'h', 0, 0, 0, 9, 0, 0, 0, 1, 0, 1, 's', 0, 1, 0, 0, 0, 0, 0, 0})
	f.Fuzz(func(t *testing.T, b []byte) {
		s, err := parseStreamState(b)
		if err == nil && len(s.replicas) > len(b)/2 {
			t.Errorf("%d replicas in %d bytes", len(s.replicas), len(b))
		}
	})
}
