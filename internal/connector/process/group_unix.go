//go:build unix

package process

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

// guardScript reads a group's id, and ends that group when its own input ends. The kernel closes that
// input however the program dies. The arguments are the tenths of a second before SIGTERM and SIGKILL,
// and a temporary directory to delete, which may be empty. A second line of input means that the program has
// sent SIGTERM itself.
const guardScript = `trap '' HUP INT TERM
read -r group || exit
first=TERM
while read -r _; do first=0; done
[ -z "$3" ] || rm -rf -- "$3"
for signal in "$first" KILL; do
	n=$1; shift
	while [ "$n" -gt 0 ]; do kill -s 0 -- "-$group" || exit; sleep 0.1; n=$((n - 1)); done
	kill -s "$signal" -- "-$group"
done`

// startGuarded starts the command in a process group of its own. A terminal's interrupt then reaches
// only the program, which can let running work finish first.
//
// A shell outside both groups guards it, because the parent-death signal reaches only the command itself.
// That signal is the fallback on a system without a shell.
func startGuarded(cmd *exec.Cmd, endsWithInput bool, tempDir string) (guard, error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	beforeTerm := "0"
	if endsWithInput {
		beforeTerm = "15"
	}
	shell := exec.Command("/bin/sh", "-c", guardScript, "aether-guard", beforeTerm, "15", tempDir)
	shell.Env, shell.SysProcAttr = []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}, &syscall.SysProcAttr{Setpgid: true}
	lifeline, err := shell.StdinPipe()
	if err != nil {
		return noGuard, err
	}
	if shell.Start() != nil {
		dieWithParent(cmd.SysProcAttr)
		return noGuard, cmd.Start()
	}
	dismiss := func() {
		_ = shell.Process.Kill() // it may have been killed
		_ = shell.Wait()         // it reports that signal
	}
	if err := cmd.Start(); err != nil {
		dismiss()
		return noGuard, err
	}
	_, _ = fmt.Fprintln(lifeline, cmd.Process.Pid) // fails only if the guard has been killed
	skipTerm := func() { _, _ = fmt.Fprintln(lifeline) }
	return guard{skipTerm: skipTerm, dismiss: dismiss}, nil
}

// signalCommand sends SIGTERM to the command alone.
func signalCommand(p *os.Process) {
	_ = p.Signal(syscall.SIGTERM) // it may have exited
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

// signalMember sends SIGTERM to one process, if that runs in the command's process group.
func signalMember(command *os.Process, pid int) (sent bool) {
	// On Linux the handle is opened before the check, so the signal cannot reach a later process with the same id.
	p, err := os.FindProcess(pid)
	if err != nil {
		return false
	}
	defer func() { _ = p.Release() }() // it cannot fail on Unix
	return memberRuns(command, pid) && p.Signal(syscall.SIGTERM) == nil
}

// memberRuns reports whether a process runs in the command's process group.
func memberRuns(command *os.Process, pid int) bool {
	group, err := syscall.Getpgid(pid)
	if err != nil || group != command.Pid {
		return false
	}
	// On Linux, a process that has exited stays in its group until its parent reaps it, which a script may never do.
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // other systems lack the file
	return !bytes.Contains(status, []byte("\nState:\tZ"))
}
