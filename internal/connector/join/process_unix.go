//go:build unix

package join

import (
	"os"
	"os/exec"
	"syscall"
)

// isolate gives the command a process group of its own. A terminal's interrupt then reaches only the
// connector, which lets running calls finish first.
func isolate(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(cmd.SysProcAttr)
}

// signalGroup sends SIGTERM or SIGKILL to the command's process group.
func signalGroup(p *os.Process, kill bool) {
	signal := syscall.SIGTERM
	if kill {
		signal = syscall.SIGKILL
	}
	_ = syscall.Kill(-p.Pid, signal) // the group may be gone
}

// groupRuns reports whether the command's process group has a member.
func groupRuns(p *os.Process) bool { return syscall.Kill(-p.Pid, 0) == nil }
