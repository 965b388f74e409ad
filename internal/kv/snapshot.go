package kv

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxSnapshot limits the bytes of keys and values in a snapshot. The frame holds each
	// twice, because clients read either pair of fields.
	maxSnapshot = 512 << 10
	// maxSnapshotKeys limits the keys read from each of the two spaces.
	maxSnapshotKeys = 20_000
)

// Snapshot returns the keys that an agent or task gets when it connects: the workspace and
// global keys of its implementation. It omits sets and the keys that a rule denies. If the
// store fails, the snapshot is empty and marked as truncated, so the client reads the keys
// with LIST.
func (s *Service) Snapshot(ctx context.Context, c *Caller) *aetherv1.ConfigSnapshot {
	local, denied := s.place(c, aetherv1.KVOperation_SCOPE_WORKSPACE, "", "")
	if denied != nil {
		return &aetherv1.ConfigSnapshot{}
	}
	// If the caller may not use this scope, it gets the zero place, which has no keys.
	shared, _ := s.place(c, aetherv1.KVOperation_SCOPE_GLOBAL, "", "")
	rows, truncated, err := s.o.Store.SnapshotKV(ctx, local.space, shared.space, formValue, maxSnapshotKeys, maxSnapshot)
	if err != nil {
		s.o.Logger.Warn("loading an agent's key snapshot failed; continuing without it", "identity", c.Identity, "error", err)
		return &aetherv1.ConfigSnapshot{Truncated: true}
	}
	readable := func(pl *place, rows []store.KVRow) map[string][]byte {
		if len(rows) == 0 || s.denied(c, acl.ActionKVRead, pl.name) {
			return nil
		}
		keys := make(map[string][]byte, len(rows))
		for i := range rows {
			if !s.denied(c, acl.ActionKVRead, pl.name+"::"+rows[i].Key) {
				keys[rows[i].Key] = rows[i].Value
			}
		}
		return keys
	}
	ws, global := readable(&local, rows[0]), readable(&shared, rows[1])
	//nolint:staticcheck // clients read either pair of fields
	return &aetherv1.ConfigSnapshot{Kv: ws, WorkspaceExclusiveKv: ws, GlobalKv: global, GlobalExclusiveKv: global, Truncated: truncated}
}
