// Package process runs a command in a process group of its own, and ends the whole group: when it is
// told to, and when the calling program is killed. It also reaps the orphans of a container (reaper_linux.go).
// It knows no protocol.
package process

import (
	"io"
	"os/exec"
	"runtime"
	"time"
)

// OrphanTimeout is the longest that a group outlives a killed program.
const OrphanTimeout = 4 * time.Second

const pollInterval = 20 * time.Millisecond

// helperGrace is how long the helpers of a command that has exited get to notice that, before they count as left behind.
const helperGrace = 200 * time.Millisecond

// Group is a running command and the processes that it starts. It must be stopped.
type Group struct {
	// CommandFirst makes Stop send SIGTERM only to the command, and to the rest of the group once the command has exited.
	CommandFirst bool
	// OnLeftBehind, which may be nil, is called by Stop if the command exits at that signal before the rest of the group.
	OnLeftBehind func()

	cmd     *exec.Cmd
	input   io.Closer
	workers *pidFile // may be nil
	exited  chan struct{}
	guard   guard
}

// guard ends a group if the program dies.
type guard struct {
	// skipTerm leaves only SIGKILL to the guard, and dismiss ends the guard.
	skipTerm, dismiss func()
}

// noGuard is the guard on a system that cannot have one.
var noGuard = guard{skipTerm: func() {}, dismiss: func() {}}

// Start starts cmd and waits for it in the background. input is the writing end of the command's
// standard input, if the end of that input tells the command to exit; otherwise it is nil.
func Start(cmd *exec.Cmd, input io.Closer) (*Group, error) {
	return start(&Group{cmd: cmd, input: input})
}

// StartWorker is [Start] for a command that runs a worker, directly or behind a script. The worker appends its
// process id to the file in the variable AETHER_PID_FILE, and Stop then sends SIGTERM to the rest of the group only
// once the worker has exited. Without such a worker, the whole group gets the signal at once. That also holds if the
// file cannot be created, which warn reports.
func StartWorker(cmd *exec.Cmd, warn func(error)) (*Group, error) {
	workers, err := newPIDFile()
	if err != nil {
		warn(err)
		return Start(cmd, nil)
	}
	cmd.Env = append(cmd.Environ(), pidFileVariable+"="+workers.file.Name())
	return start(&Group{cmd: cmd, workers: workers})
}

func start(g *Group) (*Group, error) {
	g.exited = make(chan struct{})
	started := make(chan error)
	go func() {
		defer close(g.exited)
		// Linux ties the parent-death signal to the thread that started the command.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		var err error
		g.guard, err = startGuarded(g.cmd, g.input != nil, g.workers.directory())
		if started <- err; err == nil {
			_ = g.cmd.Wait() // ProcessState has the outcome
		}
	}()
	if err := <-started; err != nil {
		g.workers.remove()
		return nil, err
	}
	return g, nil
}

// Exited is closed when the command itself has exited. Its ProcessState is set then.
func (g *Group) Exited() <-chan struct{} { return g.exited }

// Stop ends the group and waits for it. It closes the input if there is one, then sends SIGTERM, then
// SIGKILL, and waits for up to patience after each of the first two. It reports whether SIGKILL was
// needed. It must be called once.
func (g *Group) Stop(patience time.Duration) (killed bool) {
	defer g.guard.dismiss()
	defer g.workers.remove()
	if g.input != nil {
		// The helpers of a command that has exited do not read the input.
		_ = g.input.Close() // it may be closed already
		select {
		case <-g.exited:
		case <-time.After(patience):
		}
	}
	deadline := time.Now().Add(patience)
	g.terminate(patience)
	// A wrapper, such as a shell, exits before the server that it has started.
	if killed = holdsAfter(time.Until(deadline), g.runs); killed {
		signalGroup(g.cmd.Process, true)
	}
	<-g.exited
	return killed
}

// terminate sends SIGTERM to each process at most once, because many programs end at once at a second one.
func (g *Group) terminate(patience time.Duration) {
	g.guard.skipTerm()
	deadline := time.Now().Add(patience)
	if g.CommandFirst && !g.hasExited() {
		signalCommand(g.cmd.Process)
		select {
		case <-g.exited:
		case <-time.After(patience):
			return
		}
		if holdsAfter(min(helperGrace, time.Until(deadline)/2), g.runs) && g.OnLeftBehind != nil {
			g.OnLeftBehind()
		}
	}
	for _, pid := range g.workers.read() {
		if !signalMember(g.cmd.Process, pid) {
			continue
		}
		if holdsAfter(time.Until(deadline), func() bool { return memberRuns(g.cmd.Process, pid) }) {
			return
		}
		break // a later process in the file was started by the worker
	}
	signalGroup(g.cmd.Process, false)
}

// holdsAfter waits for some time for a condition to end, and reports whether it still holds.
func holdsAfter(patience time.Duration, holds func() bool) bool {
	for deadline := time.Now().Add(patience); holds() && time.Now().Before(deadline); {
		time.Sleep(pollInterval)
	}
	return holds()
}

func (g *Group) runs() bool { return !g.hasExited() || groupRuns(g.cmd.Process) }

func (g *Group) hasExited() bool {
	select {
	case <-g.exited:
		return true
	default:
		return false
	}
}
