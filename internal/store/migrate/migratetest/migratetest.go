// Package migratetest lets a test step back through the schema's versions.
package migratetest

import (
	"context"
	"database/sql"
	"log/slog"
	"slices"

	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// Down reverts the newest applied migration, and drops the data that the older schema cannot
// hold. It does nothing if none is applied.
func Down(ctx context.Context, engine migrate.Engine, db *sql.DB) error {
	all, err := migrate.Status(ctx, engine, db)
	if err != nil {
		return err
	}
	for _, m := range slices.Backward(all) {
		if !m.AppliedAt.IsZero() {
			return migrate.To(ctx, engine, db, m.Version-1, slog.New(slog.DiscardHandler))
		}
	}
	return nil
}
