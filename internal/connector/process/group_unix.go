//go:build unix

package process

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

// guardScript reads a group's id, and ends that group when its own input ends. The kernel closes that
// input however the program dies. The arguments are the tenths of a second before SIGTERM and SIGKILL.
const guardScript = `trap '' HUP INT TERM
read -r group || exit
read -r _
for signal in TERM KILL; do
	n=$1; shift
	while [ "$n" -gt 0 ]; do kill -s 0 -- "-$group" || exit; sleep 0.1; n=$((n - 1)); done
	kill -s "$signal" -- "-$group"
done`

// startGuarded starts the command in a process group of its own. A terminal's interrupt then reaches
// only the program, which can let running work finish first.
//
// A shell outside both groups guards it, because the parent-death signal reaches only the command itself.
// That signal is the fallback on a system without a shell.
func startGuarded(cmd *exec.Cmd, endsWithInput bool) (dismiss func(), err error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	beforeTerm := "0"
	if endsWithInput {
		beforeTerm = "15"
	}
	guard := exec.Command("/bin/sh", "-c", guardScript, "aether-guard", beforeTerm, "15")
	guard.Env, guard.SysProcAttr = []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}, &syscall.SysProcAttr{Setpgid: true}
	lifeline, err := guard.StdinPipe()
	if err != nil {
		return nil, err
	}
	if guard.Start() != nil {
		dieWithParent(cmd.SysProcAttr)
		return func() {}, cmd.Start()
	}
	dismiss = func() {
		_ = guard.Process.Kill() // it may have been killed
		_ = guard.Wait()         // it reports that signal
	}
	if err := cmd.Start(); err != nil {
		dismiss()
		return nil, err
	}
	_, _ = fmt.Fprintln(lifeline, cmd.Process.Pid) // fails only if the guard has been killed
	return dismiss, nil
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
