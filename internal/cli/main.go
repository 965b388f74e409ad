// Package cli is the command line of the gateway: it parses flags, and implements the client and
// operator commands. Package app runs the server for dev and serve. Each command has a file NAMEcmd.go
// and a field in [commands].
package cli

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"

	supervised "github.com/aether-gateway/gateway/internal/connector/process"
)

// Main runs the command that the process's arguments name, and returns the exit code.
func Main() int {
	startsProcesses := len(os.Args) > 1 && (os.Args[1] == "run" || os.Args[1] == "join")
	if startsProcesses && supervised.InheritsOrphans() {
		code, err := supervised.RunAsReaper()
		if err == nil {
			return code
		}
		fmt.Fprintf(os.Stderr, "gateway: warning: orphaned processes will not be reaped: %v\n", err)
	}
	// The first signal drains the gateway; the second ends it at once.
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	return run(os.Args[1:], &program{
		stdin: os.Stdin, stdout: os.Stdout, stderr: os.Stderr, environ: os.Environ(), signals: signals, path: os.Args[0],
	})
}
