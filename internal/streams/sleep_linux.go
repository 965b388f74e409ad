package streams

import (
	"syscall"
	"time"
)

// shortSleep sleeps for less than a millisecond. Go's timers cannot, because the runtime waits for
// events in whole milliseconds.
func shortSleep(d time.Duration) {
	rest := syscall.NsecToTimespec(int64(d))
	for syscall.Nanosleep(&rest, &rest) == syscall.EINTR {
	}
}
