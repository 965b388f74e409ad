//go:build integration

package main

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// checkoutRoot returns the top of the checkout.
func checkoutRoot(t *testing.T) string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	must(t, err)
	return root
}

// covers reports whether a stage names a directory, a tree around it, or a script in it.
func covers(s stage, dir string) bool {
	return slices.ContainsFunc(s.command, func(word string) bool {
		tree, isTree := strings.CutSuffix(word, "...")
		return word == dir || isTree && strings.HasPrefix(dir+"/", tree) || "./"+word == dir+"/run.sh"
	})
}

func TestCheckRunsEachPackageWithTheTagIntegration(t *testing.T) {
	t.Parallel()
	root := checkoutRoot(t)
	tagged, err := packagesWithTag(root, "integration")
	must(t, err)
	stages := checkTier(root, tagged, 2).stages
	for _, dir := range []string{"./test/compat", "./test/conformance", "./test/sim", "./internal/store/postgres"} {
		if !slices.ContainsFunc(stages, func(s stage) bool { return covers(s, dir) && slices.Contains(s.command, "integration") }) {
			t.Errorf("no stage runs the integration tests of %s", dir)
		}
	}
}

func TestCheckRunsEachPackageWithFilesForTheRaceDetector(t *testing.T) {
	t.Parallel()
	root := checkoutRoot(t)
	tagged, err := packagesWithTag(root, `integration \|\| race`)
	must(t, err)
	stages := checkTier(root, nil, 2).stages
	for _, dir := range tagged {
		if !slices.ContainsFunc(stages, func(s stage) bool { return covers(s, dir) && slices.Contains(s.command, "-race") }) {
			t.Errorf("no stage runs %s with the race detector", dir)
		}
	}
}

func TestAPartRunsEachPackageWithTheTagRelease(t *testing.T) {
	t.Parallel()
	tagged, err := packagesWithTag(checkoutRoot(t), "release")
	must(t, err)
	var stages []stage
	for name, p := range parts {
		runsSelectedTests := p.race || name == "bounds" || name == "year" || name == "bench"
		if !runsSelectedTests {
			stages = append(stages, p.stages...)
		}
	}
	for _, dir := range tagged {
		if !slices.ContainsFunc(stages, func(s stage) bool { return covers(s, dir) }) {
			t.Errorf("no part of make release-check runs %s", dir)
		}
	}
}

// No tier would run a file with a mistyped tag, and the compiler ignores it.
func TestTestFilesHaveOnlyKnownTags(t *testing.T) {
	t.Parallel()
	grep := exec.Command("git", "grep", "--untracked", "^//go:build ", "--", "*_test.go")
	grep.Dir = checkoutRoot(t)
	lines, err := grep.Output()
	must(t, err)
	known := []string{"integration", "release", "race", "linux", "darwin", "unix"}
	for line := range strings.Lines(string(lines)) {
		file, constraint, _ := strings.Cut(line, "://go:build ")
		for _, tag := range strings.FieldsFunc(constraint, func(r rune) bool { return strings.ContainsRune(" \n!&|()", r) }) {
			if !slices.Contains(known, tag) {
				t.Errorf("%s has the unknown tag %q", file, tag)
			}
		}
	}
}

func TestUnknownPartListsTheParts(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"", "chaoss"} {
		_, err := releaseTier(".", name)
		if err == nil || !strings.Contains(err.Error(), " chaos compat ") {
			t.Errorf("PART=%s gave %v, want the list of the parts", name, err)
		}
	}
}
