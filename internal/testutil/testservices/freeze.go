package testservices

import (
	"fmt"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

// Freeze stops a process with SIGSTOP and returns when all its threads stand. The
// signal alone promises nothing: the thread that is to take it may wait for a core,
// and until then the others go on serving.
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

// frozen names a thread of a process that still runs, if there is one.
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
