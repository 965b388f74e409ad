package docs_test

import (
	"strings"
	"testing"
)

func TestLaunchGuideShowsTheSupportAgent(t *testing.T) {
	t.Parallel()
	if shown := block(t, "build/launch.md", "go"); !strings.Contains(read(t, "../examples/support/main.go"), shown) {
		t.Errorf("examples/support lacks this code of the guide:\n%s", shown)
	}
}
