//go:build integration

package cli

import (
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

var freePorts = []string{"AETHER_GRPC_ADDR=127.0.0.1:0", "AETHER_HTTP_ADDR=127.0.0.1:0", "AETHER_OPS_ADDR=off"}

// site is a deployment that gateway init has written.
type site struct {
	t         *testing.T
	dir, data string
	environ   []string
}

func initSite(t *testing.T, flags ...string) site {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "my site #1")
	succeed(t, nil, append([]string{"init", dir, "--public-url", "https://agents.example.com", "--user-agent", "w::i"}, flags...)...)
	return site{t: t, dir: dir, data: filepath.Join(dir, "data"), environ: freePorts}
}

func (s site) with(settings ...string) site {
	s.environ = slices.Concat(s.environ, settings)
	return s
}

func (s site) config() string { return filepath.Join(s.dir, "gateway.yaml") }

func (s site) serve(flags ...string) *process {
	s.t.Helper()
	return launch(s.t, s.environ, append([]string{"serve", "--config", s.config()}, flags...)...)
}

// expect runs a command with the site's configuration, and checks its exit code and a part of its output.
func (s site) expect(code int, text string, args ...string) {
	s.t.Helper()
	g := begin(s.t, s.environ, append(args, "--config", s.config())...)
	first, _ := g.stdout.ReadString('\n')
	if strings.HasPrefix(first, "ready grpc=") {
		g.signals <- syscall.SIGTERM
	}
	rest, _ := io.ReadAll(g.stdout)
	got := <-g.exit
	if out := first + string(rest) + g.stderr.String(); got != code || !strings.Contains(out, text) {
		s.t.Fatalf("%v: exit %d, want %d and %q:\n%s", args, got, code, text, out)
	}
}

// client returns the environment of client commands.
func (s site) client(g *process) []string {
	return []string{"AETHER_ADDR=" + g.grpc, "AETHER_JWT_KEY_FILE=" + filepath.Join(s.dir, "signing.hs256")}
}

func (s site) operate(g *process, args ...string) string {
	s.t.Helper()
	token := strings.TrimSpace(succeed(s.t, s.client(g), "token", "create", "--kind", "operator"))
	return succeed(s.t, s.client(g), append(args, "--token", token)...)
}

// onSQLite runs fn on the SQLite file of a directory.
func onSQLite(t *testing.T, dir string, fn func(*sql.DB) error) {
	t.Helper()
	file, err := sqlitefile.Open(filepath.Join(dir, app.DevStateFile))
	noError(t, err)
	noError(t, errors.Join(file.Exclusive(t.Context(), fn), file.Close()))
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestInitAdoptsAPilotWithSafeDefaults(t *testing.T) {
	data := t.TempDir()
	dev := launchDev(t, data)
	asAlice := []string{"--data-dir", data, "--kind", "user", "--user", "alice", "--workspace", "w"}
	token := strings.TrimSpace(succeed(t, nil, append([]string{"token", "create"}, asAlice...)...))
	key := strings.TrimSpace(succeed(t, nil, append([]string{"key", "create", "--name", "old", "--ttl", "1h"}, asAlice...)...))
	dev.stop(t)
	ofPilot := migratetest.AddLater(t, 1)

	s := initSite(t, "--data-dir", data, "--origin", "https://app.example.com/")
	s.expect(0, "the next start copies the database", "doctor")
	if text, err := os.ReadFile(s.config()); err != nil || strings.Contains(string(text), "completed_") {
		t.Errorf("the pilot's completed tasks would be deleted: %v\n%s", err, text)
	}
	g := s.serve()
	for credential, want := range map[string]int{key: 0, token: 1} {
		code, _, stderr := command([]string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + credential}, "", "send", "--as", "us::alice::cli", "--to", "ag::w::i::s", "--text", "x")
		if code != want {
			t.Errorf("a send with %.6s…: exit %d, want %d\n%s", credential, code, want, stderr)
		}
	}
	s.expect(1, "", "token", "inspect", token)
	if status, _ := get(t, "http://"+g.http+"/metrics"); status != http.StatusNotFound || strings.Contains(g.stderr.String(), "eyJ") {
		t.Errorf("/metrics has status %d, or the log has a token:\n%s", status, g.stderr)
	}
	for origin, want := range map[string]int{"https://app.example.com": http.StatusUnauthorized, "http://localhost:3000": http.StatusForbidden} {
		r, err := http.NewRequest("GET", "http://"+g.http+"/v1/ws/w/conversations", nil)
		noError(t, err)
		r.Header, r.Close = http.Header{"Origin": {origin}}, true
		response, err := http.DefaultClient.Do(r)
		noError(t, err)
		response.Body.Close()
		if response.StatusCode != want {
			t.Errorf("origin %s: status %d, want %d", origin, response.StatusCode, want)
		}
	}

	kept := filepath.Join(data, fmt.Sprint("aether.db.schema-", ofPilot))
	s.expect(0, kept, "doctor")
	if out := s.operate(g, "users", "erase", "alice", "--yes"); !strings.Contains(out, kept) || strings.Contains(out, "segment") {
		t.Errorf("the erasure must name the copy, and a date for the messages:\n%s", out)
	}
	rollback := t.TempDir()
	noError(t, os.Rename(kept, filepath.Join(rollback, app.DevStateFile)))
	if record := app.ServedRecord(t.Context(), rollback); record.Schema != ofPilot || !record.HoldsStore() {
		t.Errorf("the copy has %+v", record)
	}
}

func TestInitChangesNothingAfterBadInput(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "new")
	for cause, flags := range map[string][]string{
		"http.public_url":        {"--public-url", "agents.example.com"},
		"http.cors.origins":      {"--public-url", "https://a.example.com", "--origin", "*"},
		"no data of gateway dev": {"--public-url", "https://a.example.com", "--data-dir", dir},
	} {
		code, _, stderr := command(nil, "", append([]string{"init", dir}, flags...)...)
		if code == 0 || !strings.Contains(stderr, cause) || input.Exists(dir) {
			t.Errorf("%v: exit %d, want %q and no directory\n%s", flags, code, cause, stderr)
		}
	}
	s := initSite(t)
	failing(t, 1, "overwrites nothing", "init", s.dir, "--public-url", "https://b.example.com")
	s.expect(0, "https://agents.example.com", "config", "print")
	s.expect(0, "off      features: web pages of other origins", "doctor")
	s.expect(0, "time zones of IANA's release 20", "doctor")
	s.expect(1, "has no aether.db", "serve", "--data-dir", dir)
	s.expect(1, "postgres.url is not set", "migrate", "up")
	s.with("AETHER_REDIS_URL=redis://"+closedAddr(t)).expect(1, "needs rabbitmq.stream_url", "serve")
	if input.Exists(dir) {
		t.Error("serve has created a mistyped directory")
	}

	write(t, s.config(), "data_dir: data\njwt: {key_file: signing.hs256}\n")
	s.expect(0, s.data+" is writable", "doctor")
}

func TestAnOriginCanStandForSubdomains(t *testing.T) {
	t.Parallel()
	g := initSite(t, "--origin", "https://*.Example.com:443/", "--origin", "http://*.localhost:5173").serve()
	for origin, want := range map[string]bool{
		"https://acme.example.com": true, "https://eu.acme.example.com": true, "http://acme.localhost:5173": true,
		"https://example.com": false, "https://badexample.com": false, "https://acme.example.com.example.net": false,
		"http://acme.example.com": false, "https://acme.example.com:8443": false, "https://example.net/.example.com": false,
	} {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodOptions, "http://"+g.http+"/v1/ws/w/calls", nil)
		noError(t, err)
		request.Header, request.Close = http.Header{"Origin": {origin}, "Access-Control-Request-Method": {"POST"}}, true
		response, err := http.DefaultClient.Do(request)
		noError(t, err)
		response.Body.Close()
		if allowed := response.Header.Get("Access-Control-Allow-Origin") == origin; allowed != want {
			t.Errorf("%s is allowed: %v", origin, allowed)
		}
	}
	for _, origin := range []string{"*", "https://*", "https://*.com", "https://*example.com", "https://a.*.example.com", "http://*.0.0.1", "https://a.example.com:*"} {
		failing(t, 1, "subdomains of one domain", "init", t.TempDir(), "--public-url", "https://example.com", "--origin", origin)
	}
}
