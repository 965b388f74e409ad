package testservices

import (
	"io"
	"os/exec"
	"strconv"
	"syscall"
)

// guard is a shell that kills a process group when this test binary dies. It serves on a system
// without a parent-death signal.
type guard struct {
	shell    *exec.Cmd
	lifeline io.Closer // the shell's input, which the kernel closes however the test binary ends
}

func startGuard(group int) (*guard, error) {
	// Both commands are built in, so the shell needs no PATH.
	shell := exec.Command("/bin/sh", "-c", `read -r _; kill -s KILL -- "-$1"`, "guard", strconv.Itoa(group))
	shell.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C must not reach it
	lifeline, err := shell.StdinPipe()
	if err != nil {
		return nil, err
	}
	return &guard{shell: shell, lifeline: lifeline}, shell.Start()
}

// dismiss ends the shell, and leaves the group alone.
func (g *guard) dismiss() {
	_ = g.shell.Process.Kill() // it may have ended
	_ = g.shell.Wait()         // it reports that signal
	g.lifeline.Close()
}
