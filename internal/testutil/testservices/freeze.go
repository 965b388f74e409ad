package testservices

import (
	"syscall"
	"testing"
	"time"
)

// Freeze sends SIGSTOP to a process and waits until all its threads have stopped. Sending the
// signal is not enough: the thread that handles it may be waiting for a core while the others keep
// serving.
func Freeze(tb testing.TB, pid int) {
	tb.Helper()
	err := syscall.Kill(pid, syscall.SIGSTOP)
	if err == nil {
		err = poll(time.Minute, nil, func() error { return frozen(pid) })
	}
	if err != nil {
		tb.Fatalf("testservices: freeze process %d: %v", pid, err)
	}
}
