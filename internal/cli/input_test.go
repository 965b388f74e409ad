//go:build integration

package cli

import (
	"context"
	"crypto/x509"
	"database/sql"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestTLSFilesAndTokensInAnyForm(t *testing.T) {
	t.Parallel()
	authority, dir := tlstest.New(t, "ca"), t.TempDir()
	cert, key := authority.Issue("one", x509.ExtKeyUsageServerAuth)
	secret := keyFile(t, "k.hs256")
	token := createToken(t, secret)
	for form := range inputtest.Forms("") {
		saved := func(text string) string { return string(inputtest.Forms(text)[form]) }
		files := tlsfile.Files{
			Cert: write(t, filepath.Join(dir, "cert"), saved(cert)), Key: write(t, filepath.Join(dir, "key"), saved(key)), ClientCA: write(t, filepath.Join(dir, "ca"), saved(authority.PEM())),
		}
		if _, err := tlsfile.Open(nil, files); err != nil {
			t.Errorf("%s: the server: %v", form, err)
		}
		flags := tlsFlags{CA: "~/ca", Cert: files.Cert}
		config, _, err := flags.transport(&program{environ: []string{"HOME=" + dir, "AETHER_KEY=\"~/key\"\r"}}, &target{})
		if err != nil || !config.RootCAs.Equal(authority.Pool()) || len(config.Certificates) != 1 {
			t.Errorf("%s: the client: %v", form, err)
		}
		if got, err := app.ReadToken(write(t, filepath.Join(dir, "token"), saved(token+"\n"))); got != token {
			t.Errorf("%s: the token file: %v", form, err)
		}
		if code, stdout, stderr := command(nil, saved(token+"\n"), "token", "inspect", "--key-file", secret); code != 0 {
			t.Errorf("%s: standard input: %s%s", form, stdout, stderr)
		}
	}
}

func TestDevAndItsCommandsAgreeOnTheHomeDirectory(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	environ := []string{"HOME=" + home, `AETHER_DATA_DIR="~/aether"`}
	launch(t, environ, "dev", "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	if _, err := os.Stat(filepath.Join(home, "aether", devAddressFile)); err != nil {
		t.Fatal(err)
	}
	succeed(t, environ, "sessions", "list", "--timeout", "60s")
	token := succeed(t, environ[:1], "token", "create", "--kind", "operator", "--data-dir=~/aether")
	succeed(t, append(environ, "AETHER_TOKEN='"+strings.TrimSpace(token)+"'\r"), "sessions", "list", "--timeout", "60s")
}

func TestALeadingZeroGivesNoSecondReading(t *testing.T) {
	t.Parallel()
	dir, file := t.TempDir(), filepath.Join(t.TempDir(), "gateway.yaml")
	g := launchDev(t, dir, "--config", write(t, file, "auth.audience: 0123456789\nstreams.partitions: 8"))
	for audience, want := range map[string]int{"0123456789": 0, "123456789": 1, "aether": 1} {
		if code, _, stderr := command(nil, "", "send", "--data-dir", dir, "--audience", audience, "--as", "us::u::"+audience, "--to", "gu::w", "--text", "x", "--timeout", "60s"); code != want {
			t.Errorf("audience %s: exit %d: %s", audience, code, stderr)
		}
	}
	g.stop(t)
	code, _, stderr := command(nil, "", "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0", "--config", write(t, file, "streams.partitions: 010"))
	if code != 1 || !strings.Contains(stderr, "stored with 8 partitions") {
		t.Errorf("exit %d: %s", code, stderr)
	}
}

func TestAGatewayRefusesWhatTheCheckRefuses(t *testing.T) {
	t.Parallel()
	for want, tt := range map[string]struct{ file, variable string }{
		"is set on line 1 and again on line 3":                  {file: "rate.messages: 5\nrate:\n  messages: 6\n"},
		"variable POD, which is not set":                        {file: "instance_id: ${POD}\n"},
		"YAML reads a bare ~ as no value":                       {file: "data_dir: ~\n"},
		"AETHER_AUTH_USER_AGENTS begins with a byte order mark": {variable: "\ufeffAETHER_AUTH_USER_AGENTS=w::a"},
	} {
		file, environ := write(t, filepath.Join(t.TempDir(), "gateway.yaml"), tt.file), []string{tt.variable}
		if code, stdout, _ := command(environ, "", "config", "check", "--mode", "dev", file); code != 1 || !strings.Contains(stdout, want) {
			t.Errorf("config check: exit %d: %s", code, stdout)
		}
		for _, mode := range []string{"dev", "serve"} {
			dir := filepath.Join(t.TempDir(), "data")
			code, _, stderr := command(environ, "", mode, "--config", file, "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
			if _, err := os.Stat(dir); code == 0 || !strings.Contains(stderr, want) || err == nil {
				t.Errorf("%s: exit %d, the directory: %v: %s", mode, code, err, stderr)
			}
		}
	}
}

func TestTheHTTPPortIsNamed(t *testing.T) {
	t.Parallel()
	authority, files := tlstest.New(t, "ca"), t.TempDir()
	cert, key := authority.Issue("one", x509.ExtKeyUsageServerAuth)
	file := func(name, content string) string { return write(t, filepath.Join(files, name), content) }
	for name, tt := range map[string]struct{ server, client []string }{
		"plaintext": {},
		"TLS":       {[]string{"AETHER_TLS_CERT_FILE=" + file("cert", cert), "AETHER_TLS_KEY_FILE=" + file("key", key)}, []string{"AETHER_CA=" + file("ca", authority.PEM())}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			g := launch(t, tt.server, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
			for _, args := range [][]string{{"sessions", "list"}, {"send", "--as", "us::u::cli", "--to", "gu::w", "--text", "x"}} {
				stderr := expires(t, tt.client, 300*time.Millisecond, "(--addr) is the HTTP port", append(args, "--addr", g.http, "--data-dir", dir)...)
				if strings.Contains(stderr, "--ca") {
					t.Error(stderr)
				}
			}
		})
	}
}

func TestAFlagWithALeadingZeroIsDecimal(t *testing.T) {
	t.Parallel()
	// As an octal number, it would be within the range.
	for _, flag := range [][]string{{"--attempts", "0101"}, {"--attempts=0101"}} {
		args := append([]string{"call", "--to", "no address", "--text", "x"}, flag...)
		if _, _, stderr := command(nil, "", args...); !strings.Contains(stderr, "--attempts must be 1 to 100") {
			t.Errorf("%s: %s", flag, stderr)
		}
	}
}

func TestPeekAfterRetentionHasEmptiedTheLog(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	start := func() *process {
		return launch(t, []string{"AETHER_STREAMS_RETENTION_MAX_AGE=1s"}, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	}
	await := func(condition string) {
		db, err := sql.Open("sqlite", "file:"+filepath.Join(dir, app.DevStateFile)+"?mode=ro&_pragma=busy_timeout(60000)")
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
		defer cancel()
		for holds := false; !holds; delay.Sleep(ctx, 50*time.Millisecond) {
			if err := db.QueryRowContext(ctx, "select "+condition).Scan(&holds); err != nil {
				t.Fatal(err)
			}
		}
	}
	awaitEmptyLog := func() { await("count(*) = 0 from log_entry_0") }
	g := start()
	// A new gateway's first round copies every unread message, and a copy outlasts its age by a minute.
	await("count(*) > 0 from copy_marks where copied_grown >= 0")
	succeed(t, nil, "send", "--data-dir", dir, "--as", "us::u::cli", "--to", "ag::w::i::s", "--text", "expires", "--timeout", "60s")
	awaitEmptyLog()
	g.stop(t)
	start()
	awaitEmptyLog()
	if out := succeed(t, nil, "backlog", "peek", "ag::w::i::s", "--data-dir", dir, "--output", "json", "--timeout", "60s"); strings.TrimSpace(out) != "[]" {
		t.Errorf("got %s", out)
	}
}
