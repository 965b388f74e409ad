package gatewaytest

import (
	"context"
	"database/sql"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// WithVerifier is an option that gives the gateway a verifier with changed options.
func WithVerifier(t *testing.T, change func(*auth.Options)) Option {
	t.Helper()
	key := Key(t)
	keys, err := auth.NewKeys(key)
	if err != nil {
		t.Fatal(err)
	}
	o := auth.Options{Keys: keys}
	change(&o)
	v, err := auth.NewVerifier(o)
	if err != nil {
		t.Fatal(err)
	}
	return func(o *gateway.Options) { o.Verifier = v }
}

// MigrateUp creates the tables in a PostgreSQL database.
func MigrateUp(url string) error {
	return postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error { return migrate.Up(ctx, migrate.Postgres, db) })
}

// OnPostgres gives each gateway a store of its own on one database.
func OnPostgres(t *testing.T) func(*gateway.Options, func() time.Time) {
	t.Helper()
	url := testservices.PostgresLike(t, MigrateUp).URL()
	return func(o *gateway.Options, now func() time.Time) {
		s, err := postgres.Open(context.Background(), url, postgres.Options{Now: now, Timeout: testtier.HangGuard})
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { _ = s.Close() })
		o.Store = s
	}
}
