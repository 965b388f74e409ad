//go:build !linux

package streams

import "time"

// shortSleep sleeps for at least d.
func shortSleep(d time.Duration) { time.Sleep(d) }
