//go:build integration

package cli

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestEachLimitHasWordsAndAMetric(t *testing.T) {
	t.Parallel()
	limits := slices.Sorted(maps.Keys(census.Limits{}.Sizes()))
	if !slices.Equal(limits, slices.Sorted(slices.Values(metrics.Limits))) {
		t.Errorf("the census has %v, and the metric %v", limits, metrics.Limits)
	}
	for _, limit := range limits {
		if limitWords[limit].fix == "" {
			t.Errorf("status has no advice for %s", limit)
		}
	}
}

func TestAStartAndClosedWindowsAreNoWarnings(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	warnOfRetention(&program{stdout: &out}, &adminv1.TotalsResponse{
		QuotaFallback: string(keeper.Starting), MessageLosses: []*adminv1.MessageLoss{{Kind: "closed_window", Messages: 7}},
	})
	if got := out.String(); strings.Contains(got, "warning") || !strings.Contains(got, "closed windows: 7") || !strings.Contains(got, "still copying") {
		t.Errorf("the status is %q", got)
	}
}

func TestStatusAndDoctorNameLossesLimitsAndASmallDisk(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	s := initSite(t).with("AETHER_POSTGRES_URL="+url, "AETHER_STREAMS_RETENTION_MAX_BYTES=100TiB", "AETHER_RULES_MAX=1")
	g := s.serve("--migrate")
	db, err := postgres.Open(t.Context(), url, postgres.Options{})
	noError(t, err)
	defer db.Close()
	noError(t, db.AddLosses(t.Context(), []store.Loss{{Kind: store.LostDeadLetter, Workspace: "w", Messages: 3}}))
	s.operate(g, "rule", "add", "deny", "--principal", "us::bob::*", "--address", "ag::w::i::*")
	for _, out := range []string{s.operate(g, "status"), succeed(t, s.environ, "doctor", "--config", s.config())} {
		for _, want := range []string{"dead letters of workspace w: 3 in total", "the deployment uses 1 of 1 rules (100%)", "because the disk cannot hold"} {
			if !strings.Contains(out, want) {
				t.Errorf("%q is missing:\n%s", want, out)
			}
		}
	}
	s.expect(0, "the log can grow to 500TiB on its disk: 5 streams of 100TiB", "doctor")
	g.stop(t)

	s = s.with("AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=0")
	g = s.serve()
	if out := s.operate(g, "status"); strings.Contains(out, "finished messages") {
		t.Errorf("without a quota, the status is:\n%s", out)
	}
}

func TestCommandsCoverAMessageThatExistsOnlyAsACopy(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	source := initSite(t).with("AETHER_STREAMS_PARTITIONS=1", "AETHER_STREAMS_RETENTION_MAX_BYTES=256KiB")
	g := source.serve()
	source.send(g, "first")
	for range 8 {
		succeed(t, source.client(g), "send", "--as", "ag::w::busy::1", "--to", "ga::w", "--text", strings.Repeat("x", 60_000))
	}
	dir, err := app.ReadDirectory(t.Context(), source.data)
	noError(t, err)
	testwait.Eventually(t, "the log begins with a broadcast", func() bool {
		var offset, size int
		noError(t, dir.File.Read().QueryRowContext(t.Context(), "select entry_offset, length(data) from log_entry_0 order by 1 limit 1").Scan(&offset, &size))
		return size > 60_000 || offset > 5
	})
	noError(t, dir.Close())
	archive := filepath.Join(t.TempDir(), "backup.tar.gz")
	source.expect(0, "", "backup", archive)
	g.stop(t)
	if out := succeed(t, source.with("AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE=100KB").environ, "doctor", "--config", source.config()); strings.Contains(out, "workspace w uses") {
		t.Errorf("doctor counts the broadcasts:\n%s", out)
	}
	noError(t, os.RemoveAll(source.data))
	source.expect(0, "", "restore", archive)

	s := source.with("AETHER_POSTGRES_URL=" + url)
	s.expect(0, "", "move")
	toBroker := s.with("AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL(), "AETHER_STREAMS_SEGMENT_BYTES=16KiB")
	toBroker.expect(1, "backlog of ag::w::i::s: 1\n", "move")
	inPostgres(t, url, `insert into forwarders values ('route::0::audit', 0, 'route', 'route', '', 0);
		insert into message_copies select part, position, id_hash, sent_at, expires_at, bytes, 'route::0::audit', workspace, sender, receiver, envelope from message_copies`)
	toBroker.expect(1, "route or trigger audit: at least 1\n", "move")

	inPostgres(t, url, "delete from message_copies where address like 'route%'; update copy_marks set removed_below = 0") // as if the mark lagged
	s.expectData("first")
}

func TestDoctorMeasuresTheCopies(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	s := initSite(t).with("AETHER_POSTGRES_URL="+url, "AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL(), "AETHER_STREAMS_PARTITIONS=1")
	s.serve("--migrate").stop(t)
	inPostgres(t, url, `insert into message_copies values (0, 1, 0, 0, 0, 1, 'ag::w::i::s', 'w', '', '', 'x')`)
	s.expect(0, "take 1B of the database", "doctor")
}
