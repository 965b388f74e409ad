//go:build integration

package cli

import (
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
)

func TestEveryCommandOfAGatewayTakesConfig(t *testing.T) {
	t.Parallel()
	without := []string{"new", "init", "version", "help", "completion"}
	for _, leaf := range kong.Must(&commands{}).Model.Leaves(true) {
		takes := slices.ContainsFunc(visibleFlags(leaf), func(f *kong.Flag) bool { return f.Name == "config" })
		if takes == slices.Contains(without, leaf.Path()) {
			t.Errorf("%s takes --config: %v", leaf.Path(), takes)
		}
		_, embeds := leaf.Target.Type().FieldByName("configFlag")
		if _, loads := leaf.Target.Addr().Interface().(configurable); embeds != loads {
			t.Errorf("%s ignores --config", leaf.Path())
		}
	}
}

func (s site) addSettings(format string, args ...any) {
	s.t.Helper()
	text, err := os.ReadFile(s.config())
	noError(s.t, err)
	write(s.t, s.config(), string(text)+fmt.Sprintf(format, args...))
}

func TestCommandsFindTheGatewayByItsConfiguration(t *testing.T) {
	t.Parallel()
	for name, settings := range map[string]string{"plain text": "", "TLS": "tls: {cert_file: cert.pem, key_file: key.pem}\n"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := initSite(t, "--public-url", "https://example.com/agents/")
			cert, key := tlstest.New(t, "ca").Issue("one", x509.ExtKeyUsageServerAuth)
			write(t, filepath.Join(s.dir, "cert.pem"), cert)
			write(t, filepath.Join(s.dir, "key.pem"), key)
			s.addSettings("auth: {issuer: us, audience: ours}\n%s", settings)
			g := s.serve()
			s.addSettings("grpc_addr: %s\nhttp_addr: %s\nredis: {url: '${ONLY_THE_GATEWAY_HAS_IT}'}\n", g.grpc, g.http)
			s.environ = nil

			const patient = "--timeout=60s"
			s.expect(0, "WAITING", "status", patient)
			s.expect(0, "ready", "health", patient)
			s.expect(0, "stored", "send", "--as", "us::ann::cli", "--to", "ag::w::i::s", "--text", "x", patient)
			s.expect(0, "https://example.com/agents/#code=", "console", patient)
			token := strings.TrimSpace(succeed(t, []string{"AETHER_CONFIG=" + s.config()}, "token", "create", "--kind", "operator", "--ttl", "1y"))
			s.expect(0, "WAITING", "status", "--token", token, patient)

			archive := filepath.Join(t.TempDir(), "saved.tar.gz")
			s.expect(0, "saved", "backup", archive)
			g.stop(t)
			noError(t, os.RemoveAll(s.data))
			s.expect(0, "restored", "restore", archive)
			if !input.Exists(filepath.Join(s.data, app.DevStateFile)) {
				t.Error("restore has chosen another directory")
			}
			s.addSettings("data_dirr: other\n")
			s.expect(1, "did you mean data_dir", "backup", archive)
		})
	}
}

func TestACopyOfASiteHasItsOwnData(t *testing.T) {
	prod := initSite(t)
	rehearsal, err := filepath.EvalSymlinks(t.TempDir())
	noError(t, err)
	noError(t, os.CopyFS(rehearsal, os.DirFS(prod.dir)))
	file, link := filepath.Join(rehearsal, "gateway.yaml"), filepath.Join(prod.dir, "link.yaml")
	noError(t, os.Symlink(file, link))
	t.Chdir(prod.dir) // the same relative paths exist here
	for _, name := range []string{file, link} {
		cfg, err := config.Load(config.Options{Mode: config.Serve, File: name})
		noError(t, err)
		if filepath.Dir(cfg.DataDir) != rehearsal || filepath.Dir(cfg.JWT.KeyFiles[0].Path) != rehearsal {
			t.Errorf("%s uses %s and %v", name, cfg.DataDir, cfg.JWT.KeyFiles)
		}
	}
}
