//go:build integration

package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
)

func TestInitOpensOnlyTheAgentsThatItIsGiven(t *testing.T) {
	t.Parallel()
	for flags, opens := range map[string]bool{"": false, "--user-agent shop::assistant --user-agent *::help": true} {
		s := site{t: t, dir: t.TempDir(), environ: freePorts}
		out := succeed(t, nil, append([]string{"init", s.dir, "--public-url", "https://agents.example.com"}, strings.Fields(flags)...)...)
		if strings.Contains(out, app.UserAgentsAdvice) == opens {
			t.Errorf("init %s:\n%s", flags, out)
		}
		g := s.serve()
		for agent, want := range map[string]bool{"ag::shop::assistant::1": opens, "ag::shop::billing::1": false} {
			code, _, stderr := command(s.client(g), "", "send", "--as", "us::ann::cli", "--to", agent, "--text", "x")
			if (code == 0) != want || strings.Contains(stderr, app.UserAgentsKey) == want {
				t.Errorf("after init %s, a user's send to %s: exit %d\n%s", flags, agent, code, stderr)
			}
		}
		g.stop(t)
	}
}

func TestDoctorWarnsOfOpenAgents(t *testing.T) {
	t.Parallel()
	s := initSite(t)
	text, err := os.ReadFile(s.config())
	noError(t, err)
	for line, warns := range map[string]bool{"user_agents: []": false, `user_agents: ["w::i"]`: false, "anonymous: false": true} {
		write(t, s.config(), strings.Replace(string(text), `user_agents: ["w::i"]`, line, 1))
		if out := succeed(t, freePorts, "doctor", "--config", s.config()); strings.Contains(out, app.AllAgentsOpenWarning) != warns {
			t.Errorf("doctor with %s:\n%s", line, out)
		}
	}
}
