package compat

import (
	"path/filepath"
	"testing"
)

// The checks are in testdata/old_gateway.py. It runs on Debian's Python packages.
func TestPythonSDKWorksWithTheReleasedGateway(t *testing.T) {
	slow(t)
	g := startDev(t, try(oldGateway()).or(t), t.TempDir())
	env := []string{"AETHER_ADDR=" + g.grpc, "PYTHONPATH=" + try(filepath.Abs(root+"/sdk/python/src")).or(t)}
	output, err := command(t, "/usr/bin/python3", env, try(filepath.Abs("testdata/old_gateway.py")).or(t),
		g.token(t, claims{"kind": "agent", "workspaces": []string{"py"}, "impl": "boss", "spec": "1"}),
		g.token(t, claims{"kind": "task", "workspaces": []string{"py"}, "impl": "pool"}))
	check(t, err)
	equal(t, "output", output, "ok\n")
}
