package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// DaemonOptions configure a [Daemon].
type DaemonOptions struct {
	// Program is a path, or a name in PATH or /usr/sbin.
	Program string
	// Env is added to PATH and HOME; nothing else is inherited.
	Args, Env []string
	// Files maps names to contents. They are written to the working directory.
	Files map[string]string
	// Port, if set, must accept connections on 127.0.0.1 before the daemon counts as started.
	Port int
	// Unprivileged is for a program that refuses to run as root.
	Unprivileged bool
}

// Daemon is any program that runs in the foreground until its test ends, in a directory of its own.
// Its methods are for the test's own goroutine.
type Daemon struct {
	tb      testing.TB
	command command
	port    int
	process *process
}

// StartDaemon starts a program. A failed test shows the end of its output.
func StartDaemon(tb testing.TB, o DaemonOptions) *Daemon {
	tb.Helper()
	d := &Daemon{tb: tb, port: o.Port}
	path, err := exec.LookPath(o.Program)
	if err != nil {
		if path, err = exec.LookPath("/usr/sbin/" + o.Program); err != nil {
			failAsMissing(tb, missing(o.Program))
		}
	}
	dir, err := newDir(filepath.Base(path))
	d.must(err)
	d.command = command{
		path: path, args: o.Args, dir: dir, log: filepath.Join(dir, "log"),
		env: append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}, o.Env...),
	}
	if o.Unprivileged {
		d.command.cred, err = postgresUser()
		d.must(err)
	}
	for name, text := range o.Files {
		d.must(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	tb.Cleanup(func() {
		if d.process != nil {
			d.process.kill()
		}
		if tb.Failed() {
			tb.Logf("testservices: %s said:\n%s", filepath.Base(path), logTail(d.command.log))
		}
		d.must(os.RemoveAll(dir))
	})
	d.Start()
	return d
}

func (d *Daemon) must(err error) {
	d.tb.Helper()
	if err != nil {
		d.tb.Fatalf("testservices: %s: %v", d.command.path, err)
	}
}

// Start starts the program again after it has ended.
func (d *Daemon) Start() {
	d.tb.Helper()
	var err error
	d.process, err = start(d.command)
	d.must(err)
	if d.port != 0 {
		d.must(d.process.await(testtier.HangGuard, func() error { return dial(d.port) }))
	}
}

// Signal sends a signal to the program.
func (d *Daemon) Signal(s syscall.Signal) { d.tb.Helper(); d.must(d.process.signal(s)) }

// PID returns the id of the process.
func (d *Daemon) PID() int { return d.process.pid }

// Ended reports whether the program has ended, and with which error.
func (d *Daemon) Ended() (bool, error) {
	if !d.process.exited() {
		return false, nil
	}
	return true, d.process.err
}

// Output returns everything that the program has printed.
func (d *Daemon) Output() string {
	d.tb.Helper()
	text, err := os.ReadFile(d.command.log)
	d.must(err)
	return string(text)
}
