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

func TestWithinEnforcesPromisesOnlyUnderBounds(t *testing.T) {
	const promised = time.Hour
	for _, c := range []struct {
		bounds string
		took   time.Duration
		fails  bool
	}{
		{"1", promised / 2, false},
		{"1", promised + time.Second, true},
		{"", promised + time.Second, false},
		{"", promised + HangGuard + time.Second, true},
	} {
		t.Setenv(boundsVariable, c.bounds)
		r := &recorder{TB: t}
		Within(r, promised, time.Now().Add(-c.took), "the operation")
		if r.failed != c.fails {
			t.Errorf("%s=%q, %v elapsed: failed is %v, want %v", boundsVariable, c.bounds, c.took, r.failed, c.fails)
		}
	}
}
