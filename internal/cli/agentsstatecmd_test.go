//go:build integration

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func TestAgentsStatePrintsAndReplacesAState(t *testing.T) {
	t.Parallel()
	const ann = "ag::shop::cart::ann"
	dir := t.TempDir()
	g := launch(t, nil, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	token := strings.TrimSpace(succeed(t, nil, "token", "create", "--kind", "agent", "--spec", "*", "--workspace", "shop", "--impl", "cart", "--data-dir", dir))
	cart := a2atest.Must(client.Connect(t.Context(), client.Options{Addr: g.grpc, Identity: client.Agent("shop", "cart", "ann"), Token: token}))(t)
	defer cart.Close(t.Context())
	expect := func(stdin, flags string, wantCode int, texts ...string) {
		t.Helper()
		code, stdout, stderr := command(nil, stdin, append([]string{"agents", "state", ann, "--data-dir", dir, "--timeout", "1m"}, strings.Fields(flags)...)...)
		for _, text := range texts {
			if code != wantCode || !strings.Contains(stdout+stderr, text) {
				t.Errorf("%s: exit %d, want %q in\n%s%s", flags, code, text, stdout, stderr)
			}
		}
	}
	expect("", "", 1, "has stored no state")
	record := `{"version":1,"revision":4,"state":{"note":"a` + "\u009b\u202e" + `b","cents":9007199254740993},"timers":{"expire.\u001b":{"at":1800000000000,"failures":2}}}`
	if err := cart.Keys(client.KeySpace{Scope: client.ScopeExclusive}).Put(t.Context(), "aether.state", []byte(record), 0); err != nil {
		t.Fatal(err)
	}
	expect("", "", 0, "has revision", `"note": "a\u009b\u202eb",`, `"cents": 9007199254740993`, "2027-01-15T08:00:00.000Z  2")
	expect("", "-o json", 0, `"cents":9007199254740993}`, `"at_ms":1800000000000`)

	saved := succeed(t, nil, "agents", "state", ann, "--data-dir", dir, "--timeout", "1m", "-o", "json")
	var printed struct{ Revision json.Number }
	if err := json.Unmarshal([]byte(saved), &printed); err != nil {
		t.Fatal(err)
	}
	expect(saved, "--replace -", 2, `only the value of its member "state"`)

	file := filepath.Join(t.TempDir(), "state.json")
	if err := os.WriteFile(file, []byte("\uFEFF{\r\n  \"cents\": 1\r\n}\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	expect("", "--replace "+file+" --if-revision 3", 1, "has changed")
	expect("", "--replace "+file+" --if-revision "+printed.Revision.String(), 0, `"cents": 1`, "expire.")
	expect(`{"cents":2}`, "--replace - -o json", 0, `"state":{"cents":2}`)
	expect(`{"cents":`, "--replace -", 2, "not one JSON value")
	const state = "{\n\"name\": \"Hélène 😀\"\n}\n"
	for _, content := range inputtest.Rejected(state) {
		expect(string(content), "--replace -", 2, "save the file as UTF-8; nothing was changed")
	}
	expect("{\n\"name\": \"H\xe9l\xe8ne\"}", "--replace -", 2, "line 2 is not UTF-8")
	expect("", "--if-revision 1", 2, "needs --replace")
	expect("", "", 0, `"cents": 2`)
	for _, content := range inputtest.Forms(state) {
		expect("", "--replace "+write(t, file, string(content))+" -o json", 0, `"state":{"name":"Hélène 😀"}`)
	}
}

func TestAgentStateShowsTheOpenGroups(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	groups := []*adminv1.AgentTaskGroup{{Name: "review", Tasks: 500, Ended: 12}}
	err := printAgentState(&program{stdout: &out}, "table", &adminv1.AgentState{Groups: groups})
	if got := strings.Join(strings.Fields(out.String()), " "); err != nil || !strings.Contains(got, "GROUP TASKS ENDED review 500 12 It has no timers.") {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestAgentStateMarksAnOverdueTimer(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	timers := []*adminv1.AgentTimer{{Name: "late", AtMs: 1000}, {Name: "next", AtMs: time.Now().Add(24 * time.Hour).UnixMilli()}}
	err := printAgentState(&program{stdout: &out}, "table", &adminv1.AgentState{Timers: timers})
	if late, next, _ := strings.Cut(out.String(), "next"); err != nil || !strings.Contains(late, "(overdue)") || strings.Contains(next, "overdue") {
		t.Errorf("got %v:\n%s", err, &out)
	}
}
