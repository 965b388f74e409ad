package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// RequireFinal implements [store.Store]. It reads nothing once it has seen that the version is final.
func (t *Tables) RequireFinal(ctx context.Context, version int64, feature string) error {
	final := t.final.Load()
	if final >= version {
		return nil
	}
	_, err := t.readRow(ctx, "read the schema version", "select max(version_id) from gateway_schema_version", nil, &final)
	if err != nil {
		return err
	}
	if final >= version {
		t.final.Store(final)
		return nil
	}
	return &store.NotFinalError{Feature: feature}
}
