//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestANewSiteIsolatesWorkspacesAndDoctorWarnsOtherwise(t *testing.T) {
	t.Parallel()
	const off = "AETHER_WORKSPACES_ISOLATE=false"
	s := initSite(t)
	g := s.serve()
	expectWarning := func(want bool, s site, line string) {
		t.Helper()
		_, stdout, stderr := command(s.environ, "", append(strings.Fields(line), "--config", s.config())...)
		if strings.Contains(stdout+stderr, "workspaces.isolate") != want {
			t.Errorf("%s with %v:\n%s%s", line, s.environ, stdout, stderr)
		}
	}
	s.operate(g, "workspace", "create", "demo")
	expectWarning(false, s.with(off), "doctor")
	s.operate(g, "workspace", "create", "other")
	expectWarning(true, s.with(off), "doctor")
	expectWarning(false, s, "doctor")

	g.stop(t)

	g = s.with(off).serve()
	const bridge = "token create --kind bridge --impl i --spec 1"
	token := strings.TrimSpace(succeed(t, s.client(g), strings.Fields(bridge+" --workspace other")...))
	_, _, stderr := command(s.client(g), "", "send", "--token", token, "--as", "br::i::1", "--to", "ag::demo::bot::1", "--text", "x")
	if !strings.Contains(stderr, "ERR_PERMISSION_DENIED") {
		t.Errorf("a bridge of another workspace sends: %q", stderr)
	}
	g.stop(t)
}
