//go:build unix

package process

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestMain makes the test binary a program that supervises a script, if it is asked to.
func TestMain(m *testing.M) {
	if len(os.Args) != 5 || os.Args[1] != "supervise" {
		os.Exit(m.Run())
	}
	patience, err := time.ParseDuration(os.Args[4])
	if err != nil {
		panic(err)
	}
	cmd := exec.Command("/bin/sh", "-c", os.Args[3])
	cmd.Env, cmd.Stdout = []string{"PATH=/usr/bin:/bin"}, os.Stdout
	var input io.Closer
	if os.Args[2] == "input" {
		input, _ = cmd.StdinPipe()
	}
	var g *Group
	if os.Args[2] == "worker" {
		g, err = StartWorker(cmd, func(err error) { panic(err) })
	} else {
		g, err = Start(cmd, input)
	}
	if err != nil {
		panic(err)
	}
	g.CommandFirst = os.Args[2] == "command"
	_, _ = os.Stdout.WriteString("ready\n")
	os.Stdout.Close() // the output now ends with the group
	_, _ = io.Copy(io.Discard, os.Stdin)
	g.Stop(patience)
}

// shortPatience is for a stop that must run out of patience.
const shortPatience = 2 * time.Second

func TestTheWholeGroupEnds(t *testing.T) {
	for name, c := range map[string]struct{ mode, script, want string }{
		"below a shell":               {"none", `sh -c 'echo ready; sleep 600; :'; :`, ""},
		"ignores SIGTERM":             {"none", `trap '' TERM; sh -c 'echo ready; sleep 600; :'; :`, ""},
		"the command ignores SIGTERM": {"command", `trap '' TERM; echo ready; sleep 600; :`, ""},
		"the worker ignores SIGTERM":  {"worker", `trap '' TERM; ` + announce + `; echo ready; sleep 600; :`, ""},
		"saves at the end":            {"input", `echo ready; cat; echo saved`, "saved\n"},
		"ignores the input":           {"input", `echo ready; sleep 600; :`, ""},
		"leaves a helper too":         {"input", `sleep 600 & echo ready; cat`, ""},
	} {
		for _, end := range []string{"stopped", "killed"} {
			t.Run(name+"/"+end, func(t *testing.T) {
				t.Parallel()
				output, write, err := os.Pipe()
				if err != nil {
					t.Fatal(err)
				}
				defer output.Close()
				patience := shortPatience
				if c.want != "" { // the script must have the time to write
					patience = testtier.HangGuard
				}
				program := exec.Command(os.Args[0], "supervise", c.mode, c.script, patience.String())
				temp := t.TempDir()
				program.Env, program.Stdout = append(program.Environ(), "TMPDIR="+temp), write
				stop, _ := program.StdinPipe()
				if err := program.Start(); err != nil {
					t.Fatal(err)
				}
				write.Close()
				_ = output.SetReadDeadline(time.Now().Add(testtier.HangGuard))
				lines := bufio.NewReader(output)
				for range 2 { // the program and the script
					if _, err := lines.ReadString('\n'); err != nil {
						t.Error(err)
					}
				}
				if end == "killed" {
					_ = program.Process.Kill()
				} else {
					stop.Close()
				}
				// The output ends when the last member of the group has exited.
				if rest, err := io.ReadAll(lines); err != nil || string(rest) != c.want {
					t.Errorf("the group wrote %q and ended with %v; want %q", rest, err, c.want)
				}
				_ = program.Wait() // it may report the kill
				if left, _ := os.ReadDir(temp); len(left) > 0 {
					t.Errorf("%s is left in the temporary directory", left[0].Name())
				}
			})
		}
	}
}

// idle is the end of a script that runs until a signal ends it.
const idle = `echo ready; while :; do sleep 0.05; done`

// announce makes a shell the worker of its group, as an SDK does.
const announce = `echo $$ >>"$AETHER_PID_FILE"`

// converter is a worker that waits for a subprocess when it gets SIGTERM. The subprocess uses an SDK too.
const converter = `sh -c '` + announce + `; trap "touch signalled; wait; echo stopped; exit" TERM
	sh -c "echo \$\$ >>$AETHER_PID_FILE; echo ready; until [ -e signalled ]; do sleep 0.05; done; echo converted" & wait'`

// outputAfterStop stops a script when it is ready, and returns what the group writes from then on.
// If killed is set, it kills the program as soon as the script has written something.
func outputAfterStop(t *testing.T, mode, script string, patience time.Duration, killed bool) string {
	t.Helper()
	program := exec.CommandContext(t.Context(), os.Args[0], "supervise", mode, script, patience.String())
	program.Dir = t.TempDir()
	program.Env = append(program.Environ(), "TMPDIR=.")
	stop, _ := program.StdinPipe()
	output, _ := program.StdoutPipe()
	if err := program.Start(); err != nil {
		t.Fatal(err)
	}
	defer program.Wait()
	defer program.Process.Kill() // Stop also waits until init has reaped the orphans
	lines := bufio.NewReader(output)
	for range 2 { // the program and the script
		lines.ReadString('\n')
	}
	stop.Close()
	if killed {
		lines.Peek(1)
		program.Process.Kill()
	}
	rest, err := io.ReadAll(lines)
	if err != nil {
		t.Fatalf("the group wrote %q and ended with %v", rest, err)
	}
	return string(rest)
}

func TestWhoGetsSIGTERM(t *testing.T) {
	for name, c := range map[string]struct {
		mode, script, want string
		killed             bool
	}{
		"a subprocess finishes": {mode: "command", want: "converted\nstopped\n", script: `trap 'touch signalled; wait; echo stopped; exit' TERM
			sh -c 'echo ready; until [ -e signalled ]; do sleep 0.05; done; echo converted' & wait`},
		"the rest follows the command": {mode: "command", want: "stopped\n", script: `sh -c 'trap "echo stopped; exit" TERM; ` + idle + `'; :`},
		"a worker":                     {mode: "worker", want: "converted\nstopped\n", script: "exec " + converter},
		"a worker behind a script":     {mode: "worker", want: "converted\nstopped\n", script: converter + "; :"},
		"a worker behind a trap":       {mode: "worker", want: "converted\nstopped\n", script: "trap : TERM; " + converter + "; :"},
		"a worker that is not reaped":  {mode: "worker", want: "converted\nstopped\n", script: converter + " & exec sleep 600"},
		"a worker after another":       {mode: "worker", want: "converted\nstopped\n", script: "sh -c '" + announce + "'; " + converter + "; :"},
		"no worker behind a trap":      {mode: "worker", want: "stopped\n", script: `trap : TERM; sh -c 'trap "echo stopped; exit" TERM; ` + idle + `'; :`},
		"the rest follows the worker": {mode: "worker", want: "stopped\n", script: `trap 'echo stopped; exit' TERM
			sh -c '` + announce + `; echo ready; exec sleep 600'; while :; do sleep 0.05; done`},
		"the guard does not repeat it": {mode: "none", want: "signal\n", script: `trap 'echo signal' TERM; ` + idle, killed: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := outputAfterStop(t, c.mode, c.script, testtier.HangGuard, c.killed); got != c.want {
				t.Errorf("the group wrote %q; want %q", got, c.want)
			}
		})
	}
	t.Run("a slow command gets it once", func(t *testing.T) {
		t.Parallel()
		var got string
		// On a slow machine, SIGKILL can come before the script has run its trap.
		for patience := shortPatience; got == "" && patience < testtier.HangGuard; patience *= 2 {
			got = outputAfterStop(t, "command", `trap 'echo signal' TERM; `+idle, patience, false)
		}
		if got != "signal\n" {
			t.Errorf("the group wrote %q; want one signal", got)
		}
	})
}

func TestOnlyAMemberOfTheGroupGetsASignal(t *testing.T) {
	t.Parallel()
	// The stranger answers a line of input, unless a signal has ended it.
	stranger := exec.Command("/bin/sh", "-c", "read -r _; echo alive")
	stranger.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	ask, _ := stranger.StdinPipe()
	var answer strings.Builder
	stranger.Stdout = &answer
	if err := stranger.Start(); err != nil {
		t.Fatal(err)
	}
	pid := int64(stranger.Process.Pid)
	script := fmt.Sprintf(`printf '%%s\n' %d %d %d "" text >>"$AETHER_PID_FILE"; `, pid, -pid, pid+1<<32)
	if got := outputAfterStop(t, "worker", script+converter, testtier.HangGuard, false); got != "converted\nstopped\n" {
		t.Errorf("the group wrote %q", got)
	}
	ask.Close()
	if err := stranger.Wait(); err != nil || answer.String() != "alive\n" {
		t.Errorf("the process outside the group ended with %v", err)
	}
}
