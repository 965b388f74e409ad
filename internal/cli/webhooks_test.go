//go:build integration

package cli

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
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

func TestTheBacklogOfARenamedOrRemovedEndpointIsReportedAtOnce(t *testing.T) {
	t.Parallel()
	endpoint := httptest.NewServer(http.NotFoundHandler())
	defer endpoint.Close()
	dir, secret := t.TempDir(), filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(strings.Repeat("A", 32)), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"crm", "sales", ""} {
		var environ []string
		if name != "" {
			environ = []string{fmt.Sprintf("AETHER_WEBHOOKS=[{name: %s, url: %q, secret_file: %q, workspaces: [demo]}]", name, endpoint.URL, secret)}
		}
		g := launch(t, environ, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
		if name == "crm" {
			ann := connectTo(t, g, dir, client.User("ann", "tab"), "--kind", "user", "--user", "ann")
			call, err := ann.Call(t.Context(), "ag::demo::bot::1", "go")
			if err == nil {
				err = call.Cancel(t.Context())
			}
			if err != nil {
				t.Fatal(err)
			}
			_ = ann.Close(t.Context())
		}
		out := succeed(t, nil, "status", "--data-dir", dir)
		if !strings.Contains(out, "webhooks for crm") || strings.Contains(out, "no such endpoint is configured") == (name == "crm") {
			t.Errorf("with the endpoint %q, the status is:\n%s", name, out)
		}
		if name != "crm" {
			testwait.Eventually(t, "the gateway warns", func() bool { return strings.Contains(g.stderr.String(), "an endpoint that is not configured") })
		}
		g.stop(t)
	}
}
