//go:build integration

package testservices

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The log is the file from which go test learns the inputs of a cached result.
func TestUserOfTheGatewayDependsOnItsSources(t *testing.T) {
	const notBuilt = "/a/gateway/that/never/runs"
	if os.Getenv(gatewayVariable) == notBuilt {
		Gateway(t)
		return
	}
	t.Parallel()
	log := filepath.Join(t.TempDir(), "log")
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$", "-test.testlogfile="+log)
	child.Env = append(os.Environ(), gatewayVariable+"="+notBuilt)
	if out, err := child.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	inputs, err := os.ReadFile(log)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]bool{
		"go.mod": true, "cmd/gateway": true, "cmd/gateway/main.go": true, "migrations/postgres": true,
		"internal/api/console/assets/index.html": true, "internal/cluster/presence/redis/lua/rights.lua": true,
		"README.md": false, "internal/config/config_test.go": false,
	} {
		if got := strings.Contains(string(inputs), "/"+name+"\n"); got != want {
			t.Errorf("%s is an input: %t, want %t", name, got, want)
		}
	}
}

func TestPathspecWithoutFilesIsAnError(t *testing.T) {
	t.Parallel()
	if err := dependOn("go.mod", "no/such/file"); err == nil || !strings.Contains(err.Error(), "no/such/file") {
		t.Errorf("got %v, want an error that names the pathspec", err)
	}
}
