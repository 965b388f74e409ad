//go:build integration

package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// bulkScene is a gateway with tasks for several addresses, and a call beside them.
type bulkScene struct {
	t    *testing.T
	dir  string
	boss *client.Client
}

func newBulkScene(t *testing.T) *bulkScene {
	t.Helper()
	dir := t.TempDir()
	return &bulkScene{t, dir, connectTo(t, launchDev(t, dir), dir, client.Agent("demo", "boss", "1"), "--kind", "agent", "--impl", "boss", "--spec", "1")}
}

func (s *bulkScene) create(n int, spec client.TaskSpec) (ids []string) {
	s.t.Helper()
	for range n {
		id, err := s.boss.CreateTask(s.t.Context(), spec)
		noError(s.t, err)
		ids = append(ids, id)
	}
	return ids
}

func (s *bulkScene) fail(ids ...string) {
	s.t.Helper()
	for _, id := range ids {
		_, err := s.boss.FailTask(s.t.Context(), id, "the provider is down")
		noError(s.t, err)
	}
}

func (s *bulkScene) args(line string) []string {
	return append(strings.Fields(line), "--data-dir", s.dir, "--timeout", "1m")
}

func (s *bulkScene) wantOutput(line, want string) {
	s.t.Helper()
	if out := succeed(s.t, nil, s.args(line)...); !strings.HasSuffix(out, want+"\n") {
		s.t.Errorf("%s printed %q, want %q", line, out, want)
	}
}

func (s *bulkScene) wantListed(flags string, want int) {
	s.t.Helper()
	if rows := rowsOf(s.t, s.dir, strings.Fields("tasks list --limit 0 "+flags)...); len(rows) != want {
		s.t.Errorf("%q lists %d tasks, want %d", flags, len(rows), want)
	}
}

// moment returns a time that separates the earlier changes from the later ones.
func moment() string {
	time.Sleep(2 * time.Millisecond) // the store keeps milliseconds
	defer time.Sleep(2 * time.Millisecond)
	return time.Now().UTC().Format(time.RFC3339Nano)
}

func TestFailedTasksAreRetriedInBulk(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	early := s.create(2, client.TaskSpec{Pool: "render", Type: "video"})
	late := s.create(110, client.TaskSpec{Pool: "render", Type: "video"}) // more than a page
	s.fail(early...)
	since := moment()
	s.fail(late...)
	s.fail(s.create(3, client.TaskSpec{Pool: "render", Type: "image"})...)
	s.fail(s.create(4, client.TaskSpec{For: "ag::demo::render::1", Type: "video"})...)
	s.fail(s.create(5, client.TaskSpec{Pool: "mail", Type: "video"})...)
	s.fail(mustCall(t, s.boss, "tb::demo::render"))
	succeed(t, nil, s.args("tasks cancel "+s.create(1, client.TaskSpec{Pool: "render", Type: "video"})[0])...)

	for flags, want := range map[string]string{
		"": "124 tasks", "--to tb::demo::render": "115 tasks", "--to ag::demo::render::1": "4 tasks", "--to render": "119 tasks",
		"--type image": "3 tasks", "--workspace other": "0 tasks", "--to tb::demo::render --type video --since " + since: "110 tasks",
	} {
		failing(t, 2, "this would retry "+want+" and skip 0; add --yes", s.args("tasks retry "+flags)...)
	}
	s.wantOutput("tasks retry --to tb::demo::mail --dry-run --yes", "would retry 5 tasks, would skip 0")
	s.wantListed("--status failed", 125)

	s.wantOutput("tasks retry --to tb::demo::render --type video --yes --since "+since, "retried 110 tasks, skipped 0")
	s.wantListed("--status queued --to tb::demo::render", 110)
	s.wantListed("--status failed --to tb::demo::render", 6) // a list also has the call
	s.wantListed("--to ag::demo::render::1", 4)
	s.wantListed("--to mail", 5)
	s.wantOutput("tasks retry --yes", "retried 14 tasks, skipped 0")
	s.wantOutput("tasks retry --yes", "retried 0 tasks, skipped 0")
}

func TestOpenTasksAreCancelledInBulk(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	s.create(2, client.TaskSpec{Pool: "render", Type: "video"})
	since := moment()
	s.create(3, client.TaskSpec{Pool: "render", Type: "video"})
	s.create(1, client.TaskSpec{Pool: "render", Type: "video", StartAt: time.Now().Add(time.Hour)})
	s.create(1, client.TaskSpec{Pool: "render", Type: "image"})
	s.create(1, client.TaskSpec{For: "ag::demo::render::1", Type: "video"})
	s.fail(s.create(1, client.TaskSpec{Pool: "render", Type: "video"})...)
	mustCall(t, s.boss, "tb::demo::render")

	failing(t, 2, "this would cancel 8 tasks; add --yes", s.args("tasks cancel")...)
	s.wantListed("--status cancelled", 0)
	s.wantOutput("tasks cancel --to tb::demo::render --type video --yes --since "+since, "cancelled 4 tasks")
	s.wantOutput("tasks cancel --to render --yes", "cancelled 4 tasks")
	s.wantListed("--status queued", 1) // the call
}

func TestABulkChangeTakesNoMoreThanItHasCounted(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	task := client.TaskSpec{Pool: "render"}
	for _, tt := range []struct {
		command string
		add     func()
		done    string
	}{
		{"tasks cancel", func() { s.create(1, task) }, "cancelled 2 tasks"},
		{"tasks retry", func() { s.fail(s.create(1, task)...) }, "retried 2 tasks, skipped 0"},
		{"calls cancel", func() { mustCall(t, s.boss, "tb::demo::render") }, "cancelled 2 calls"},
		{"calls retry --include-non-resumable", func() { s.fail(mustCall(t, s.boss, "tb::demo::render")) }, "retried 2 calls, skipped 0"},
	} {
		tt.add()
		failing(t, 2, "add --yes --at-most 1 to confirm", s.args(tt.command)...)
		tt.add()
		failing(t, 1, "2 match by now", s.args(tt.command+" --yes --at-most 1")...)
		failing(t, 2, "must not be negative", s.args(tt.command+" --yes --at-most=-1")...)
		s.wantOutput(tt.command+" --yes --at-most 2", tt.done)
	}
}

func TestBadSelectionsOfTasksChangeNothing(t *testing.T) {
	t.Parallel()
	s := newBulkScene(t)
	ids := s.create(2, client.TaskSpec{Pool: "render"})
	s.fail(ids[0])
	for _, command := range []string{"tasks retry --yes ", "tasks cancel --yes "} {
		for flags, want := range map[string]string{
			"--to=": "--to is empty", "--type=": "--type is empty", "--workspace=": "--workspace is empty", "--since=": "--since is empty",
			"--since soon": "--since", "--since 2999-01-01": "in the future", "--to tb::demo": "the target", "--to ga::demo": "cannot receive tasks",
			"--to tb::demo::render --workspace other": "not in workspace", ids[0] + " --to render": "either the id", ids[1] + " --since 1h": "either the id",
		} {
			failing(t, 2, want, s.args(command+flags)...)
		}
		failing(t, 1, "there is no such task", append(s.args(command), "")...)
	}
	failing(t, 2, "--dry-run", s.args("tasks retry --dry-run "+ids[0])...)
	failing(t, 2, "--to is empty", s.args("tasks list --to=")...)
	s.wantListed("--status failed", 1)
	s.wantListed("--status queued", 1)
}
