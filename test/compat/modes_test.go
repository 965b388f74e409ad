//go:build integration

package compat

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// A filler writes data to a gateway of a release, and returns the manifest of the fixture.
type filler func(t *testing.T, r *release, g *gateway) any

// fixtureMode saves and restores the data of `dev` or `serve`. fixture is a directory in testdata, and env has
// further settings of the gateway.
type fixtureMode struct {
	record func(t *testing.T, r *release, fixture string, fill filler, env ...string)
	// open starts the current gateway on a copy.
	open func(t *testing.T, fixture string, by shift, env ...string) *gateway
}

var (
	devFixture   = fixtureMode{recordDev, openDev}
	serveFixture = fixtureMode{recordServe, openServe}
	fixtureModes = map[string]fixtureMode{"dev": devFixture, "serve": serveFixture}
)

// update records a fixture of the newest release if the flag -update is set.
func (m fixtureMode) update(t *testing.T, r *release, fixture string, fill filler, env ...string) {
	t.Helper()
	if !*update || r != newest() {
		return
	}
	check(t, os.MkdirAll(fixture, 0o755))
	recorded := t.Run("record", func(t *testing.T) { m.record(t, r, fixture, fill, env...) })
	if !recorded {
		t.FailNow()
	}
}

// fewAttempts are settings with which a message is dead-lettered within seconds.
var fewAttempts = []string{"AETHER_RETRY_MAX_ATTEMPTS=5", "AETHER_RUNTIME_GROUP_MAX_ATTEMPTS=3"}

// recordDev saves a `dev` directory after SIGTERM.
func recordDev(t *testing.T, r *release, fixture string, fill filler, env ...string) {
	t.Helper()
	dir := t.TempDir()
	g := startDev(t, try(r.gateway()).or(t), dir, slices.Concat(fewAttempts, env)...)
	writeJSON(t, filepath.Join(fixture, "manifest.json"), fill(t, r, g))
	g.terminate(t)
	saveDirectory(t, filepath.Join(fixture, "data.zip"), dir)
}

func openDev(t *testing.T, fixture string, by shift, env ...string) *gateway {
	t.Helper()
	return startDev(t, testservices.Gateway(t), restoreDirectory(t, filepath.Join(fixture, "data.zip"), by), env...)
}

// publicURL enables callbacks. The tests use only the paths of their URLs.
const publicURL = "AETHER_HTTP_PUBLIC_URL=http://127.0.0.1"

// recordServe saves a `serve` deployment after SIGKILL.
func recordServe(t *testing.T, r *release, fixture string, fill filler, env ...string) {
	t.Helper()
	s, files := newServers(t), t.TempDir()
	g := s.serve(t, try(r.gateway()).or(t), slices.Concat([]string{"AETHER_FILES_URL=" + files, publicURL}, fewAttempts, env)...)
	writeJSON(t, filepath.Join(fixture, "manifest.json"), fill(t, r, g))
	g.Kill()
	check(t, os.WriteFile(filepath.Join(fixture, "redis.txt"), []byte(s.dumpRedis(t)), 0o644))
	check(t, os.WriteFile(filepath.Join(fixture, "postgres.sql"), []byte(s.dumpPostgres(t)), 0o644))
	writeJSON(t, filepath.Join(fixture, "streams.json"), s.dumpStreams(t))
	saveDirectory(t, filepath.Join(fixture, "files.zip"), files)
}

// openServe upgrades a deployment whose gateways have all stopped.
func openServe(t *testing.T, fixture string, by shift, env ...string) *gateway {
	t.Helper()
	s := restoreServers(t, fixture, by, env)
	env = append(slices.Clone(env), publicURL)
	files := filepath.Join(fixture, "files.zip")
	if _, err := os.Stat(files); err == nil {
		env = append(env, "AETHER_FILES_URL="+unzip(t, files))
	}
	try(command(t, testservices.Gateway(t), append(s.env(), env...), "migrate", "up")).or(t)
	return s.serve(t, testservices.Gateway(t), env...)
}

// restoreServers returns new servers with the data of a `serve` fixture. env has the gateway's settings.
func restoreServers(t *testing.T, fixture string, by shift, env []string) *servers {
	t.Helper()
	s := newServers(t)
	s.restoreStreams(t, readJSON[map[string][][]byte](t, filepath.Join(fixture, "streams.json")), by, env)
	s.restorePostgres(t, string(try(os.ReadFile(filepath.Join(fixture, "postgres.sql"))).or(t)), by)
	s.restoreRedis(t, string(try(os.ReadFile(filepath.Join(fixture, "redis.txt"))).or(t)), by)
	return s
}
