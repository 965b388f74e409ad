//go:build release

package oidc

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const root = "../../.."

func TestAUserSignsInToChat(t *testing.T) {
	g, issuer := startWithSignIn(t)
	play(t, g, issuer, "signin.mjs")
}

func TestTheAssistantExampleInChromium(t *testing.T) {
	install := exec.CommandContext(t.Context(), filepath.Join(root, "scripts/python.sh"), "install")
	install.Stderr = t.Output()
	python, err := install.Output()
	check(t, err)
	g, issuer := startWithSignIn(t)
	play(t, g, issuer, "assistant.mjs", "PYTHON="+strings.TrimSpace(string(python)), "GATEWAY="+testservices.Gateway(t))
}

// startWithSignIn starts a provider, and a gateway whose console is its client.
func startWithSignIn(t *testing.T) (g *gateway, issuer string) {
	t.Helper()
	issuer = startProvider(t)
	const config = "auth: {providers: [{issuer: %q, audiences: [%q], scopes: [agents, offline_access], sign_in_parameters: {prompt: consent}, " +
		"name: Acme, client_id: console, claims: {workspaces: groups}}]}"
	return startGateway(t, fmt.Sprintf(config, issuer, resource)), issuer
}

// play runs a file of test/browser/scenarios in Chromium.
func play(t *testing.T, g *gateway, issuer, file string, env ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "node", "--test", "--test-reporter=spec", filepath.Join(root, "test/browser/scenarios", file))
	cmd.Env = append(slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "AETHER_") }), g.Env...)
	cmd.Env = append(cmd.Env, "GATEWAY_URL=http://"+g.HTTP, "ISSUER="+issuer, "SHOTS="+filepath.Join(os.TempDir(), "aether-browser-failures", t.Name()))
	cmd.Env = append(cmd.Env, env...)
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	check(t, cmd.Run())
}
