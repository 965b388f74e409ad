package config

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var variableName = regexp.MustCompile(`\bAETHER_[A-Z0-9_]*[A-Z0-9]\b`)

// variablesIn returns the variables that the files below a path name, each with one such file.
// It skips tests, which misspell variables on purpose, and directories of other projects.
func variablesIn(t *testing.T, path string) map[string]string {
	t.Helper()
	found := map[string]string{}
	err := filepath.WalkDir(path, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") || slices.Contains([]string{"node_modules", "venv", "dist", "build", "test", "tests", "__pycache__"}, entry.Name())):
			return fs.SkipDir
		case !entry.Type().IsRegular() || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		text, err := os.ReadFile(file)
		for _, name := range variableName.FindAll(text, -1) {
			found[string(name)] = file
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// A user exports these variables in the shell that also starts the gateway.
func TestVariablesOfOurOwnProgramsAreAccepted(t *testing.T) {
	t.Parallel()
	var seen []string
	for _, path := range []string{
		"client", "sdk", "web", "examples", "cmd", "internal/cli", "internal/connector", "internal/orchestrator", "internal/testutil",
		"deploy", "scripts", "Makefile", "Dockerfile", "docker-compose.yml", "README.md",
	} {
		for name, file := range variablesIn(t, filepath.Join("../..", path)) {
			seen = append(seen, name)
			if _, problems := envLayer(Options{Environ: []string{name + "=x"}}); len(problems) > 0 {
				t.Errorf("%s uses %s, which keeps a gateway from starting; add it to clientEnv", file, name)
			}
		}
	}
	for _, name := range clientEnv {
		if !slices.Contains(seen, name) || byEnv[name] != nil {
			t.Errorf("clientEnv has %s, which no program uses or which sets a key", name)
		}
	}
}

func TestMisspeltVariablesAreReported(t *testing.T) {
	t.Parallel()
	for name, meant := range map[string]string{
		"AETHER_LOG_LEVL": "AETHER_LOG_LEVEL", "AETHER_REDIS_URI": "AETHER_REDIS_URL", "AETHER_TOKN": "AETHER_TOKEN",
		"AETHER_WORKSPACE_AUTO_CREATE": "AETHER_WORKSPACES_AUTO_CREATE", "AETHER_TASK_RETENTION": "AETHER_TASKS_RETENTION",
	} {
		got := problemsOf(t, Options{Mode: Dev, Environ: []string{"AETHER_URL=http://127.0.0.1:8080", name + "=x"}})
		if len(got) != 1 || !strings.Contains(got[0], name) || !strings.Contains(got[0], "did you mean "+meant+"?") {
			t.Errorf("%s: got %q, want one problem that suggests %s", name, got, meant)
		}
	}
}
