package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestStageThatSelectsNoTestFails(t *testing.T) {
	enterSampleModule(t, map[string]string{"a": "func TestRuns(t *testing.T) {}\nfunc TestSkips(t *testing.T) { t.Skip() }"})
	out, _ := runTier(t, tier{phases: []phase{inOrder(
		namedTests("whole", "./a", "TestRuns"),
		namedTests("renamed", "./a", "TestRuns", "TestRun"),
		namedTests("skipped", "./a", "TestSkips"),
		goTest{flags: "-run Nothing"}.stage("empty", "./a"),
	)}}, ".")
	for _, want := range []string{"whole: passed", "renamed: FAILED", "no test named TestRun\n", "skipped: FAILED", "empty: FAILED"} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}

func TestStagesMayNotSkipAMissingServer(t *testing.T) {
	t.Setenv("AETHER_TEST_STRICT", "")
	_, err := runTier(t, tier{phases: []phase{inOrder(shell("suite", `[ "$AETHER_TEST_STRICT" = 1 ]`))}}, ".")
	must(t, err)
}

// CI does not run this tier, so it would not notice a renamed test otherwise.
func TestEssentialTestsExist(t *testing.T) {
	t.Parallel()
	root, err := filepath.Abs("../../..")
	must(t, err)
	c, err := readCheckout(root)
	must(t, err)
	for _, s := range slices.Concat(slices.Concat(essentialsTier(c).phases...)...) {
		dir := s.command[len(s.command)-1]
		for _, test := range s.tests {
			if len(c.mentioning(packages{dir}, `func `+test+`\(`)) == 0 {
				t.Errorf("%s has no %s", dir, test)
			}
		}
	}
}
