//go:build integration

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

func TestAgentsListShowsTheAnnouncer(t *testing.T) {
	var out strings.Builder
	err := printAgents(&program{stdout: &out, stderr: &out}, "table", []*adminv1.Agent{
		{Address: "tb::demo::mine", Url: "http://host/a2a/tb/demo/mine/", UpdatedBy: "ag::demo::mine::1"},
		{Address: "ag::demo::poet::1", Url: "http://host/a2a/ag/demo/poet/1/", UpdatedBy: "ag::demo::poet::1"},
	})
	if got := out.String(); err != nil || !strings.Contains(got, "http://host/a2a/ag/demo/mine/1/") || strings.Count(got, "ag::demo::") != 2 {
		t.Errorf("%v:\n%s", err, got)
	}
}

// agentCommands is part of TestOperatorCommands.
func agentCommands(t *testing.T, dir string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "card.json")
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(`{"name": "Poet", "skills": [{"id": "poem"}], "inputSchema": {"type": "string"}}`)
	succeed(t, nil, "impl", "register", "--impl", "poet", "--card", file, "--data-dir", dir, "--timeout", "60s")
	write(`{"name": "Poet", "url": "http://host/", "defaultInputModes": ["text/plain"], "skills": [{"id": "poem", "tags": ["poem"]}],
		"capabilities": {"streaming": true, "extensions": [{"uri": "urn:aether:input-schema", "params": {"schema": {"type": "string"}}}]}}`)
	succeed(t, nil, "impl", "register", "--impl", "poet", "--workspace", "demo", "--card", file, "--data-dir", dir, "--timeout", "60s")
	rows := rowsOf(t, dir, "agents", "list")
	if len(rows) != 2 || !strings.Contains(fmt.Sprint(rows[0]["card"]), `"type"`) || rows[1]["address"] != "tb::demo::poet" || !strings.HasSuffix(fmt.Sprint(rows[1]["url"]), "/a2a/tb/demo/poet/") ||
		!strings.Contains(fmt.Sprint(rows[1]["card"]), `"type"`) {
		t.Errorf("listed: %v", rows)
	}
	succeed(t, nil, "agents", "remove", "tb::demo::poet", "--data-dir", dir, "--timeout", "60s")
	succeed(t, nil, "agents", "remove", "tb::*::poet", "--data-dir", dir, "--timeout", "60s")
	failing(t, 1, "there is no such card", "agents", "remove", "tb::demo::poet", "--data-dir", dir, "--timeout", "60s")
	failing(t, 2, "--profile", "impl", "register", "--impl", "poet", "--data-dir", dir, "--timeout", "60s")
	write(`{"title": "Poet"}`)
	failing(t, 1, `unknown field "title"`, "impl", "register", "--impl", "poet", "--card", file, "--data-dir", dir, "--timeout", "60s")
}
