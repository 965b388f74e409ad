package testservices

import (
	"fmt"
	"path/filepath"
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

// frozen returns an error that names a running thread of the process, or nil if all have stopped.
func frozen(pid int) error {
	files, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", pid))
	if err != nil {
		return err
	}
	for _, file := range files {
		if s := stateOf(file); s != 0 && s != 'T' {
			return fmt.Errorf("%s: still in state %c", file, s)
		}
	}
	return nil
}
