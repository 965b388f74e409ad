package testservices

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

// dieWithParent asks the kernel to kill a child when the thread that started it ends, and reports
// whether the kernel can.
func dieWithParent(attr *syscall.SysProcAttr) bool {
	attr.Pdeathsig = syscall.SIGKILL
	return true
}

// state returns the letter that ps shows for the state of a process, or 0 if there is no such process.
func state(pid int) byte { return stateIn(fmt.Sprintf("/proc/%d/stat", pid)) }

// stateIn reads the state of a process or a thread from its stat file.
func stateIn(file string) byte {
	b, err := os.ReadFile(file)
	if err != nil {
		return 0
	}
	// The name in parentheses may contain any character. A space and the state follow it.
	after := b[bytes.LastIndexByte(b, ')')+1:]
	if len(after) < 2 {
		return 0
	}
	return after[1]
}

// frozen returns an error that names a running thread of the process, or nil if all have stopped.
func frozen(pid int) error {
	files, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", pid))
	if err != nil {
		return err
	}
	for _, file := range files {
		if s := stateIn(file); s != 0 && s != 'T' {
			return fmt.Errorf("%s: still in state %c", file, s)
		}
	}
	return nil
}

// children returns the ids of the processes whose parent is pid.
func children(pid int) []int {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	var found []int
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			continue // the thread is gone
		}
		for field := range strings.FieldsSeq(string(b)) {
			if child, err := strconv.Atoi(field); err == nil {
				found = append(found, child)
			}
		}
	}
	return found
}

// ephemeralStart returns the first port that the kernel gives to outgoing connections.
func ephemeralStart() int {
	const usual = 32768
	b, err := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range")
	if err != nil {
		return usual
	}
	var low, high int
	if _, err := fmt.Sscan(string(b), &low, &high); err != nil {
		return usual
	}
	return low
}
