//go:build integration

package cli

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// atTerminal runs the program on a pseudo-terminal at which typed is entered, and returns the screen's content.
func atTerminal(t *testing.T, typed string, args ...string) (code int, screen string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), testservices.Gateway(t), args...)
	cmd.Env = []string{}
	return runAtTerminal(t, cmd, typed)
}

// runAtTerminal is atTerminal for any command.
func runAtTerminal(t *testing.T, cmd *exec.Cmd, typed string) (code int, screen string) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	defer keyboard.Close()
	must(unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	must(err)
	terminal, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	_, err = keyboard.WriteString(typed)
	must(err)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	must(cmd.Start())
	_ = cmd.Wait() // ProcessState has the outcome
	code = cmd.ProcessState.ExitCode()
	must(terminal.Close())
	shown, _ := io.ReadAll(keyboard) // Linux reports the end as EIO
	return code, string(shown)
}

func TestWorkspaceDeleteNeedsAConfirmation(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir).stderr.wait(t, "Try these, each in its own terminal")
	// create returns the command that deletes the new workspace.
	create := func(name string) []string {
		succeed(t, nil, "workspace", "create", name, "--data-dir", dir, "--timeout", "60s")
		return []string{"workspace", "delete", name, "--data-dir", dir, "--timeout", "60s"}
	}
	exists := func(name string) bool {
		return strings.Contains(succeed(t, nil, "workspace", "list", "--data-dir", dir, "--timeout", "60s"), name)
	}
	for i, tt := range []struct {
		typed       string
		flags       []string
		asks, stays bool
	}{
		{"\n", nil, true, true},
		{"no\n", nil, true, true},
		{"\x04", nil, true, true},
		{"Y\n", nil, true, false},
		{"no\n", []string{"--yes"}, false, false},
	} {
		name := fmt.Sprint("team-", i)
		code, screen := atTerminal(t, tt.typed, append(create(name), tt.flags...)...)
		if strings.Contains(screen, "[y/N]") != tt.asks || exists(name) != tt.stays || (code != exitOK) != tt.stays {
			t.Errorf("%q %v: exit %d\n%s", tt.typed, tt.flags, code, screen)
		}
	}
	if code, _, stderr := command(nil, "yes\n", create("scripted")...); code == exitOK || !strings.Contains(stderr, "--yes") || !exists("scripted") {
		t.Errorf("in a script: exit %d, %q", code, stderr)
	}
}

func TestRollbackOfSeveralMigrationsAsksOnATerminal(t *testing.T) {
	t.Parallel()
	self, err := os.Executable()
	noError(t, err)
	environ := []string{asLaterRelease + "=1", "AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL()}
	migrate := func(typed string, args ...string) (code int, screen string) {
		cmd := exec.CommandContext(t.Context(), self, append([]string{"migrate"}, args...)...)
		cmd.Env = environ
		return runAtTerminal(t, cmd, typed)
	}
	succeed(t, environ[1:], "migrate", "up") // an unread terminal cannot hold the log of all migrations
	migrate("", "up")
	code, screen := migrate("n\n", "down", "--to", "67")
	_, status := migrate("", "up")
	if code == 0 || !strings.Contains(screen, "to 67, and delete") || !strings.HasPrefix(status, "0 migrations applied") {
		t.Errorf("exit code %d:\n%s\n%s", code, screen, status)
	}
}
