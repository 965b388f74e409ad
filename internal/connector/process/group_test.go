//go:build unix

package process

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// TestMain makes the test binary a program that supervises a script, if it is asked to.
func TestMain(m *testing.M) {
	if len(os.Args) != 4 || os.Args[1] != "supervise" {
		os.Exit(m.Run())
	}
	cmd := exec.Command("/bin/sh", "-c", os.Args[3])
	cmd.Env, cmd.Stdout = []string{"PATH=/usr/bin:/bin"}, os.Stdout
	var input io.Closer
	if os.Args[2] == "input" {
		input, _ = cmd.StdinPipe()
	}
	g, err := Start(cmd, input)
	if err != nil {
		panic(err)
	}
	_, _ = os.Stdout.WriteString("ready\n")
	_, _ = io.Copy(io.Discard, os.Stdin)
	g.Stop(2 * time.Second)
}

func TestTheWholeGroupEnds(t *testing.T) {
	for name, c := range map[string]struct{ mode, script, want string }{
		"below a shell":       {"none", `sh -c 'echo ready; sleep 600; :'; :`, ""},
		"ignores SIGTERM":     {"none", `trap '' TERM; sh -c 'echo ready; sleep 600; :'; :`, ""},
		"saves at the end":    {"input", `echo ready; cat; echo saved`, "saved\n"},
		"ignores the input":   {"input", `echo ready; sleep 600; :`, ""},
		"leaves a helper too": {"input", `sleep 600 & echo ready; cat`, ""},
	} {
		for _, end := range []string{"stopped", "killed"} {
			t.Run(name+"/"+end, func(t *testing.T) {
				t.Parallel()
				output, write, err := os.Pipe()
				if err != nil {
					t.Fatal(err)
				}
				defer output.Close()
				program := exec.Command(os.Args[0], "supervise", c.mode, c.script)
				program.Stdout = write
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
			})
		}
	}
}
