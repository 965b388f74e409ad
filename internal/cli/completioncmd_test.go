//go:build integration

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestCompletionCandidates(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"works":                          "workspace",
		"help works":                     "workspace",
		"backlog p":                      "peek purge",
		"tasks list --outp":              "--output",
		"tasks list -o ":                 "table json",
		"tasks list --output = j":        "json",
		"tasks list --output=j":          "--output=json",
		"tasks list --data-dir ":         "",
		"workspace delete --yes --ad":    "--addr",
		"workspace delete --addr -- --y": "--yes",
		"completion ":                    "bash zsh fish",
		"nothing":                        "",
	} {
		out := succeed(t, nil, append([]string{completeCommand}, strings.Split(line, " ")...)...)
		if got := strings.Join(strings.Fields(out), " "); got != want {
			t.Errorf("%q: %q, want %q", line, got, want)
		}
	}
}

func TestBashCompletes(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "bash")
	dir := t.TempDir()
	if err := os.Symlink(testservices.Gateway(t), filepath.Join(dir, "gateway")); err != nil {
		t.Fatal(err)
	}
	bash := exec.CommandContext(t.Context(), "bash", "-c",
		`eval "$(gateway completion bash)"; complete -p gateway; COMP_WORDS=(gateway backlog p); COMP_CWORD=2; _gateway gateway; echo "${COMPREPLY[@]}"`)
	bash.Env = []string{"PATH=" + dir, "GORACE=atexit_sleep_ms=0"}
	if out, err := bash.CombinedOutput(); err != nil || string(out) != "complete -o default -F _gateway gateway\npeek purge\n" {
		t.Errorf("%v: %s", err, out)
	}
}
