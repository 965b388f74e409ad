//go:build !unit

package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestInitAndDoctorWarnOfOpenAgents(t *testing.T) {
	t.Parallel()
	for flags, warns := range map[string]bool{"": true, "--user-agent shop::assistant --user-agent *::help": false} {
		dir := t.TempDir()
		code, _, ofInit := command(nil, "", append([]string{"init", dir, "--public-url", "https://agents.example.com"}, strings.Fields(flags)...)...)
		ofDoctor := succeed(t, freePorts, "doctor", "--config", filepath.Join(dir, "gateway.yaml"))
		if code != 0 || strings.Contains(ofInit, app.AllAgentsOpenWarning) != warns || strings.Contains(ofDoctor, app.AllAgentsOpenWarning) != warns {
			t.Errorf("init %s: exit %d\n%s\n%s", flags, code, ofInit, ofDoctor)
		}
	}
}

func TestPermissionsNeedAFinalSchema(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	env := append([]string{"AETHER_POSTGRES_URL=" + url, "AETHER_DATA_DIR=" + t.TempDir(), "AETHER_JWT_KEY_FILE=" + keyFile(t, "k.hs256")}, freePorts...)
	withKey := append([]string{"AETHER_AUTH_USER_AGENTS=shop::assistant"}, env...)
	expect := func(environ []string, line string, wantCode int, text string) {
		t.Helper()
		code, stdout, stderr := command(environ, "", strings.Fields(line)...)
		if code != wantCode || !strings.Contains(stdout+stderr, text) {
			t.Fatalf("%s: exit %d\n%s%s", line, code, stdout, stderr)
		}
	}
	token := strings.TrimSpace(succeed(t, env, "token", "create", "--kind", "operator"))
	operate := func(environ []string, wantCode int, text string, lines ...string) {
		t.Helper()
		g := launch(t, environ, "serve", "--migrate")
		for _, line := range lines {
			expect([]string{"AETHER_ADDR=" + g.grpc, "AETHER_TOKEN=" + token}, line+" --timeout 1m", wantCode, text)
		}
		g.stop(t)
	}
	const rule, budget = "rule add deny --action call --principal us::ann::* --address tb::shop::billing", "agents limit tb::shop::billing --tokens-per-call "
	operate(env, 0, "") // a new deployment is final, so the test takes it back to the previous release
	expect(env, "migrate down --to 43", 0, "schema version 43")
	operate(env, 1, "gateway migrate finalize", rule, budget+"5")
	expect(withKey, "doctor", 1, app.UserAgentsKey)
	expect(withKey, "serve", 1, "gateway migrate finalize")
	expect(env, "migrate finalize", 0, "")
	operate(withKey, 0, "", rule, budget+"5")
	expect(env, "migrate down --to 43", 1, "call rules (1) and budgets (1)")
	operate(env, 0, "", "rule remove 1", budget+"0")

	const forRole = "rule add allow --action call --principal role::hr --address tb::shop::billing"
	expect(env, "migrate down --to 55", 0, "schema version 55")
	operate(env, 1, `a rule for a role ("role::hr") needs a finalised database`, forRole)
	expect(env, "migrate finalize", 0, "")
	operate(env, 0, "role::hr", forRole)
	expect(env, "migrate down --to 55", 1, "rules for roles (1)")
	operate(env, 0, "", "rule remove 3") // the removal of the first rule has taken a number

	operate(env, 0, "(hosted)", "impl register --impl cart --hosted")
	expect(env, "migrate down --to 55", 1, "hosted implementations (1)")
	const wideWarning = "also opens a tu address"
	with := func(entry string) []string { return append([]string{"AETHER_AUTH_USER_AGENTS=" + entry}, env...) }
	wantWarning := func(entry string, warns bool) {
		t.Helper()
		if out := succeed(t, with(entry), "doctor"); strings.Contains(out, wideWarning) != warns {
			t.Errorf("doctor with %s:\n%s", entry, out)
		}
	}
	for entry, warns := range map[string]bool{"*::cart::{user}": true, "w::*::{role}": true, "ag::*::cart::{user}": false, "*::other::{user}": false, "*::cart": false} {
		wantWarning(entry, warns)
	}
	expect(env, "migrate down --to 62", 0, "schema version 62")
	operate(with("*::cart::{user}"), 0, "")
	wantWarning("*::cart::{user}", false)
	expect(with("ag::*::cart::{user}"), "serve", 1, `the entry "ag::*::cart::{user}" of auth.user_agents needs a finalised database`)
	expect(env, "migrate finalize", 0, "")
	operate(with("ag::*::cart::{user}"), 0, "", "impl remove cart")
	expect(env, "migrate down --to 43", 0, "schema version 43")
}
