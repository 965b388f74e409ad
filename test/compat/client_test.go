//go:build integration

package compat

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The checks are in testdata/client and testdata/client.py.
func TestReleasedClientWorks(t *testing.T) {
	slow(t)
	r, program := newest(), testservices.Gateway(t)
	for mode, start := range map[string]func(t *testing.T) *gateway{
		"dev": func(t *testing.T) *gateway { return startDev(t, program, t.TempDir()) },
		// The programs read a handler's exception as a user, which serve allows only with this setting.
		"serve": func(t *testing.T) *gateway { return newServers(t).serve(t, program, "AETHER_TASKS_HIDE_ERRORS=false") },
	} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			g := start(t)
			t.Run("Go", func(t *testing.T) {
				equal(t, "output", try(command(t, try(r.client()).or(t), nil, "exercise", g.grpc, g.keyFile)).or(t), "ok\n")
			})
			t.Run("Python", func(t *testing.T) { g.runPythonClient(t, r.version) })
			t.Run("connector", func(t *testing.T) { g.expectConnectorWorks(t, r) })
		})
	}
}
