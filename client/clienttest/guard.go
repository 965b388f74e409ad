package clienttest

import (
	"os/exec"
	"strconv"
	"testing"
)

// guardScript waits for the end of its input, which only the test's process holds open.
const guardScript = `trap '' INT HUP TERM QUIT; read -r _; kill -KILL "$1"; rm -rf "$2"`

// guard kills a gateway and removes its directory if the test's process ends without its cleanups, as after
// a panic in a goroutine. It does nothing on a system without /bin/sh.
func guard(tb testing.TB, pid int, dir string) {
	tb.Helper()
	cmd := exec.Command("/bin/sh", "-c", guardScript, "clienttest-guard", strconv.Itoa(pid), dir)
	_, err := cmd.StdinPipe() // cmd keeps it open until Wait
	check(tb, err)
	err = cmd.Start()
	if err != nil {
		tb.Logf("clienttest: the gateway would outlive a crash of this test: %v", err)
		return
	}
	tb.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait() // it was killed
	})
}
