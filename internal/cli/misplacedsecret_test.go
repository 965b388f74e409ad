//go:build integration

package cli

import (
	"strings"
	"testing"
)

func TestASecretInPlaceOfItsFileIsNotShown(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, setting := range []string{
		"AETHER_HOOKS=[{name: a, scheme: github, secret_file: 'VALUE', to: event::dev}]",
		"AETHER_HOOKS=[{name: a, scheme: github, secret_file: ['VALUE', 'VALUE'], to: event::dev}]",
		"AETHER_WEBHOOKS=[{name: a, url: 'http://127.0.0.1:1', secret_file: 'VALUE', workspaces: [w]}]",
		"AETHER_AUTH_PROVIDERS=[{issuer: 'http://127.0.0.1:1', audiences: [a], token_file: 'VALUE'}]",
		"AETHER_AUTH_PROVIDERS=[{issuer: 'http://127.0.0.1:1', audiences: [a], client_id: c, client_secret_file: 'VALUE'}]",
		"AETHER_POSTGRES_PASSWORD_FILE=VALUE",
		"AETHER_TLS_KEY_FILE=VALUE",
		"AETHER_JWT_KEY_FILE=VALUE",
		"AETHER_JWT_KEY_FILE=HS256:VALUE",
	} {
		for value, shown := range map[string]string{"s3cr3t": "***", "/s3cr3t/s3cr3t=": "/***", dir + "/s3cr3t": dir + "/***"} {
			environ := []string{strings.ReplaceAll(setting, "VALUE", value), "AETHER_POSTGRES_URL=postgres://u@127.0.0.1:1/d", "AETHER_DATA_DIR=" + dir}
			if strings.Contains(setting, "TLS") {
				environ = append(environ, "AETHER_TLS_CERT_FILE="+dir+"/cert.pem")
			}
			_, checked, problems := command(environ, "", "config", "check")
			_, printed, warnings := command(environ, "", "config", "print")
			out := checked + problems + printed + warnings
			if strings.Contains(out, "s3cr3t") || !strings.Contains(out, shown) {
				t.Errorf("%s gives:\n%s", environ[0], out)
			}
		}
	}
}
