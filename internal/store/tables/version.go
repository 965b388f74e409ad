package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// RequireFinal implements [store.Store].
func (t *Tables) RequireFinal(ctx context.Context, version int64, feature string) error {
	var final int64
	_, err := t.readRow(ctx, "read the schema version", "select max(version_id) from gateway_schema_version", nil, &final)
	if err != nil || final >= version {
		return err
	}
	return &store.NotFinalError{Feature: feature}
}
