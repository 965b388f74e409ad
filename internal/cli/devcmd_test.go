//go:build integration

package cli

import (
	"errors"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
)

// get requests a URL without keeping the connection.
func get(t *testing.T, url string) (status int, body string) {
	t.Helper()
	c := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	resp, err := c.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, string(b)
}

func TestDev(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	for path, want := range map[string]string{
		"/healthz": "alive", "/readyz": "log partition 0: ok", "/metrics": "aether_ready 1", "/": "Aether Gateway",
	} {
		if status, body := get(t, "http://"+g.http+path); status != 200 || !strings.Contains(body, want) {
			t.Errorf("%s: %d %s", path, status, body)
		}
	}
	if _, body := get(t, "http://"+g.http+"/metrics"); !strings.Contains(body, "aether_session_buffer_limit_bytes 8.388608e+06\n") {
		t.Errorf("the metrics lack the buffer budget of 8 MiB:\n%s", body)
	}
	g.stderr.wait(t, "Try these, each in its own terminal")

	// The printed commands work unchanged.
	tokens := regexp.MustCompile(`eyJ[\w.-]+`).FindAllString(g.stderr.String(), -1)
	if len(tokens) != 2 {
		t.Fatalf("%d tokens are printed", len(tokens))
	}
	for _, token := range tokens {
		if out := succeed(t, nil, "token", "inspect", "--data-dir", dir, token); !strings.Contains(out, "checked: good") {
			t.Error(out)
		}
	}
	succeed(t, nil, "send", "--data-dir", dir, "--as", "us::alice::cli", "--to", "ag::demo::echo::1", "--text", "hello")

	// Secrets are for the owner only.
	for _, name := range []string{app.DevKeyFile, devOperatorFile, app.DevStateFile, devAddressFile} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s: %v %v", name, info.Mode(), err)
		}
	}
	operator, err := app.ReadToken(filepath.Join(dir, devOperatorFile))
	if err != nil {
		t.Fatal(err)
	}
	succeed(t, nil, "token", "inspect", "--data-dir", dir, operator)

	if code, _, stderr := command(nil, "", "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"); code != 1 ||
		!strings.Contains(stderr, "another gateway is using "+dir) {
		t.Errorf("a second gateway on the same directory: exit %d\n%s", code, stderr)
	}
	g.stop(t)
	if _, err := os.Stat(filepath.Join(dir, devAddressFile)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the address file was not removed: %v", err)
	}

	// The next gateway accepts the same keys and has the same backlog.
	launchDev(t, dir)
	if again, err := app.ReadToken(filepath.Join(dir, devOperatorFile)); err != nil || again != operator {
		t.Error("the operator's token has changed")
	}
	out := succeed(t, nil, "connect", "--data-dir", dir, "--token", tokens[0], "--as", "ag::demo::echo::1", "--count", "1")
	if !strings.HasPrefix(out, "us::alice::cli → ag::demo::echo::1  chat @") || !strings.HasSuffix(out, "  hello\n") {
		t.Errorf("got %q", out)
	}
}

func TestTakenPorts(t *testing.T) {
	t.Parallel()
	lis, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer lis.Close()
	addr := lis.Addr().String()
	code, stdout, stderr := command(nil, "", "dev", "--data-dir", t.TempDir(), "--grpc-addr", addr, "--http-addr", "127.0.0.1:0")
	if code != 1 || stdout != "" || !strings.Contains(stderr, addr+" is in use by another process") || !strings.Contains(stderr, "--grpc-addr or AETHER_GRPC_ADDR") {
		t.Errorf("exit %d\n%s%s", code, stdout, stderr)
	}
	second, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	environ := []string{"AETHER_OPS_ADDR=" + addr, "AETHER_HTTP_ADDR=" + second.Addr().String()}
	code, _, stderr = command(environ, "", "dev", "--data-dir", t.TempDir(), "--grpc-addr", "127.0.0.1:0")
	if code != 1 || !strings.Contains(stderr, "AETHER_OPS_ADDR") || !strings.Contains(stderr, "AETHER_HTTP_ADDR") {
		t.Errorf("exit %d\n%s", code, stderr)
	}
}

func TestQuietDevPrintsNoTokens(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir, "--quiet")
	succeed(t, nil, "send", "--data-dir", dir, "--as", "us::alice::cli", "--to", "ag::demo::echo::1", "--text", "hello")
	g.stop(t)
	if printed := g.stderr.String(); strings.Contains(printed, "eyJ") || strings.Contains(printed, "Try these") {
		t.Errorf("the gateway printed:\n%s", printed)
	}
}
