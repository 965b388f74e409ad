//go:build integration

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestBadHookFailsTheCheckAndTheStartWithItsKey(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	save := func(name, content string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	save("text.secret", "hidden words\n")
	save("empty.secret", "\n")
	const valid = "{name: a, scheme: github, secret_file: text.secret, to: event::dev}"
	succeed(t, nil, "config", "check", "--mode", "dev", save("valid.yaml", "hooks: ["+valid+"]"))
	for _, c := range []struct{ old, changed, want string }{
		{"name: a, ", "", "hooks[0].name"},
		{"name: a", "name: a.b", "hooks[0].name"},
		{"}", "}, " + valid, "hooks[1].name"},
		{"github", "gitlab", "hooks[0].scheme"},
		{"github", "standard", "hooks[0].secret_file"},
		{"text.secret", "empty.secret", "hooks[0].secret_file"},
		{"text.secret", "missing.secret", "hooks[0].secret_file"},
		{"text.secret", "[text.secret, empty.secret]", "hooks[0].secret_file[1]"},
		{"text.secret", "whsec_hidden/words", "hooks[0].secret_file"},
		{"secret_file: text.secret", "secret: hidden", "hooks[0].secret "},
		{"secret_file: text.secret", "signingKey: hidden", "hooks[0].signingKey"},
		{"text.secret", "[]", "hooks[0].secret_file"},
		{"github", "hmac", "hooks[0].header"},
		{"github", "github, header: X-Signature", "hooks[0].header"},
		{"github", "hmac, header: X-Signature, prefix: X-Timestamp", "hooks[0].prefix"},
		{"github", "hmac, header: X-Signature, time: X-Unsigned", "hooks[0].time"},
		{"github", "github, id: event.id", "hooks[0].id"},
		{"github", "github, type: [/type, /a~]", "hooks[0].type"},
		{"event::dev", "ga::dev", "hooks[0].to"},
	} {
		file := save("bad.yaml", "hooks: ["+strings.Replace(valid, c.old, c.changed, 1)+"]")
		for _, args := range [][]string{{"config", "check", "--mode", "dev"}, {"dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"}} {
			code, stdout, stderr := command(nil, "", append(args, "--config", file)...)
			if out := stdout + stderr; code == 0 || !strings.Contains(out, c.want) || strings.Contains(out, "hidden") {
				t.Fatalf("%s with %q: exit code %d, want %q in:\n%s", args[0], c.changed, code, c.want, out)
			}
		}
	}
}
