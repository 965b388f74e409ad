//go:build integration

package cli

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// taskCommands watches, cancels and retries a task on the gateway at addr, as an operator.
func taskCommands(t *testing.T, dir, addr string) {
	t.Helper()
	token := strings.TrimSpace(succeed(t, nil, "token", "create", "--data-dir", dir, "--kind", "agent", "--workspace", "demo", "--impl", "boss", "--spec", "1"))
	boss, err := client.Connect(t.Context(), client.Options{Addr: addr, Token: token, Identity: client.Agent("demo", "boss", "1")})
	if err != nil {
		t.Fatal(err)
	}
	defer boss.Close(t.Context()) //nolint:errcheck // no request is in flight
	id, err := boss.CreateTask(t.Context(), client.TaskSpec{Pool: "nobody", Type: "review"})
	if err != nil {
		t.Fatal(err)
	}
	only := func(want string, attempt float64, args ...string) {
		t.Helper()
		rows := rowsOf(t, dir, append([]string{"tasks"}, args...)...)
		if len(rows) != 1 || rows[0]["task_id"] != id || rows[0]["task_type"] != "review" || rows[0]["status"] != want || rows[0]["attempt"] != attempt {
			t.Errorf("%v: %v", args, rows)
		}
	}
	only("queued", 1, "list", "--workspace", "demo", "--type", "review", "--status", "queued")
	only("queued", 1, "show", id)
	if out := succeed(t, nil, "tasks", "list", "--identity", boss.Address(), "--data-dir", dir); !strings.Contains(out, "CREATOR") || !strings.Contains(out, id) {
		t.Errorf("as a table: %s", out)
	}
	if rows := rowsOf(t, dir, "tasks", "list", "--status", "failed"); len(rows) != 0 {
		t.Errorf("none has failed: %v", rows)
	}
	create := []string{"tasks", "create", "--data-dir", dir, "--as", "us::clerk::cli", "--for", boss.Address(), "--type", "errand", "--text", "go", "--meta", "k=v", "--once", "errand 1"}
	made := strings.TrimSpace(succeed(t, nil, create...))
	if again := strings.TrimSpace(succeed(t, nil, create...)); again != made || made == "" {
		t.Errorf("created %q, then %q", made, again)
	}
	if task, err := boss.Task(t.Context(), made); err != nil || task.Creator != "us::clerk::cli" || task.Metadata["k"] != "v" || task.Type != "errand" || task.Worker != boss.Address() {
		t.Errorf("created by the command: %+v, %v", task, err)
	}
	viewed, err := boss.CreateTask(t.Context(), client.TaskSpec{Pool: "importer", Type: "import", Viewer: "clerk"})
	if err != nil {
		t.Fatal(err)
	}
	if rows := rowsOf(t, dir, "tasks", "list", "--user", "clerk"); len(rows) != 2 || rows[0]["task_id"] != viewed || rows[1]["task_id"] != made {
		t.Errorf("the user's tasks: %v", rows)
	}
	if rows := rowsOf(t, dir, "tasks", "list", "--identity", "us::clerk"); len(rows) != 1 {
		t.Errorf("the tasks of her windows: %v", rows)
	}
	succeed(t, nil, "tasks", "cancel", viewed, "--data-dir", dir)
	watched := strings.TrimSpace(succeed(t, nil, "tasks", "create", "--data-dir", dir, "--as", "ag::demo::lab::1", "--pool", "lab",
		"--viewer", "clerk", "--watcher", "clerk", "--watcher", "role::day,night"))
	if shown := succeed(t, nil, "tasks", "show", watched, "--data-dir", dir); !strings.Contains(shown, "Viewer: clerk\nWatchers: clerk, role::day,night\n") {
		t.Errorf("shown:\n%s", shown)
	}
	succeed(t, nil, "tasks", "cancel", watched, "--data-dir", dir)
	failing(t, 2, "expected a user id", "tasks", "list", "--user", "us::clerk::cli", "--data-dir", dir)
	failing(t, 2, "--for IDENTITY and --pool IMPLEMENTATION", "tasks", "create", "--data-dir", dir, "--as", "us::clerk::cli")
	failing(t, 2, "--for:", "tasks", "create", "--data-dir", dir, "--as", "us::clerk::cli", "--for", "nonsense")
	watch := begin(t, nil, "tasks", "watch", id, "--data-dir", dir)
	if line, err := watch.stdout.ReadString('\n'); err != nil || !strings.HasPrefix(line, "queued  attempt 1/1") {
		t.Errorf("watched: %q, %v", line, err)
	}
	failing(t, 1, "a task that is queued cannot be retried", "tasks", "retry", id, "--data-dir", dir)
	only("cancelled", 1, "cancel", id, "--reason", "for the test")
	last := ""
	for line, err := watch.stdout.ReadString('\n'); err == nil; line, err = watch.stdout.ReadString('\n') {
		last = line
	}
	if !strings.HasPrefix(last, "cancelled  ") || !strings.Contains(last, "for the test") {
		t.Errorf("watched at last: %q", last)
	}
	if code := <-watch.exit; code != 0 {
		t.Errorf("watch ended with %d\n%s", code, watch.stderr)
	}
	only("queued", 2, "retry", id, "--attempt", "1", "--accept-state-loss")
	failing(t, 1, "the task is queued in attempt 2, not in attempt 1", "tasks", "cancel", id, "--attempt", "1", "--data-dir", dir)
	failing(t, 2, "--attempt must be at least 1", "tasks", "cancel", id, "--attempt", "0", "--data-dir", dir)
	failing(t, 2, "--attempt needs the id", "tasks", "cancel", "--attempt", "1", "--yes", "--data-dir", dir)
	failing(t, 2, "--accept-state-loss needs the id", "tasks", "retry", "--accept-state-loss", "--data-dir", dir)
	only("cancelled", 2, "cancel", id)
	failing(t, 1, "the task is cancelled: it has already ended", "tasks", "cancel", id, "--data-dir", dir)
	for _, command := range []string{"show", "watch", "retry", "cancel"} {
		failing(t, 1, "there is no such task", "tasks", command, "none", "--data-dir", dir)
	}
	failing(t, 2, "--limit must not be negative", "tasks", "list", "--limit=-1", "--data-dir", dir)
	failing(t, 2, fmt.Sprintf("%q", "lost"), "tasks", "list", "--status", "lost", "--data-dir", dir)
	if shown := succeed(t, nil, "tasks", "show", made, "--data-dir", dir); !strings.Contains(shown, "\nREQUEST\ngo\n") {
		t.Errorf("the task lacks its payload:\n%s", shown)
	}
	sent, err := boss.Send(t.Context(), "ga::demo", nil)
	if err != nil {
		t.Fatal(err)
	}
	failing(t, 1, "tasks show ID", "message-status", id, "--data-dir", dir)
	failing(t, 1, "tasks show ID", "calls", "tree", id, "--data-dir", dir)
	failing(t, 1, "message-status ID", "tasks", "show", sent.MessageID, "--data-dir", dir)
	failing(t, 1, "sessions list", "tasks", "watch", boss.Session().ID, "--data-dir", dir)
	code, out, stderr := command(nil, "", "agents", "list", "--workspace", "empty", "--output", "json", "--data-dir", dir)
	if code != 0 || out != "[]\n" || !strings.Contains(stderr, "sessions list") {
		t.Errorf("an empty list of agents: exit %d, %q, %q", code, out, stderr)
	}
	reportCommands(t, dir, boss)
	resultCommands(t, dir, boss)
}

// resultCommands shows the result of a task, once and as JSON.
func resultCommands(t *testing.T, dir string, worker *client.Client) {
	t.Helper()
	id, err := worker.CreateTask(t.Context(), client.TaskSpec{Type: "sum"})
	noError(t, err)
	_, err = worker.CompleteTaskWithResult(t.Context(), id, map[string]int{"sum": 3})
	noError(t, err)
	if shown := succeed(t, nil, "tasks", "show", id, "--data-dir", dir); !strings.HasSuffix(shown, "\nRESULT\n{\"sum\":3}\n") || strings.Contains(shown, "OUTPUT") {
		t.Errorf("shown:\n%s", shown)
	}
	if rows := rowsOf(t, dir, "tasks", "show", id); fmt.Sprint(rows[0]["result"]) != "map[sum:3]" {
		t.Errorf("as JSON: %v", rows)
	}
}

// reportCommands creates a task with a report timeout, and reads its worker's report afterwards.
func reportCommands(t *testing.T, dir string, worker *client.Client) {
	t.Helper()
	create := []string{"tasks", "create", "--data-dir", dir, "--as", "us::clerk::cli", "--for", worker.Address(), "--type", "render"}
	for _, bad := range []string{"", "0", "0s", "-5s", "999ms", "8d", "soon", "5"} {
		failing(t, 2, "--report-timeout", append(create, "--report-timeout="+bad)...)
	}
	if rows := rowsOf(t, dir, "tasks", "list", "--type", "render"); len(rows) != 0 {
		t.Errorf("a bad timeout has created %v", rows)
	}
	id := strings.TrimSpace(succeed(t, nil, append(create, "--report-timeout", "1h", "--viewer", "clerk", "--notify")...))
	testwait.Eventually(t, "the claim", func() bool {
		_, err := worker.ClaimTask(t.Context(), id)
		return err == nil
	})
	if err := worker.Report(t.Context(), client.Progress{TaskID: id, Completion: 0.4, Summary: "encoding\x1b[2J"}); err != nil {
		t.Fatal(err)
	}
	var shown string
	testwait.Eventually(t, "the report", func() bool {
		shown = succeed(t, nil, "tasks", "show", id, "--data-dir", dir)
		return strings.Contains(shown, "LAST REPORT")
	})
	if !regexp.MustCompile(`(?s)Viewer: clerk.*Notifies: us::clerk::cli.*\ds ago +1 +40% .*encoding.*Report timeout: 1h0m0s`).MatchString(shown) || strings.Contains(shown, "\x1b") {
		t.Errorf("shown:\n%s", shown)
	}
	watch := begin(t, nil, "tasks", "watch", id, "--data-dir", dir)
	if line, err := watch.stdout.ReadString('\n'); err != nil || !regexp.MustCompile(`40% +encoding.*s ago, attempt 1\)`).MatchString(line) {
		t.Errorf("watched: %q, %v", line, err)
	}
	succeed(t, nil, "tasks", "cancel", id, "--data-dir", dir)
	_, _ = io.Copy(io.Discard, watch.stdout)
	<-watch.exit
}
