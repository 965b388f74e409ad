//go:build integration

package docs_test

import (
	"regexp"
	"strings"
	"testing"
)

// test/packages runs the template, and test/sdk/typed runs the other listings.
func TestGuidesShowTheCodeOfTheApplication(t *testing.T) {
	t.Parallel()
	tested := read(t, "../test/sdk/typed/guide_test.go")
	for _, file := range []string{"account.go", "main.go", "task.go", "task_test.go.tmpl", "web/page.js", "web/tasks.js"} {
		tested += read(t, "../examples/app/"+file)
	}
	words := func(code string) string { return strings.Join(strings.Fields(code), " ") }
	for _, page := range []string{"build/testing.md", "build/tokens.md"} {
		blocks := regexp.MustCompile("(?s)```(?:go|js)\n(.*?)```").FindAllStringSubmatch(read(t, page), -1)
		if len(blocks) == 0 {
			t.Errorf("%s shows no code", page)
		}
		for _, shown := range blocks {
			if !strings.Contains(words(tested), words(shown[1])) {
				t.Errorf("this code of %s is not tested:\n%s", page, shown[1])
			}
		}
	}
}
