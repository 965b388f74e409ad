//go:build integration

package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestStateGuideShowsTestedCode(t *testing.T) {
	t.Parallel()
	tested := read(t, "../test/sdk/typed/state_test.go") + read(t, "../client/agent/state_example_test.go")
	tested = strings.ReplaceAll(tested, "\t", "")
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(read(t, "build/state.md"), -1)
	if len(blocks) == 0 {
		t.Fatal("the guide shows no code")
	}
	for _, shown := range blocks {
		if !strings.Contains(tested, strings.ReplaceAll(shown[1], "\t", "")) {
			t.Errorf("this code of the guide is not tested:\n%s", shown[1])
		}
	}
}
