//go:build integration

package app

import (
	"context"
	"database/sql"
	"log/slog"
	"maps"
	"testing"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Without the record, `gateway status` and `gateway doctor` would report a move as a loss of messages.
func TestReplacementOfTheLogIsReadFromPostgres(t *testing.T) {
	t.Parallel()
	cfg := &config.Config{Mode: config.Serve}
	cfg.Postgres.URL = testservices.NewPostgres(t).URL()
	if err := postgres.Migrate(t.Context(), cfg.Postgres.URL, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	want := store.LogReplacement{0: 2, 1: 3}
	err := postgres.WithDB(t.Context(), cfg.Postgres.URL, func(ctx context.Context, db *sql.DB) error {
		return binding.WriteReplacement(ctx, db, want)
	})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := ReadReplacement(t.Context(), cfg); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
