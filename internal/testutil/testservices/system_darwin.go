package testservices

import (
	"fmt"
	"syscall"

	"golang.org/x/sys/unix"
)

// dieWithParent reports that macOS has no parent-death signal.
func dieWithParent(*syscall.SysProcAttr) bool { return false }

// state returns the letter that ps shows for the state of a process, or 0 if there is no such process.
func state(pid int) byte {
	const stopped, zombie = 4, 5 // SSTOP and SZOMB of sys/proc.h
	info, err := unix.SysctlKinfoProc("kern.proc.pid", pid)
	if err != nil {
		return 0
	}
	switch info.Proc.P_stat {
	case stopped:
		return 'T'
	case zombie:
		return 'Z'
	}
	return 'R'
}

// frozen returns an error unless the process has stopped. macOS suspends all its threads at once.
func frozen(pid int) error {
	if s := state(pid); s != 0 && s != 'T' {
		return fmt.Errorf("process %d is still in state %c", pid, s)
	}
	return nil
}

// children returns the ids of the processes whose parent is pid.
func children(pid int) []int {
	all, _ := unix.SysctlKinfoProcSlice("kern.proc.all") // every user may list them
	var found []int
	for i := range all {
		if int(all[i].Eproc.Ppid) == pid {
			found = append(found, int(all[i].Proc.P_pid))
		}
	}
	return found
}

// ephemeralStart returns the first port that the kernel gives to outgoing connections.
func ephemeralStart() int {
	const usual = 49152
	first, err := unix.SysctlUint32("net.inet.ip.portrange.first")
	if err != nil {
		return usual
	}
	return int(first)
}

// releaseSharedMemory leaves the segment of a killed PostgreSQL server alone, because only the Linux
// version can tell whether another server uses it.
func releaseSharedMemory(string) {}
