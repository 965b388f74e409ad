//go:build release && unix

package a2a

import (
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestProgramOfTheGuideForTwoUsers(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../docs/integrate/a2a.md")
	must(t, err)
	_, program, _ := strings.Cut(string(page), "```python\n")
	program, _, _ = strings.Cut(program, "```")
	python, d := testservices.Python(t, cache, "clients/requirements.txt"), testgateway.New(t)
	g := d.StartGateway(t, "dev", "--demo", "--data-dir", t.TempDir())
	must(t, g.Await("the end of the demo", func() bool { return strings.Contains(g.Output(), "Serving; press") }))
	for _, user := range []string{"carol", "dave"} {
		token := d.Run(t, "token", "create", "--kind", "user", "--user", user, "--workspace", "demo")
		out := run(t, []string{"TOKEN=" + token}, python, "-c", strings.ReplaceAll(program, "127.0.0.1:8080", g.HTTP))
		if !strings.Contains(out, "TASK_STATE_COMPLETED") {
			t.Errorf("the task of %s has not completed:\n%s", user, out)
		}
	}
}
