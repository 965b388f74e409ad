//go:build integration && unix

package a2a

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// command returns a command in a process group of its own, without the harness's variables. The group
// is killed when ctx ends.
func command(ctx context.Context, env []string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), func(entry string) bool { return strings.HasPrefix(entry, "AETHER_") }), env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.WaitDelay = 5 * time.Second
	return cmd
}

// run returns the standard output of a command that must succeed.
func run(t *testing.T, env []string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	defer cancel()
	var stderr bytes.Buffer
	cmd := command(ctx, env, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", args[0], err, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

// start runs a command until the test ends, and waits until it has printed a text.
func start(t *testing.T, ready string, env []string, args ...string) {
	t.Helper()
	child := testservices.Background(t, command(t.Context(), env, args...))
	must(t, child.Await(ready, func() bool { return strings.Contains(child.Output(), ready) }))
}
