package delay

import (
	"context"
	"math"
	"testing"
	"testing/synctest"
	"time"
)

func TestSleepEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if !Sleep(ctx, 999*time.Millisecond) || Sleep(ctx, time.Hour) || time.Since(began) != time.Second {
			t.Errorf("wrong results after %v", time.Since(began))
		}
	})
}

func TestExponentialGrowsToItsMaximum(t *testing.T) {
	const s = time.Second
	for _, c := range []struct {
		e    Exponential
		n    int
		want time.Duration
	}{
		{Exponential{First: s, Max: 5 * s}, -1, s},
		{Exponential{First: s, Max: 5 * s}, 0, s},
		{Exponential{First: s, Max: 5 * s}, 2, 4 * s},
		{Exponential{First: s, Max: 5 * s}, 3, 5 * s},
		{Exponential{First: 4 * s, Max: 60 * s, Factor: 1.5}, 2, 9 * s},
		{Exponential{First: s, Max: math.MaxInt64}, math.MaxInt, math.MaxInt64},
		{Exponential{Max: s}, math.MaxInt, 0},
	} {
		if got := c.e.Delay(c.n); got != c.want {
			t.Errorf("%+v.Delay(%d) = %v, want %v", c.e, c.n, got, c.want)
		}
	}
}

func TestJitterShortensADelayByUpToItsShare(t *testing.T) {
	for _, jitter := range []float64{0.2, 1} {
		e := Exponential{First: time.Second, Max: time.Second, Jitter: jitter}
		least, most := 1.0, 0.0
		for range 1000 {
			cut := (1 - e.Delay(3).Seconds()) / jitter
			least, most = min(least, cut), max(most, cut)
		}
		if least < 0 || least > 0.1 || most < 0.9 || most > 1 {
			t.Errorf("jitter %v takes off %v to %v of its share, want 0 to 1", jitter, least, most)
		}
	}
}
