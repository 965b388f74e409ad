//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestPauseAndLimitSayWhetherTheyCoverTasks(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	for _, step := range []struct{ command, note, tasks string }{
		{"pause --no-tasks", "tasks, jobs and messages go on", ""},
		{"limit --running 5", "tasks go on. Add --tasks", ""},
		{"pause --tasks", "calls and tasks are paused", "paused"},
		{"pause --reason other", "calls and tasks are paused", "paused"}, // a new reason releases nothing
		{"resume", "", ""}, // the limit has never covered tasks
		{"pause", "calls and tasks are paused", "paused"},
		{"limit --per-caller 1 --tasks", "count calls and tasks together", "paused, limited"},
		{"pause --tasks", "calls and tasks are paused", "paused, limited"},
		{"pause --no-tasks", "only calls are paused", "limited"},
		{"resume --tasks", "", "limited"},
		{"limit --running 7", "count calls and tasks together", "limited"},
		{"limit --running 7 --no-tasks", "only calls are limited", ""},
		{"limit --running 7 --tasks --tokens-per-call 100", "count calls and tasks together", "limited"},
		{"limit --running 0 --per-caller 0", "", ""},
		{"limit --running 1", "only calls are limited", ""},
	} {
		code, out, stderr := command(nil, "", s.args("agents "+step.command+" tb::demo::boss")...)
		if code != 0 || !strings.Contains(stderr, step.note) || step.note == "" && strings.Contains(stderr, "note:") {
			t.Errorf("%s: exit %d, %q", step.command, code, stderr)
		}
		if strings.Contains(out, "TASKS") != (step.tasks != "") || !strings.Contains(out, "  "+step.tasks+"  ") {
			t.Errorf("%s printed:\n%s", step.command, out)
		}
	}
	failing(t, 2, "--tasks and --no-tasks need --running or --per-caller", s.args("agents limit tb::demo::boss --tasks --tokens-per-call 5")...)
}

func TestControlOfAllWorkspaces(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	for _, step := range []struct{ command, out, warning string }{
		{"limit --running 5 --tasks tb::*::boss", "tb::*::boss", ""},
		{"pause tb::*::boss", "paused, limited", ""},
		{"controls --workspace demo", "tb::*::boss", ""},
		{"resume tb::demo::boss", "active", "tb::demo::boss stays paused, because tb::*::boss is paused"},
		{"resume tb::*::boss", "active", ""},
		{"pause tb::*::bos", "paused", "no worker of tb::*::bos has connected"},
	} {
		code, out, stderr := command(nil, "", s.args("agents "+step.command)...)
		warned := strings.Contains(stderr, "warning: "+step.warning)
		if code != 0 || !strings.Contains(out, step.out) || warned != (step.warning != "") || strings.Contains(stderr, "changes neither") {
			t.Errorf("%s: exit %d, %q, %q", step.command, code, out, stderr)
		}
	}
	for arguments, want := range map[string]string{
		"limit --tokens-per-call 5 tb::*::boss":       "a budget belongs to one workspace",
		"limit --tokens-per-caller-day 5 tb::*::boss": "a budget belongs to one workspace",
		"pause tb::*::*":       "the address",
		"pause tb::*::":        "the address",
		"pause tb::*::boss::1": "the address",
		"pause ag::*::boss::1": "the address",
	} {
		if code, _, stderr := command(nil, "", s.args("agents "+arguments)...); code == 0 || !strings.Contains(stderr, want) {
			t.Errorf("%s: exit %d, %q", arguments, code, stderr)
		}
	}
}
