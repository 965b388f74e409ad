package compat

import (
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The checks are in testdata/mixed_pool.py.
func TestFilesWithAReleasedWorker(t *testing.T) {
	slow(t)
	r := releases[1] // Its SDK has no files.
	r.needPrograms(t)
	g := startDev(t, testservices.Gateway(t), t.TempDir())
	start(t, python, append(pythonEnv(t, r.version), "AETHER_ADDR="+g.grpc), try(filepath.Abs("testdata/old_worker.py")).or(t), g.token(t, workerClaims("py-pool")))
	g.runPython(t, current, "mixed_pool.py")
}
