package docs_test

import (
	"strings"
	"testing"
)

func TestLaunchGuideShowsTheSupportAgent(t *testing.T) {
	t.Parallel()
	_, section, _ := strings.Cut(read(t, "build/launch.md"), "\n## One process for each customer\n")
	_, shown, _ := strings.Cut(section, "```go\n")
	shown, _, _ = strings.Cut(shown, "```\n")
	if shown == "" || !strings.Contains(read(t, "../examples/support/main.go"), shown) {
		t.Errorf("examples/support lacks this code of the guide:\n%s", shown)
	}
}
