package cli

import (
	"context"
	"database/sql"
	"fmt"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestStartsRememberTheRetention(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, start := range []struct{ setting, logs string }{
		{"forever", ""},
		{"", "conversations.retention is not set, so the gateway keeps the earlier value forever"},
		{"auto", "conversations.retention falls from forever to auto"},
		{"", ""},
	} {
		environ := []string{"AETHER_CONVERSATIONS_RETENTION=" + start.setting}
		g := launch(t, environ, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
		g.stop(t)
		logged := g.stderr.String()
		if !strings.Contains(logged, start.logs) || start.logs == "" && strings.Contains(logged, ".retention") {
			t.Errorf("%+v:\n%s", start, logged)
		}
	}
}

func TestFirstStartKeepsWhatAnOlderGatewayHasKept(t *testing.T) {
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
				ID: fmt.Sprint(age), Workspace: "w", Mode: store.TaskPool, State: store.TaskCompleted, Attempt: 1, MaxAttempts: 1, Spec: "{}",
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

func TestConversationRetentionNeedsAFinalSchema(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	err := postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		return migrate.To(ctx, migrate.Postgres, db, migrate.LastExclusive, slog.New(slog.DiscardHandler))
	})
	if err != nil {
		t.Fatal(err)
	}
	unset := []string{
		"AETHER_GRPC_ADDR=127.0.0.1:0", "AETHER_HTTP_ADDR=127.0.0.1:0", "AETHER_OPS_ADDR=off", "AETHER_STREAMS_PARTITIONS=1", "AETHER_POSTGRES_URL=" + url,
		"AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	set := append([]string{"AETHER_CONVERSATIONS_RETENTION=forever"}, unset...)
	succeed(t, unset, "migrate", "up")
	for _, name := range []string{"doctor", "serve"} {
		code, stdout, stderr := command(set, "", name)
		if out := stdout + stderr; code != 1 || !strings.Contains(out, "conversations.retention") || !strings.Contains(out, "gateway migrate finalize") {
			t.Fatalf("%s: exit %d\n%s", name, code, out)
		}
	}
	succeed(t, unset, "migrate", "finalize")
	launch(t, set, "serve").stop(t)
	if out := succeed(t, unset, "doctor"); !strings.Contains(out, "keeps the earlier value forever") {
		t.Errorf("doctor without the setting:\n%s", out)
	}
	succeed(t, unset, "migrate", "down", "--to", "40")
	succeed(t, unset, "migrate", "up")
	if out := succeed(t, unset, "doctor"); !strings.Contains(out, "would delete the chats") {
		t.Errorf("doctor after the finalisation was undone:\n%s", out)
	}
}
