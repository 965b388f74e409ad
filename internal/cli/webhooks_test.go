package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWebhooksAreCheckedAndTheirSecretsAreNotShown(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, secret := range map[string]string{"long.secret": "whsec_" + strings.Repeat("A", 32) + "\n", "short.secret": "AAAA"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(secret), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	valid := "{name: a, url: 'https://localhost/hidden', secret_file: '" + dir + "/long.secret', workspaces: [w], events: [call.ended]}"
	setting := func(entries string) []string { return []string{"AETHER_WEBHOOKS=[" + entries + "]"} }
	succeed(t, setting(valid), "config", "check", "--mode", "dev")
	if out := succeed(t, setting(valid), "config", "print", "--mode", "dev"); !strings.Contains(out, "https://localhost/") || strings.Contains(out, "/hidden") {
		t.Errorf("config print shows:\n%s", out)
	}
	for _, c := range []struct{ old, changed, want string }{
		{"name: a, ", "", "webhooks[0].name"},
		{"https", "ftp", "url must be"},
		{"long.secret", "short.secret", "at least 24 bytes"},
		{"long.secret", "missing.secret", "secret_file: "},
		{"[w]", "[]", "workspaces is empty"},
		{"call.ended", "call.begun", "events: "},
		{"}", "}, " + valid, "webhooks[1].name"},
	} {
		code, stdout, stderr := command(setting(strings.Replace(valid, c.old, c.changed, 1)), "", "config", "check", "--mode", "dev")
		if out := stdout + stderr; code == 0 || !strings.Contains(out, c.want) || strings.Contains(out, "/hidden") {
			t.Errorf("with %q: exit code %d, want %q in:\n%s", c.changed, code, c.want, out)
		}
	}
}
