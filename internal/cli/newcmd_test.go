//go:build integration

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/base/input"
)

func TestNewWritesEveryFileOfItsExample(t *testing.T) {
	t.Parallel()
	for name, template := range projectTemplates {
		dir := filepath.Join(t.TempDir(), "my projects", "Bücher [1]")
		if code, _, stderr := command(nil, "", "new", dir, "--template", name); code != 0 || strings.Contains(stderr, "`make dist`") == template.inGo {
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

func TestNewProjectSaysWhatItLacks(t *testing.T) {
	t.Parallel()
	makeProgram, err := exec.LookPath("make")
	noError(t, err)
	for _, c := range []struct{ template, target, advice string }{
		{"python", "run", `"make dist"`},
		{"typescript", "run", `"make dist"`},
		{"typescript", "bin/gateway", "on your PATH"},
		{"go", "bin/gateway", "on your PATH"},
		{"app", "bin/gateway", "on your PATH"},
	} {
		dir := t.TempDir()
		if code, _, stderr := command(nil, "", "new", dir, "--template", c.template); code != 0 {
			t.Fatal(stderr)
		}
		noError(t, os.RemoveAll(filepath.Join(dir, "bin"))) // as in a clone
		cmd := exec.Command(makeProgram, "SHELL=/bin/sh", c.target)
		cmd.Dir, cmd.Env = dir, []string{"PATH=" + dir}
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), c.advice) {
			t.Errorf("%s: make %s: %v\n%s", c.template, c.target, err, out)
		}
	}
}

func TestNewGoProjectHasTheWholeSDK(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	succeed(t, nil, "new", dir, "--template", "go")
	listing, err := exec.Command("tar", "-tf", filepath.Join(dir, "packages", goSDKArchive)).Output()
	noError(t, err)
	files := strings.Fields(string(listing))
	const format = `{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.ImportPath}}/{{.}} {{end}}{{range .EmbedFiles}}{{$.ImportPath}}/{{.}} {{end}}{{end}}`
	needed, err := exec.Command("go", "list", "-deps", "-f", format, root+"client/...").Output()
	noError(t, err)
	for file := range strings.FieldsSeq(string(needed) + " go.mod LICENSE") {
		if !slices.Contains(files, strings.TrimPrefix(file, "github.com/aether-gateway/gateway/")) {
			t.Errorf("the archive lacks %s", file)
		}
	}
	if strings.Contains(string(listing), "_test.go") {
		t.Error("the archive has tests")
	}
}

func TestNewTakesThePackagesOfTheNamedDirectory(t *testing.T) {
	t.Parallel()
	const archive = "aether-gateway-sdk-1.0.0.tgz"
	packages, project := t.TempDir(), filepath.Join(t.TempDir(), "project")
	if err := os.WriteFile(filepath.Join(packages, archive), []byte("the SDK"), 0o600); err != nil {
		t.Fatal(err)
	}
	succeed(t, nil, "new", "--template", "typescript", "--packages", packages, project)
	if copied, err := os.ReadFile(filepath.Join(project, "packages", archive)); string(copied) != "the SDK" {
		t.Errorf("the project's package is %q: %v", copied, err)
	}
}
