//go:build integration

package cli

import (
	"maps"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
)

func TestDoctorCountsTheMessagesThatAGatewayCounts(t *testing.T) {
	t.Parallel()
	ctx, file := t.Context(), sqlitetest.Open(t, filepath.Join(t.TempDir(), "store.db"))
	defer func() { _ = file.Close() }()
	s, err := sqlite.Open(ctx, file, sqlite.Options{})
	noError(t, err)
	deleted, _, err := s.CreateWorkspace(ctx, "deleted", "test")
	noError(t, err)
	_, err = s.DeleteWorkspace(ctx, "deleted")
	noError(t, err)
	noError(t, s.Revoke(ctx, store.Revocation{What: store.RevokedErased, ID: "erased", Before: time.Now()}))

	list := func(address, workspace string, position int64) store.Segment {
		m := backlog.Message{Position: position, TimeMS: time.Now().Add(-time.Minute).UnixMilli(), Era: deleted.Generation}
		return backlog.Encode(address, []backlog.Sized{{Message: m, Bytes: 100, Workspace: workspace}})
	}
	_, err = s.AdvanceIndex(ctx, store.IndexMark{}, store.IndexMark{Generation: 1, Position: 9}, []store.Segment{
		list("ag::deleted::i::1", "deleted", 1), list("ag::unread::i::1", "unread", 2), list("us::erased::tab", "unread", 3),
	}, nil, 9)
	noError(t, err)
	noError(t, s.AddListing(ctx, store.LogRef{Generation: 1}, list(backlog.RouteKey(0, "lagging"), "routed", 4)))

	cfg := &config.Config{}
	cfg.Streams.Partitions = 1
	got, err := measureUnfinished(ctx, cfg, s)
	if want := map[string]int64{"unread": 100, "routed": 100}; err != nil || !maps.Equal(got, want) {
		t.Errorf("doctor counts %v (%v), want %v", got, err, want)
	}
}
