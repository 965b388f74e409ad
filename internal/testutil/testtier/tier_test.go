package testtier

import (
	"testing"
	"time"
)

func TestSizeFollowsTheTier(t *testing.T) {
	for value, want := range map[string]int{"": 3, "1": 20} {
		t.Setenv(longVariable, value)
		if got := Size(3, 20); got != want {
			t.Errorf("%s=%q: size %d, want %d", longVariable, value, got, want)
		}
	}
}

// recorder is a test that records a failure instead of failing.
type recorder struct {
	testing.TB
	failed bool
}

func (r *recorder) Errorf(string, ...any) { r.failed = true }

func TestMeasureEnforcesItsLimitOnlyUnderBounds(t *testing.T) {
	for _, c := range []struct {
		bounds string
		took   time.Duration
		fails  bool
	}{
		{"1", time.Second, false},
		{"1", 2 * time.Second, true},
		{"", time.Hour, false},
	} {
		t.Setenv(boundsVariable, c.bounds)
		r := &recorder{TB: t}
		Measure(r, "the operation", c.took, time.Second)
		if r.failed != c.fails {
			t.Errorf("%s=%q, %v elapsed: failed is %v, want %v", boundsVariable, c.bounds, c.took, r.failed, c.fails)
		}
	}
}
