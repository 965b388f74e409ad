package main

import (
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// dieWithParent returns the attributes of a child that the kernel kills when its starting thread ends.
func dieWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }

// cpuTime returns the CPU time, user and system, that a process has used.
func cpuTime(pid int) (time.Duration, error) {
	const schedulerClock = 2 // the clock's id is that of clock_getcpuclockid(3)
	var used unix.Timespec
	err := unix.ClockGettime(int32(^pid<<3|schedulerClock), &used)
	return time.Duration(used.Nano()), err
}
