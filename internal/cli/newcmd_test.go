package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/input"
)

func TestNewWritesEveryFileOfItsExample(t *testing.T) {
	t.Parallel()
	for name, template := range projectTemplates {
		dir := filepath.Join(t.TempDir(), "my projects", "Bücher [1]")
		if code, _, stderr := command(nil, "", "new", dir, "--template", name); code != 0 || !strings.Contains(stderr, "found no packages") {
			t.Fatalf("%s: exit %d: %s", name, code, stderr)
		}
		tracked, err := exec.Command("git", "-C", "../../examples/"+template.source, "ls-files").Output()
		noError(t, err)
		for file := range strings.FieldsSeq(string(tracked)) {
			// The app needs no Node, so its type check stays in this repository.
			onlyForLint := name == "app" && (file == "tsconfig.json" || file == "web/aether.d.ts")
			if has := input.Exists(filepath.Join(dir, strings.TrimSuffix(file, ".tmpl"))); has == onlyForLint {
				t.Errorf("%s has %s: %t", name, file, has)
			}
		}
	}
}

func TestNewChangesNothingWhenItRefuses(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file, fresh := write(t, filepath.Join(dir, ".gitignore"), "mine"), filepath.Join(dir, "shop")
	failing(t, exitFailed, "is not empty", "new", dir)
	failing(t, exitFailed, "not a directory", "new", file)
	failing(t, exitFailed, "make dist", "new", fresh, "--packages", dir)
	failing(t, exitUsage, "typescript", "new", fresh, "--template", "rust")
	failing(t, exitUsage, "is empty", "new", "")
	entries, _ := os.ReadDir(dir)
	if text, _ := os.ReadFile(file); len(entries) != 1 || string(text) != "mine" {
		t.Errorf("the directory has %v, and its file %q", entries, text)
	}
}
