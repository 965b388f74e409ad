// Package process runs a command in a process group of its own, and ends the whole group: when it is
// told to, and when the calling program is killed. It knows no protocol.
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

	cmd    *exec.Cmd
	input  io.Closer
	exited chan struct{}
	guard  guard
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
	g := &Group{cmd: cmd, input: input, exited: make(chan struct{})}
	started := make(chan error)
	go func() {
		defer close(g.exited)
		// Linux ties the parent-death signal to the thread that started the command.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		var err error
		g.guard, err = startGuarded(cmd, input != nil)
		if started <- err; err == nil {
			_ = cmd.Wait() // ProcessState has the outcome
		}
	}()
	if err := <-started; err != nil {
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
	if killed = g.runsAfter(time.Until(deadline)); killed {
		signalGroup(g.cmd.Process, true)
	}
	<-g.exited
	return killed
}

// terminate sends SIGTERM to each process at most once, because many programs end at once at a second one.
func (g *Group) terminate(patience time.Duration) {
	g.guard.skipTerm()
	if g.CommandFirst && !g.hasExited() {
		deadline := time.Now().Add(patience)
		signalCommand(g.cmd.Process)
		select {
		case <-g.exited:
		case <-time.After(patience):
			return
		}
		if g.runsAfter(min(helperGrace, time.Until(deadline)/2)) && g.OnLeftBehind != nil {
			g.OnLeftBehind()
		}
	}
	signalGroup(g.cmd.Process, false)
}

// runsAfter waits for some time for the whole group to end, and reports whether it still runs.
func (g *Group) runsAfter(patience time.Duration) bool {
	for deadline := time.Now().Add(patience); g.runs() && time.Now().Before(deadline); {
		time.Sleep(pollInterval)
	}
	return g.runs()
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
