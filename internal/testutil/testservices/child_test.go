//go:build integration

package testservices

import (
	"path/filepath"
	"strings"
	"testing"
)

func endedShell(t *testing.T, script string, args ...string) *Child {
	t.Helper()
	dir := t.TempDir()
	c, err := StartChild(Command(dir, nil, "/bin/sh", append([]string{"-c", script, "sh"}, args...)...), filepath.Join(dir, "log"))
	if err != nil {
		t.Fatal(err)
	}
	_ = c.Wait()
	return c
}

func TestGatewayThatExitsDuringItsStartIsExplained(t *testing.T) {
	t.Parallel()
	_, _, err := endedShell(t, "echo no database >&2; exit 3").AwaitGateway()
	if err == nil || !strings.Contains(err.Error(), "exit status 3") || !strings.Contains(err.Error(), "no database") {
		t.Errorf("got %v; want the exit status and the log", err)
	}
}

func TestDefectsAreFoundInTheLog(t *testing.T) {
	t.Parallel()
	for log, defective := range map[string]bool{
		"level=INFO msg=ready":                     false,
		"panic: a nil map":                         true,
		"==================\nWARNING: DATA RACE\n": true,
	} {
		err := endedShell(t, `printf %s "$1" >&2`, log).Defects()
		if (err != nil) != defective {
			t.Errorf("the log %q gives %v", log, err)
		}
	}
}
