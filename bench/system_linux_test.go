package main

import (
	"os"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestCPUTimeAgreesWithTheOwnClock(t *testing.T) {
	t.Parallel()
	own := func() time.Duration {
		var used unix.Timespec
		if err := unix.ClockGettime(unix.CLOCK_PROCESS_CPUTIME_ID, &used); err != nil {
			t.Fatal(err)
		}
		return time.Duration(used.Nano())
	}
	const unaccounted = 100 * time.Millisecond // of threads that are running
	before := own()
	got, err := cpuTime(os.Getpid())
	if after := own(); err != nil || got <= 0 || got < before-unaccounted || got > after+unaccounted {
		t.Errorf("got %v (%v), want %v to %v", got, err, before, after)
	}
}
