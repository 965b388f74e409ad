//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestStatusAndCutLists(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir).stderr.wait(t, "Try these")
	for _, to := range []string{"small", "large", "large"} {
		succeed(t, nil, "send", "--data-dir", dir, "--timeout", "60s", "--as", "us::alice::cli", "--to", "ag::demo::echo::"+to, "--text", "x")
	}
	succeed(t, nil, "workspace", "create", "other", "--data-dir", dir, "--timeout", "60s")
	status := strings.Join(strings.Fields(succeed(t, nil, "status", "--data-dir", dir, "--timeout", "60s")), " ")
	for _, want := range []string{"pending messages 3 ", "addresses with a backlog 2 ", "dead letters 0 ", "CONNECTED ag::demo::echo::large 2 "} {
		if !strings.Contains(status, want) {
			t.Errorf("the status lacks %q: %s", want, status)
		}
	}
	if strings.Contains(status, "clean-ups") {
		t.Errorf("no clean-up has failed, but the status is: %s", status)
	}
	for list, notice := range map[string]string{
		"backlog list": "cut after 1 of 2;", "topics list": "cut after 1;", "workspace list": "cut after 1;", "backlog peek ag::demo::echo::large": "cut after 1;",
	} {
		args := append(strings.Fields(list), "--data-dir", dir, "--timeout", "60s", "--limit")
		if code, out, stderr := command(nil, "", append(args, "1")...); code != 0 || strings.Count(out, "\n") != 2 || !strings.Contains(stderr, notice) {
			t.Errorf("%s --limit 1: exit %d\n%s%s", list, code, out, stderr)
		}
		if code, _, stderr := command(nil, "", append(args, "10")...); code != 0 || stderr != "" {
			t.Errorf("%s --limit 10: exit %d\n%s", list, code, stderr)
		}
	}
	failing(t, 2, "--limit", "workspace", "list", "--limit=-1", "--data-dir", dir, "--timeout", "60s")
	for address, want := range map[string]string{"ag::demo::echo::mistyped": "nothing to purge", "ag::demo::echo::large": "skipped the whole backlog"} {
		for range 2 {
			if out := succeed(t, nil, "backlog", "purge", address, "--data-dir", dir, "--timeout", "60s"); !strings.Contains(out, want) {
				t.Errorf("purge of %s: %s", address, out)
			}
		}
	}
}
