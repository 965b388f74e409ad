package compat

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The checks are in testdata/oldclient/exercise.go.
func TestReleasedClientWorks(t *testing.T) {
	slow(t)
	program := testservices.Gateway(t)
	for mode, start := range map[string]func(t *testing.T) *gateway{
		"dev":   func(t *testing.T) *gateway { return startDev(t, program, t.TempDir()) },
		"serve": func(t *testing.T) *gateway { return newServers(t).serve(t, program) },
	} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			g := start(t)
			equal(t, "output", try(command(t, try(oldClient()).or(t), nil, "exercise", g.grpc, g.keyFile)).or(t), "ok\n")
		})
	}
}
