//go:build unix

package cli

import (
	"os"
	"syscall"
)

// inScript reports whether a program has started this process. An interactive shell makes each
// command the leader of a process group, and a script does not.
func inScript() bool { return syscall.Getpgrp() != os.Getpid() }
