//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestKeywordsAreReadInAnyLetterCase(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir).stderr.wait(t, "Try these, each in its own terminal")
	environ := []string{"AETHER_DATA_DIR=" + dir}
	for _, c := range []struct{ line, want string }{
		{"completion BASH", "complete"},
		{"config print --mode DEV --output=Json", `"key"`},
		{"token create --kind AGENT --workspace demo --impl i --spec s", "ey"},
		{"status -o TEXT --timeout 60S", "WAITING"},
		{"rule add DENY --principal us::Bob::* --address ag::Demo::* --action KV:Read --grammar SUBTREE --timeout 60s", ""},
		{"rule list --timeout 60s", "us::Bob::*"},
		{"tasks create --as us::alice::cli --for ag::demo::echo::1 --type Render --timeout 60s", ""},
		{"tasks list --status QUEUED,Running --status FAILED --timeout 60s", "Render"},
		{"send --as us::alice::cli --to ag::demo::echo::1 --text hello --type Control --timeout 60s", ""},
		{"grant issue --subject alice --delegate ag::demo::echo::1 --workspace demo --operation KV:Read --ttl 1H --output JSON --timeout 60s", "kv:read"},
		{"backlog list --by AGE --timeout 60s", ""},
		{"sessions list --kind USER --timeout 60s", ""},
		{"audit list --kind Rule --timeout 60s", ""},
		{"dead-letters list --reason CRASHED --timeout 60s", ""},
	} {
		if out := succeed(t, environ, strings.Fields(c.line)...); !strings.Contains(out, c.want) {
			t.Errorf("gateway %s printed %s, want %q in it", c.line, out, c.want)
		}
	}
	failing(t, exitUsage, "yaml", "version", "-o", "YAML")
	failing(t, exitUsage, "--output", "version", "-o")
}

// The environment is that of a launched agent on a machine with a remote gateway.
func TestDemoStartsWithTheVariablesOfAClient(t *testing.T) {
	t.Parallel()
	environ := []string{
		"AETHER_LOG_LEVEL=INFO", "AETHER_ADDR=127.0.0.1:0", "AETHER_URL=http://127.0.0.1:0", "AETHER_TOKEN=x", "AETHER_TASK_TOKEN=x",
		"AETHER_CA=absent.pem", "AETHER_CERT=absent.pem", "AETHER_KEY=absent.pem",
		"AETHER_IDENTITY=ag::w::i::s", "AETHER_WORKSPACE=w", "AETHER_IMPLEMENTATION=i", "AETHER_SPECIFIER=s",
	}
	dir := t.TempDir()
	g := launch(t, environ, "dev", "--demo", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	g.stderr.wait(t, "In a browser")
	succeed(t, nil, "call", "--data-dir", dir, "--as", "us::alice::cli", "--to", "tb::demo::greeter", "--text", "hello", "--timeout", "60s")
	succeed(t, environ, "config", "check", "--mode", "dev")
}
