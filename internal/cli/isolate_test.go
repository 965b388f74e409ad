//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestANewSiteIsolatesWorkspacesAndCommandsWarnOtherwise(t *testing.T) {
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

	const bridge, metrics = "token create --kind bridge --impl i --spec 1", "token create --kind metrics_bridge --spec 1"
	for _, create := range []string{bridge, metrics} {
		expectWarning(true, s.with(off), create+" --workspace other")
		expectWarning(create == bridge, s.with(off, "AETHER_AUTH_SCOPE_METRICS=true"), create+" --workspace other")
		expectWarning(false, s, create+" --workspace other")
		expectWarning(false, s.with(off), create+" --workspace *")
		expectWarning(false, s.with(off), create)
	}
	expectWarning(false, s.with(off), "token create --kind service --impl i --spec 1 --workspace other")

	token := strings.TrimSpace(succeed(t, s.client(g), strings.Fields(bridge+" --workspace other")...))
	_, _, stderr := command(s.client(g), "", "send", "--token", token, "--as", "br::i::1", "--to", "ag::demo::bot::1", "--text", "x")
	if !strings.Contains(stderr, "ERR_PERMISSION_DENIED") {
		t.Errorf("a bridge of another workspace sends: %q", stderr)
	}
	g.stop(t)
}
