package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// expectMigrationRefused checks that both ways to migrate fail with an explanation
// and leave the database's schema and version as they are.
func (s *servers) expectMigrationRefused(t *testing.T, r *release) {
	t.Helper()
	program, env := testservices.Gateway(t), s.env()
	state := func() string {
		return s.dumpPostgres(t, "--schema-only") + try(command(t, try(r.gateway()).or(t), env, "migrate", "status")).or(t)
	}
	before := state()
	for _, args := range [][]string{{"migrate", "up"}, append([]string{"serve", "--migrate"}, anyPorts...)} {
		_, err := command(t, program, append(env, settings...), args...)
		if err == nil || !strings.Contains(err.Error(), "exit status 1") || !strings.Contains(err.Error(), "stop all gateways") {
			t.Fatalf("`gateway %s` beside a gateway of the release: got %v, want a refusal that names the cause", args[0], err)
		}
	}
	equal(t, "database after the refusals", state(), before)
}

// needsMigration reports whether the working tree has a migration that the release lacks.
func (r *release) needsMigration(t *testing.T) bool {
	t.Helper()
	count := func(v version) int {
		return len(try(os.ReadDir(filepath.Join(try(v.tree()).or(t), "migrations/postgres"))).or(t))
	}
	return count(current) > count(r.version)
}

func TestUpgradeKeepsPendingJobs(t *testing.T) {
	slow(t)
	eachProgram(t, 0, upgradeWithPendingJobs)
}

// upgradeWithPendingJobs sends one gateway of the release SIGTERM and the other SIGKILL, each
// with jobs in flight and queued.
func upgradeWithPendingJobs(t *testing.T, r *release) {
	program, old := testservices.Gateway(t), try(r.gateway()).or(t)
	s := newServers(t)
	drained, killed := s.serve(t, old), s.serve(t, old)
	var ofDrained, ofKilled []string
	worker := drained.startOldClient(t, r, &ofDrained, "pool", "drained")
	drained.terminate(t)
	worker.Kill()

	// The remaining gateway blocks a migration, and keeps serving. Since 0.4.0, both versions run together.
	if !r.has(sideBySide) {
		s.expectMigrationRefused(t, r)
	} else {
		s.serve(t, program).terminate(t)
	}
	worker = killed.startOldClient(t, r, &ofKilled, "pool", "killed")
	killed.Kill()
	worker.Kill()

	testwait.Eventually(t, "the migration succeeds", func() bool {
		_, err := command(t, program, s.env(), "migrate", "up")
		return err == nil
	})
	// A supervisor may restart a gateway of the release. It must not serve.
	if !r.has(sideBySide) {
		ready, err := command(t, old, append(s.env(), settings...), append([]string{"serve"}, anyPorts...)...)
		if err == nil || ready != "" {
			t.Fatalf("the release on the migrated database printed %q and returned %v, want a refusal", ready, err)
		}
	}

	g := s.serve(t, program)
	g.expectJobs(t, "killed", ofKilled...)
	g.terminate(t)

	// A later start keeps the pending jobs and does not deliver the done ones again.
	g = s.serve(t, program)
	g.expectJobs(t, "drained", ofDrained...)
	g.expectJobs(t, "killed")
	equal(t, "dead letters", len(g.list(t, "dead-letters list")), 0)
}

func TestUpgradeWithoutRedis(t *testing.T) {
	slow(t)
	r := releases[0]
	s := newServers(t)
	s.redis = ""
	old := s.serve(t, try(r.gateway()).or(t))
	s.expectMigrationRefused(t, r)
	old.operate(t, "workspace create kept")
	old.terminate(t)

	workspaces := s.serve(t, testservices.Gateway(t)).list(t, "workspace list")
	if len(workspaces) != 1 || workspaces[0]["name"] != "kept" {
		t.Errorf("workspaces after the upgrade: %v", workspaces)
	}
}
