//go:build integration

package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// test/infra checks each finding on its real setup.
func TestDoctorReportsEverySubjectAtOnce(t *testing.T) {
	t.Parallel()
	environ := []string{
		"AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL(), "AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(),
		"AETHER_REDIS_URL=" + testservices.Redis(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	closed := fmt.Sprint("127.0.0.1:", testservices.FreePort(t))
	code, out, _ := command(append(environ, "AETHER_LOG_LEVEL=loud", "AETHER_REDIS_URL=redis://:pw-hidden@"+closed), "", "doctor", "--http-url", "http://"+closed)
	for _, want := range []string{"problem  config: log.level", "fix: run `gateway migrate up`", "ok       rabbitmq: logged in; 0 of 5", "problem  redis: ", "problem  http proxy: "} {
		if code != 1 || !strings.Contains(out, want) || strings.Contains(out, "hidden") {
			t.Errorf("exit %d, want 1 and %q:\n%s", code, want, out)
		}
	}

	succeed(t, environ, "migrate", "up")
	var result struct {
		OK       bool
		Findings []finding
	}
	out = succeed(t, environ, "doctor", "--output", "json")
	if err := json.Unmarshal([]byte(out), &result); err != nil || !result.OK || len(result.Findings) < 4 {
		t.Errorf("a sound deployment: %v\n%s", err, out)
	}
	if !strings.Contains(out, "0 of 5 streams exist") {
		t.Errorf("doctor has declared streams:\n%s", out)
	}
}

func TestDoctorComparesWithTheDeployment(t *testing.T) {
	t.Parallel()
	environ := []string{
		"AETHER_GRPC_ADDR=127.0.0.1:0", "AETHER_HTTP_ADDR=127.0.0.1:0", "AETHER_OPS_ADDR=off", "AETHER_STREAMS_PARTITIONS=2",
		"AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL(), "AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(),
		"AETHER_REDIS_URL=" + testservices.Redis(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	with := func(setting string) []string { // an empty value does not override an earlier one
		name, _, _ := strings.Cut(setting, "=")
		return append(slices.DeleteFunc(slices.Clone(environ), func(s string) bool { return strings.HasPrefix(s, name+"=") }), setting)
	}
	wantProblem := func(setting, want string) {
		t.Helper()
		if code, out, _ := command(with(setting), "", "doctor", "-o", "table"); code != 1 || !strings.Contains(out, "problem  deployment: "+want) {
			t.Errorf("%s: exit %d, want 1 and %q:\n%s", setting, code, want, out)
		}
	}
	g := launch(t, environ, "serve", "--migrate")
	if out := succeed(t, environ, "doctor"); !strings.Contains(out, "the running gateways use this Redis") {
		t.Errorf("with the gateway's settings:\n%s", out)
	}
	wantProblem("AETHER_STREAMS_PARTITIONS=1", "the messages were stored with 2 partitions")
	wantProblem("AETHER_STREAMS_PLACEMENT=[{prefix: metric}]", "the messages were stored with 2 partitions and 0 placement rules")
	wantProblem("AETHER_REDIS_URL=", "the running gateways use Redis")
	wantProblem("AETHER_REDIS_URL="+testservices.Redis(t).URL(), "1 of 1 running gateways have no heartbeat")
	wantProblem("AETHER_RABBITMQ_STREAM_URL="+testservices.NewVirtualHost(t).URL(), "gateways run on this database, but")
	g.stop(t)

	g = launch(t, with("AETHER_REDIS_URL="), "serve")
	succeed(t, with("AETHER_REDIS_URL="), "doctor")
	wantProblem("AETHER_LOG_LEVEL=info", "a gateway without Redis")
	g.stop(t)
}

func TestDoctorNamesAnOldTransaction(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	environ := []string{
		"AETHER_POSTGRES_URL=" + url, "AETHER_RABBITMQ_STREAM_URL=" + testservices.NewVirtualHost(t).URL(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256"),
	}
	run := func(statements string) *pgx.Conn {
		conn, err := pgx.Connect(t.Context(), url)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close(context.Background()) })
		if _, err := conn.Exec(t.Context(), statements); err != nil {
			t.Fatal(err)
		}
		return conn
	}
	succeed(t, environ, "migrate", "up")
	if out := succeed(t, environ, "doctor"); strings.Contains(out, "transaction") {
		t.Errorf("without an open transaction:\n%s", out)
	}
	backup := run(`begin isolation level repeatable read; set application_name = 'pg_dump'; select pg_sleep(2)`)
	run(`do 'begin for i in 1..1000 loop perform pg_current_xact_id(); commit; end loop; end'`)
	out := succeed(t, environ, "doctor")
	if !strings.Contains(out, fmt.Sprint("a transaction of process ", backup.PgConn().PID())) || !strings.Contains(out, "pg_dump") {
		t.Errorf("with an open snapshot:\n%s", out)
	}
}

func TestDoctorNamesAProxyThatRejectsPhotos(t *testing.T) {
	t.Parallel()
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/grpc-web")
		if size, _ := io.Copy(io.Discard, r.Body); size > 1<<20 {
			w.WriteHeader(http.StatusRequestEntityTooLarge)
		}
	}))
	defer proxy.Close()
	s := initSite(t)
	s.expect(0, "add --http-url", "doctor")
	s.expect(1, "rejects most photos", "doctor", "--http-url", proxy.URL)
}
