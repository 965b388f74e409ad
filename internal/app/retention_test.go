//go:build integration

package app

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
)

func TestStoreThatRemembersNoRetentionKeepsItsTasks(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for _, x := range []struct {
		newest, oldest time.Duration // the ages of the stored tasks
		setting        string
		want           time.Duration
	}{
		{newest: 0, oldest: 365 * day, want: 366 * day},
		{newest: 0, oldest: 365 * day, setting: "30d", want: 30 * day},
		{newest: 100 * day, oldest: 107 * day, want: 7 * day}, // no gateway has run for a while
	} {
		file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "store.db"))
		t.Cleanup(func() { _ = file.Close() })
		s, err := sqlite.Open(t.Context(), file, sqlite.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = s.Close() })
		now := time.Now()
		for _, age := range []time.Duration{x.newest, x.oldest} {
			at := now.Add(-age)
			ended := store.Task{
				ID: fmt.Sprint(age), Workspace: "w", Mode: store.TaskPool, State: store.TaskCompleted, Attempt: 1, MaxAttempts: 1,
				CreatedAt: at, ChangedAt: at, EndedAt: at,
			}
			err = store.SaveAlone(t.Context(), s, &store.TaskWrite{Task: ended, Create: true})
			if err != nil {
				t.Fatal(err)
			}
		}
		for _, setting := range []string{x.setting, ""} {
			cfg, err := config.Load(config.Options{Mode: config.Dev, Environ: []string{"AETHER_TASKS_RETENTION=" + setting}})
			if err != nil {
				t.Fatal(err)
			}
			err = settleRetention(t.Context(), cfg, slog.New(slog.DiscardHandler), s)
			if err != nil || cfg.Tasks.Retention != x.want {
				t.Errorf("%+v: a start with %q has the retention %v: %v", x, setting, cfg.Tasks.Retention, err)
			}
		}
	}
}
