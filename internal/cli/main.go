// Package cli is the command line of the gateway: it parses flags, and implements the client and
// operator commands. Package app runs the server for dev and serve. Each command has a file NAMEcmd.go
// and a field in [commands].
package cli

import (
	"os"
	"os/signal"
	"syscall"
)

// Main runs the command that the process's arguments name, and returns the exit code.
func Main() int {
	// The first signal drains the gateway; the second ends it at once.
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	return run(os.Args[1:], &program{
		stdin: os.Stdin, stdout: os.Stdout, stderr: os.Stderr, environ: os.Environ(), signals: signals, path: os.Args[0],
	})
}
