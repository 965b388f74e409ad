//go:build release

package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The newest release has tests that follow its manual as a reader would. This file runs those tests, on a copy of the
// release's source, with the current gateway. The paths, names and variables below are therefore the release's.

// sdkPaths have the three SDKs, with the internal packages that the Go SDK imports.
var sdkPaths = []string{"go.mod", "go.sum", "client", "gen", "internal", pythonSource, "web/sdk/src", "web/sdk/package.json"}

// manualTree returns a copy of the release's source that has the SDKs of a version, and the checkout's third-party packages.
func manualTree(t *testing.T, sdk version) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "source")
	check(t, newest().copySource(dir))
	for _, path := range sdkPaths {
		check(t, os.RemoveAll(filepath.Join(dir, path)))
	}
	check(t, copyPaths(dir, try(sdk.tree()).or(t), sdkPaths...))
	link(t, filepath.Join(dir, "node_modules"), filepath.Join(root, "node_modules"))
	writeScript(t, dir+"/scripts/npm.sh", "")        // it would replace the checkout's packages
	try(output(dir, "git", "init", "--quiet")).or(t) // the release's tests ask git for the top of the checkout
	return dir
}

func writeScript(t *testing.T, path, commands string) {
	t.Helper()
	check(t, os.WriteFile(path, []byte("#!/usr/bin/env bash\nset -e\n"+commands), 0o700))
}

func TestReleasedReadmeAndTutorialRun(t *testing.T) {
	slow(t)
	for name, sdk := range sdkChoices() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := []string{"AETHER_TEST_GATEWAY=" + testservices.Gateway(t), "AETHER_TEST_INFRA=1"}
			printed := runOffline(t, filepath.Join(manualTree(t, sdk), "sdk/python"), env, try(frameworkPython()).or(t), "-m", "pytest", "-q",
				"tests/test_examples.py", "tests/test_tutorial.py", "tests/frameworks/test_application.py")
			expectAllPassed(t, printed, " passed", " skipped")
		})
	}
}

func TestReleasedGuideRuns(t *testing.T) {
	slow(t)
	reader := filepath.Join(t.TempDir(), "reader")
	runOffline(t, try(newest().tree()).or(t), nil, "go", "test", "-c", "-o", reader, "./test/packages")
	for name, sdk := range sdkChoices() {
		t.Run(name, func(t *testing.T) {
			env := []string{"AETHER_TEST_GATEWAY=" + gatewayWithReleasedTemplate(t, sdk), "AETHER_TEST_SETUPS=1"}
			tree := manualTree(t, sdk)
			expectChangedOutput(t, tree)
			printed := runOffline(t, filepath.Join(tree, "test/packages"), env, reader, "-test.v", "-test.run=^TestTheGuideLeadsToProduction$")
			expectAllPassed(t, printed, "--- PASS", "--- SKIP")
		})
	}
}

// expectChangedOutput updates the two lines of output in the release's guide that the changelog lists as changed: the
// position of the first dead letter, and the key in the message about a task's end.
func expectChangedOutput(t *testing.T, tree string) {
	t.Helper()
	path := filepath.Join(tree, "docs/guide/messages.md")
	page := string(try(os.ReadFile(path)).or(t))
	for former, current := range map[string]string{
		"0         …         rejected":      "1         …         rejected",
		`{"reason":"","status":"completed"`: `{"key":"…","reason":"","status":"completed"`,
	} {
		equal(t, "the lines of the guide with "+former, strings.Count(page, former), 1)
		page = strings.Replace(page, former, current, 1)
	}
	check(t, os.WriteFile(path, []byte(page), 0o600))
}

// gatewayWithReleasedTemplate returns a script that runs the current gateway. Only `gateway new DIR` differs: it writes the
// release's template, which the guide edits, with the SDKs of a version.
func gatewayWithReleasedTemplate(t *testing.T, sdk version) string {
	t.Helper()
	const script = `[ "$1" = new ] || exec -a "${0##/*/}" '%[1]s' "$@" # hints name the program as it was called
'%[2]s' "$@"
cp '%[1]s' "$2/bin/gateway"
for file in %[4]s web/aether.js; do cp '%[3]s'/$file "$2/$file"; done
`
	path := filepath.Join(t.TempDir(), "gateway")
	writeScript(t, path, fmt.Sprintf(script, testservices.Gateway(t), try(newest().gateway()).or(t), newProject(t, sdk, "app"), sdkArchive))
	return path
}
