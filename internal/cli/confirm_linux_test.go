//go:build integration

package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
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
	keyboard, terminal := openTerminal(t, cmd)
	_, err := keyboard.WriteString(typed)
	noError(t, err)
	noError(t, cmd.Start())
	_ = cmd.Wait() // ProcessState has the outcome
	noError(t, terminal.Close())
	shown, _ := io.ReadAll(keyboard) // Linux reports the end as EIO
	return cmd.ProcessState.ExitCode(), string(shown)
}

// openTerminal connects a command to a pseudo-terminal, and returns both of its ends.
func openTerminal(t *testing.T, cmd *exec.Cmd) (keyboard, terminal *os.File) {
	t.Helper()
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	noError(t, err)
	t.Cleanup(func() { keyboard.Close() })
	noError(t, unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	noError(t, err)
	terminal, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0)
	noError(t, err)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	return keyboard, terminal
}

// confirmAfter runs a command on a pseudo-terminal, and calls meanwhile between its question and the answer yes.
func confirmAfter(t *testing.T, cmd *exec.Cmd, meanwhile func()) (code int, screen string) {
	t.Helper()
	keyboard, terminal := openTerminal(t, cmd)
	noError(t, cmd.Start())
	noError(t, terminal.Close())
	shown := bufio.NewReader(keyboard)
	for !strings.HasSuffix(screen, "[y/N]") {
		more, err := shown.ReadString(']')
		screen += more
		if err != nil {
			t.Fatalf("the command has asked nothing: %s", screen)
		}
	}
	meanwhile()
	_, err := keyboard.WriteString("y\n")
	noError(t, err)
	rest, _ := io.ReadAll(shown) // Linux reports the end as EIO
	_ = cmd.Wait()               // ProcessState has the outcome
	return cmd.ProcessState.ExitCode(), screen + string(rest)
}

func TestAPurgeSparesTheMessagesThatArriveAfterItsQuestion(t *testing.T) {
	t.Parallel()
	const absent = "ag::demo::absent::1"
	s := newBulkScene(t)
	pending := func() int { return len(rowsOf(t, s.dir, "backlog", "peek", absent)) }
	sendUpTo := func(total int) {
		for range total - pending() {
			_, err := s.boss.Send(t.Context(), absent, nil)
			noError(t, err)
		}
		testwait.Eventually(t, "the backlog", func() bool {
			rows := rowsOf(t, s.dir, "backlog", "list", absent)
			return pending() == total && len(rows) == 1 && rows[0]["messages"] == float64(total)
		})
	}
	purge := s.args("backlog purge " + absent)
	sendUpTo(5)
	if code, screen := atTerminal(t, "n\n", purge...); code == exitOK || pending() != 5 {
		t.Fatalf("after a no: exit %d\n%s", code, screen)
	}
	cmd := exec.CommandContext(t.Context(), testservices.Gateway(t), purge...)
	cmd.Env = []string{}
	code, screen := confirmAfter(t, cmd, func() { sendUpTo(8) })
	if left := pending(); code != exitOK || !strings.Contains(screen, "Purge 5 pending messages") || left != 3 {
		t.Errorf("%d messages are left: exit %d\n%s", left, code, screen)
	}
	if code, screen := atTerminal(t, "", append(purge, "--yes")...); code != exitOK || pending() != 0 {
		t.Errorf("with --yes: exit %d\n%s", code, screen)
	}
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

	migrate("", "down")
	cmd := exec.CommandContext(t.Context(), self, "migrate", "down", "--to", "67")
	cmd.Env = environ
	code, screen = confirmAfter(t, cmd, func() { migrate("", "up") })
	_, status = migrate("", "up")
	if code == 0 || !strings.HasPrefix(status, "0 migrations applied") {
		t.Errorf("with a migration after the question, the exit code is %d:\n%s\n%s", code, screen, status)
	}
}
