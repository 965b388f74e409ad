//go:build integration

package mcp

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// nodeProject is a copy of testdata with its packages, among them the Node that the suite needs.
type nodeProject string

// run runs a script, and returns its output and whether it succeeded.
func (dir nodeProject) run(t *testing.T, env []string, args ...string) (string, bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, filepath.Join(string(dir), "node_modules/.bin/node"), args...)
	cmd.Dir, cmd.Env = string(dir), env
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

func testJavaScriptClient(t *testing.T, project nodeProject) {
	g := startGateway(t)
	serveBilling(g, nil)
	asleep, connector := g.join("files", append([]string{"--idle", "100ms"}, serverKinds["sessions"](t)...)...)
	connector.await(t, "stopping the server", 1)
	const tools = "\nask cancel_task get_task list_agents\ninput_required Which account?\ncompleted Savings owes nothing.\n"
	for _, c := range []struct{ url, mode, want string }{
		{g.url + "/mcp/ws/shop", "legacy", legacy + tools},
		{g.url + "/mcp/ws/shop", "auto", modern + tools},
		{asleep, "auto", legacy + "\n" + strings.Join(serverTools, " ") + "\nus::ann::http\n"},
	} {
		if out, ok := project.run(t, []string{"TOKEN=" + g.user("ann", "shop")}, "ask.mjs", c.url, c.mode); !ok || out != c.want {
			t.Errorf("%s, %s:\n%s", c.url, c.mode, out)
		}
	}
}

var timestamp = regexp.MustCompile(`-\d{4}-\d\d-\d\dT.*`)

// conformance runs the scenarios of a revision, and counts the checks by scenario, id and status.
func conformance(t *testing.T, project nodeProject, url, revision string) map[string]int {
	t.Helper()
	results := t.TempDir()
	out, passed := project.run(t, nil, "node_modules/.bin/conformance", "server", "--url", url, "--requirements", revision, "--output-dir", results)
	if !passed {
		t.Errorf("%s fails a scored scenario:\n%s", url, out[max(0, len(out)-6<<10):])
	}
	files, err := filepath.Glob(filepath.Join(results, "*", "checks.json"))
	must(t, err)
	counts, totals := map[string]int{}, map[string]int{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		must(t, err)
		var checks []struct{ ID, Status string }
		must(t, json.Unmarshal(text, &checks))
		for _, check := range checks {
			if check.Status != "INFO" {
				counts[timestamp.ReplaceAllString(filepath.Base(filepath.Dir(file)), "")+" "+check.ID+" "+check.Status]++
				totals[check.Status]++
			}
		}
	}
	if t.Logf("%s: %d scenarios, checks %v", url, len(files), totals); totals["SUCCESS"] == 0 {
		t.Fatalf("no check passed:\n%s", out)
	}
	return counts
}
