package main

import (
	"strings"
	"testing"
)

func TestStageThatSelectsNoTestFails(t *testing.T) {
	enterSampleModule(t, map[string]string{"a": "func TestRuns(t *testing.T) {}"})
	out, _ := runTier(t, tier{stages: []stage{goTest{}.stage("whole", "./a"), goTest{flags: "-run Nothing"}.stage("empty", "./a")}}, ".")
	for _, want := range []string{"whole: passed", "empty: FAILED"} {
		if !strings.Contains(out, want) {
			t.Errorf("the output lacks %q:\n%s", want, out)
		}
	}
}
