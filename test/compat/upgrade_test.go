//go:build integration

package compat

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// needsMigration reports whether the working tree has a migration that the release lacks.
func (r *release) needsMigration(t *testing.T) bool {
	t.Helper()
	count := func(v version) int {
		return len(try(os.ReadDir(filepath.Join(try(v.tree()).or(t), "migrations/postgres"))).or(t))
	}
	return count(current) > count(r.version)
}

// One gateway of the release gets SIGTERM and the other SIGKILL, each with jobs in flight and queued.
func TestUpgradeKeepsPendingJobs(t *testing.T) {
	slow(t)
	r := newest()
	program, old := testservices.Gateway(t), try(r.gateway()).or(t)
	s := newServers(t)
	drained, killed := s.serve(t, old), s.serve(t, old)
	var ofDrained, ofKilled []string
	worker := drained.startReleasedClient(t, r, &ofDrained, "pool", "drained")
	drained.terminate(t)
	worker.Kill()

	s.serve(t, program).terminate(t) // beside the remaining gateway
	worker = killed.startReleasedClient(t, r, &ofKilled, "pool", "killed")
	killed.Kill()
	worker.Kill()

	testwait.Eventually(t, "the migration succeeds", func() bool {
		_, err := command(t, program, s.env(), "migrate", "up")
		return err == nil
	})

	g := s.serve(t, program)
	g.expectJobs(t, "killed", ofKilled...)
	g.terminate(t)

	// A later start keeps the pending jobs and does not deliver the done ones again.
	g = s.serve(t, program)
	g.expectJobs(t, "drained", ofDrained...)
	g.expectJobs(t, "killed")
	equal(t, "dead letters", len(g.list(t, "dead-letters list")), 0)
}
