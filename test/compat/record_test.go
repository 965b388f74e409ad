package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// manifest describes a fixture.
type manifest struct {
	Written time.Time
	// IDs are the ids of tasks and grants, the API keys and the launch token, by name.
	IDs map[string]string
	// Listings are the rows that the release's operator commands printed.
	Listings map[string][]map[string]any
}

const revokedTokenID = "revoked-token"

var listings = []string{
	"workspace list", "workspace members acme", "key list", "rule list", "impl list", "grant list --ended",
	"dead-letters list", "tasks list", "audit list --kind rule",
	"mail peek ag::acme::newcomer::1", "mail peek ag::acme::reader::1", "mail peek us::alice::main",
}

// populate fills a gateway of the release. Its client stays connected.
func populate(t *testing.T, g *gateway) (manifest, *process) {
	t.Helper()
	for _, line := range []string{
		"workspace create acme",
		"workspace members acme --add dave --remove mallory",
		"rule add deny --principal ag::acme::boss::* --address ag::acme::vault::* --note sealed",
		"rule add allow --principal ag::acme::boss::* --address sv::billing::*",
		"impl register --impl lazy --profile process --param image=lazy:1 --overridable image",
		"token revoke " + revokedTokenID + " --reason leaked",
	} {
		g.operate(t, line)
	}
	m := manifest{Listings: map[string][]map[string]any{}}
	p := g.startOldClient(t, &m.IDs, "populate")
	for _, name := range []string{"valid", "revoked"} {
		m.IDs[name+" key"] = strings.TrimSpace(g.operate(t, "key create --kind agent --workspace acme --impl billing --spec * --name "+name))
	}
	g.operate(t, "key revoke revoked")
	time.Sleep(5 * time.Second) // The release commits positions and the audit in the background.
	for _, line := range listings {
		if m.Listings[line] = g.list(t, line); len(m.Listings[line]) == 0 {
			t.Fatalf("`gateway %s` lists nothing", line)
		}
	}
	m.Written = time.Now().UTC().Truncate(time.Second)
	return m, p
}

// recordDev writes the fixture of a `dev` directory after SIGTERM.
func recordDev(t *testing.T, fixture string) {
	t.Helper()
	dir := t.TempDir()
	g := startDev(t, try(oldGateway()).or(t), dir)
	m, p := populate(t, g)
	g.terminate(t)
	p.kill()
	check(t, os.MkdirAll(fixture, 0o755))
	writeJSON(t, filepath.Join(fixture, "manifest.json"), m)
	saveDirectory(t, filepath.Join(fixture, "data.zip"), dir)
}

// recordServe writes the fixture of a `serve` deployment after SIGKILL.
func recordServe(t *testing.T, fixture string) {
	t.Helper()
	s := newServers(t)
	g := s.serve(t, try(oldGateway()).or(t))
	m, p := populate(t, g)
	g.kill()
	p.kill()
	check(t, os.MkdirAll(fixture, 0o755))
	writeJSON(t, filepath.Join(fixture, "manifest.json"), m)
	check(t, os.WriteFile(filepath.Join(fixture, "redis.txt"), []byte(s.dumpRedis(t)), 0o644))
	check(t, os.WriteFile(filepath.Join(fixture, "postgres.sql"), []byte(s.dumpPostgres(t)), 0o644))
	writeJSON(t, filepath.Join(fixture, "streams.json"), s.dumpStreams(t))
}
