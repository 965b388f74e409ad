package process

import (
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// InheritsOrphans reports whether the system makes this process the parent of the orphans among its descendants. It
// does that for a container's first process, and for a subreaper. An orphan that is not reaped stays in its
// process group, so [Group.Stop] would wait for it.
func InheritsOrphans() bool {
	var subreaper int32
	_, _, _ = unix.Syscall(unix.SYS_PRCTL, unix.PR_GET_CHILD_SUBREAPER, uintptr(unsafe.Pointer(&subreaper)), 0) // a failure leaves 0
	return os.Getpid() == 1 || subreaper != 0
}

// RunAsReaper starts this program again as a child, passes signals on to it, and reaps every process that exits. It
// returns the child's exit code. The work needs a process of its own, because a reaper would take the exit status of a
// command from package exec.
func RunAsReaper() (code int, err error) {
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP, syscall.SIGQUIT)
	defer signal.Stop(signals)
	self, err := os.Executable()
	if err != nil {
		return 0, fmt.Errorf("cannot find this program to start it again: %w", err)
	}
	// In a session of its own, the child gets a terminal's interrupt only from this process, and so only once.
	attributes := &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGKILL}
	runtime.LockOSThread() // Linux ties the parent-death signal to the thread
	defer runtime.UnlockOSThread()
	child, err := os.StartProcess(self, os.Args, &os.ProcAttr{Files: []*os.File{os.Stdin, os.Stdout, os.Stderr}, Sys: attributes})
	if err != nil {
		return 0, err
	}
	exits := make(chan os.Signal, 1)
	signal.Notify(exits, syscall.SIGCHLD)
	defer signal.Stop(exits)
	for {
		if code, exited := reap(child.Pid); exited {
			return code, nil
		}
		select {
		case s := <-signals:
			_ = child.Signal(s) // it may have exited
		case <-exits:
		}
	}
}

// reap collects the processes that have exited. If the child is among them, it returns that one's code as a shell does.
func reap(child int) (code int, exited bool) {
	for {
		var status syscall.WaitStatus
		pid, _ := syscall.Wait4(-1, &status, syscall.WNOHANG, nil) // it fails only if no child is left
		switch {
		case pid <= 0:
			return 0, false
		case pid == child && status.Signaled():
			return 128 + int(status.Signal()), true
		case pid == child:
			return status.ExitStatus(), true
		}
	}
}
