//go:build integration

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

func TestDoctorWarnsOfAnEntryThatOpensBothAddressesOfAHostedAgent(t *testing.T) {
	t.Parallel()
	s := siteOn(t, testservices.Postgres(t).URL())
	g := s.with("AETHER_AUTH_USER_AGENTS=ag::*::cart::{user}").serve("--migrate")
	if out := s.operate(g, "impl", "register", "--impl", "cart", "--hosted"); !strings.Contains(out, "(hosted)") {
		t.Errorf("the registration:\n%s", out)
	}
	g.stop(t)
	for entry, warns := range map[string]bool{"*::cart::{user}": true, "w::*::{role}": true, "ag::*::cart::{user}": false, "*::other::{user}": false, "*::cart": false} {
		out := succeed(t, s.with("AETHER_AUTH_USER_AGENTS="+entry).environ, "doctor", "--config", s.config())
		if strings.Contains(out, "also opens a tu address") != warns {
			t.Errorf("doctor with %s:\n%s", entry, out)
		}
	}
}
