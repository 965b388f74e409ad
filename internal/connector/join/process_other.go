//go:build !unix

package join

import (
	"os"
	"os/exec"
)

// Without process groups and SIGTERM, the connector kills only the command itself.

func isolate(*exec.Cmd) {}

func signalGroup(p *os.Process, _ bool) { _ = p.Kill() }

func groupRuns(*os.Process) bool { return false }
