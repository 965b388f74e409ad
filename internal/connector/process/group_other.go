//go:build !unix

package process

import (
	"os"
	"os/exec"
)

// Without process groups and SIGTERM, the program kills only the command itself.

func startGuarded(cmd *exec.Cmd, _ bool, _ string) (guard, error) { return noGuard, cmd.Start() }

func signalCommand(p *os.Process) { _ = p.Kill() }

func signalGroup(p *os.Process, _ bool) { _ = p.Kill() }

func groupRuns(*os.Process) bool { return false }

func signalMember(*os.Process, int) (sent bool) { return false }

func memberRuns(*os.Process, int) bool { return false }
