//go:build integration

package compat

import (
	"context"
	"database/sql"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The released program has upgraded a database, and the operator has not finalised that.
func TestBaselineIsFinalisedWhileTheReleaseServes(t *testing.T) {
	slow(t)
	const beforeBaseline = 62
	s, released, next := newServers(t), try(newest().gateway()).or(t), testservices.Gateway(t)
	check(t, postgres.WithDB(t.Context(), s.postgres, func(ctx context.Context, db *sql.DB) error {
		return migratetest.UpTo(ctx, migrate.Postgres, db, beforeBaseline)
	}))
	isFinal := func() bool {
		return !strings.Contains(try(command(t, released, s.env(), "migrate", "status")).or(t), "not final")
	}
	first, second := s.serve(t, released), s.serve(t, released)
	traffic := startTraffic(t, first, second)
	traffic.advance("the start")

	_, err := command(t, next, append(s.env(), settings...), append([]string{"serve"}, anyPorts...)...)
	if err == nil || !strings.Contains(err.Error(), `run "gateway migrate up"`) || isFinal() {
		t.Fatalf("serve before the finalisation: %v", err)
	}
	try(command(t, next, s.env(), "migrate", "up")).or(t)
	if !isFinal() {
		t.Fatal("the baseline is not final")
	}
	traffic.advance("the finalisation")

	first = first.replaceWith(t, next)
	traffic.advance("the upgrade")
	first.replaceWith(t, released)
	traffic.advance("the rollback")
	traffic.finish()
}
