//go:build integration

package scripts

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// bare makes a directory for PATH that holds the named programs only.
func bare(t *testing.T, programs ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range programs {
		path, err := exec.LookPath(name)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink(path, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// shellScripts returns the scripts of this directory and those of the tests.
func shellScripts(t *testing.T) []string {
	t.Helper()
	return slices.Concat(glob(t, "*.sh"), glob(t, "../test/tools/*.sh"), glob(t, "../test/*/*/*.sh"))
}

func TestSyntax(t *testing.T) {
	t.Parallel()
	testservices.Need(t, "bash")
	for _, file := range append(shellScripts(t), "../.ci/run") {
		info, err := os.Stat(file)
		if err != nil {
			t.Fatal(err)
		}
		if info.Mode()&0o111 == 0 {
			t.Errorf("%s is not executable", file)
		}
		head, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		shell := "sh"
		if strings.HasPrefix(string(head), "#!/bin/bash") {
			shell = "bash"
		}
		if out, err := exec.Command(shell, "-n", file).CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", file, err, out)
		}
	}
}

// sandbox returns a directory with copies of some files of the checkout, and with fake programs,
// which map a path to a shell script.
func sandbox(t *testing.T, fakes map[string]string, copies ...string) string {
	t.Helper()
	dir := t.TempDir()
	// A child writes the programs: if this process did, a concurrent fork could keep one open, and so busy.
	create := func(path, command, argument string) {
		out, err := exec.Command("sh", "-ec", `mkdir -p "${0%/*}"; `+command+` "$1" >"$0"; chmod +x "$0"`, filepath.Join(dir, path), argument).CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	testservices.DependOn(t, copies...)
	for _, path := range copies {
		create(path, "cat", "../"+path)
	}
	for path, script := range fakes {
		create(path, `printf '#!/bin/sh\n%s\n'`, script)
	}
	return dir
}

// runIn runs a command line in a sandbox, whose directory bin comes first in PATH.
func runIn(dir, line string) (string, error) {
	env := []string{"PATH=" + dir + "/bin:" + os.Getenv("PATH")}
	out, err := testservices.Command(dir, env, "sh", "-c", line).CombinedOutput()
	return string(out), err
}

func TestAskingForPackagesInstallsNone(t *testing.T) {
	t.Parallel()
	const installer = `echo installer ran >&2; mkdir -p node_modules .cache/python/bin; [ -e .cache/python/bin/python ] || cp "$0" .cache/python/bin/python`
	for script, install := range map[string]string{"scripts/npm.sh": "", "PYTHON=python scripts/python.sh": " install"} {
		dir := sandbox(t, map[string]string{"bin/node": "", "bin/npm": installer, "bin/python": installer},
			"scripts/npm.sh", "scripts/python.sh", "tools/python.txt", "package.json", "package-lock.json", "web/sdk/package.json")
		for _, step := range []struct {
			argument           string
			succeeds, installs bool
		}{{" installed", false, false}, {install, true, true}, {" installed", true, false}} {
			out, err := runIn(dir, script+step.argument)
			if (err == nil) != step.succeeds || strings.Contains(out, "installer ran") != step.installs {
				t.Errorf("%s, want %+v: %v\n%s", script, step, err, out)
			}
		}
	}
}

// The tests of this file and ci_test.go run the installers only with fake programs, or without a package manager in PATH.
// The exempt suites test third-party software and the installation itself.
func TestNoTestNamesAnInstaller(t *testing.T) {
	t.Parallel()
	testservices.DependOn(t, "*_test.go")
	for pattern, exempt := range map[string][]string{
		`"(sudo|apt-get|apt)[" ]|/(deps|test)\.sh"`:                                        nil,
		`"(npm|pip|micromamba)",|npm\.sh"\)|python\.sh", "install"|testservices\.Python\(`: {":!../test/infra", ":!../test/packages", ":!../test/protocols"},
	} {
		grep := exec.Command("git", append([]string{"grep", "-nE", pattern, "--", "../*_test.go", ":!scripts_test.go", ":!ci_test.go"}, exempt...)...)
		out, err := grep.CombinedOutput()
		if grep.ProcessState.ExitCode() != 1 {
			t.Errorf("a test must ask for its tools with testservices.Need, and not install them (git grep: %v):\n%s", err, out)
		}
	}
}

// TestDepsSaysWhatIsMissing hides programs from the script on a machine without
// apt-get: it must fail and name the packages.
func TestDepsSaysWhatIsMissing(t *testing.T) {
	t.Parallel()
	cmd := exec.Command("./deps.sh")
	cmd.Env = []string{"PATH=" + bare(t, "sh", "id")}
	out, err := cmd.CombinedOutput()
	var failed *exec.ExitError
	if !errors.As(err, &failed) || failed.ExitCode() != 1 {
		t.Fatalf("%v; want exit code 1\n%s", err, out)
	}
	for _, want := range []string{"gcc", "libc6-dev", "rabbitmq-server", "redis-server", "haproxy", "chromium", "apt-get install"} {
		if !strings.Contains(string(out), want) {
			t.Errorf("does not mention %s:\n%s", want, out)
		}
	}
}

// TestTestStopsWithoutServers checks that the test script fails before running any test if
// dependencies are unavailable.
func TestTestStopsWithoutServers(t *testing.T) {
	t.Parallel()
	cmd := exec.Command("./test.sh", "check", "", "")
	cmd.Env = []string{"PATH=" + bare(t, "sh", "id", "dirname", "env", "sed", "mktemp", "mkdir", "rm", "date")}
	out, err := cmd.CombinedOutput()
	if err == nil || !strings.Contains(string(out), "rabbitmq-server") {
		t.Fatalf("%v; want a failure that names the missing servers:\n%s", err, out)
	}
	if strings.Contains(string(out), "ok ") {
		t.Errorf("ran tests:\n%s", out)
	}
}
