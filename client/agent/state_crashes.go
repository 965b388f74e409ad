package agent

import (
	"context"
	"fmt"
)

// A timer's handler can end the whole process, which only costs its task an attempt. From the third attempt on, the
// gateway gives a host few such agents at a time, and the agent counts the run in its record before it calls the
// handler. A timer with too many runs that never returned fails instead of running. Each of its later tries is one run.

const (
	suspectAttempt = 3
	maxCrashes     = 3
	// crashFailures makes the first backoff about a minute, in which the host's other agents can finish their work.
	crashFailures = 6
)

var errCrashes = fmt.Errorf("its handler has not returned in %d runs in a row, so it probably ends the process", maxCrashes)

// countCrash stores a run as a crash if the timer is a suspect. The commit after the handler takes that back.
func (r *timerRun) countCrash(ctx context.Context, name string) error {
	t := r.record.Timers[name]
	if !r.suspect && t.Crashes == 0 {
		return nil
	}
	t.Crashes++
	next := r.record.successor()
	next.Timers[name] = t
	return r.store(ctx, next, r)
}
