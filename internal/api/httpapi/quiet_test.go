package httpapi

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestStopWaitsForRequestsThatItWouldFail(t *testing.T) {
	const limit = 10 * time.Second
	for name, c := range map[string]struct {
		method           string
		ago, lasts, want time.Duration
	}{
		"no request":        {"", 0, 0, 0},
		"an ended request":  {"GET", 30 * time.Second, 0, 2 * time.Second},
		"an open stream":    {"GET", time.Minute, time.Hour, 2 * time.Second},
		"an open call":      {"POST", time.Minute, time.Minute + 5*time.Second, 5 * time.Second},
		"a call that hangs": {"POST", time.Minute, time.Hour, limit},
	} {
		synctest.Test(t, func(t *testing.T) {
			f := New(Options{})
			if c.method != "" {
				defer time.AfterFunc(c.lasts, f.activity.begin(c.method)).Stop()
			}
			time.Sleep(c.ago)
			ctx, cancel := context.WithTimeout(t.Context(), limit)
			defer cancel()
			began := time.Now()
			f.AwaitQuiet(ctx)
			if waited := time.Since(began); waited < c.want || waited > c.want+quietCheck {
				t.Errorf("%s: waited %v, want %v", name, waited, c.want)
			}
		})
	}
}
