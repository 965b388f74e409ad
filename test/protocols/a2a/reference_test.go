//go:build unix

package a2a

import (
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestProgramOfTheReferenceForTwoUsers(t *testing.T) {
	testtier.Infra(t)
	page, err := os.ReadFile("../../../docs/reference/a2a.md")
	must(t, err)
	_, program, _ := strings.Cut(string(page), "```python\n")
	program, _, _ = strings.Cut(program, "```")
	python, gateway := testservices.Python(t, cache, "clients/requirements.txt"), testservices.Gateway(t)
	dir, http := t.TempDir(), freeAddr(t)
	start(t, "Serving; press", []string{"AETHER_OPS_ADDR=off"}, gateway, "dev", "--demo", "--data-dir", dir, "--grpc-addr", freeAddr(t), "--http-addr", http)
	for _, user := range []string{"carol", "dave"} {
		token := run(t, nil, gateway, "token", "create", "--data-dir", dir, "--kind", "user", "--user", user, "--workspace", "demo")
		out := run(t, []string{"TOKEN=" + token}, python, "-c", strings.ReplaceAll(program, "127.0.0.1:8080", http))
		if !strings.Contains(out, "TASK_STATE_COMPLETED") {
			t.Errorf("the task of %s has not completed:\n%s", user, out)
		}
	}
}
