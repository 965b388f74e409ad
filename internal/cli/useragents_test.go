//go:build integration

package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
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
