//go:build integration

package cli

import (
	"bytes"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/app"
)

// redeem exchanges a link's code for credentials, as the page does.
func redeem(t *testing.T, link string) (status int, x console.Credentials) {
	t.Helper()
	base, code, ok := strings.Cut(link, "/#code=")
	if !ok {
		t.Fatalf("no link: %q", link)
	}
	body, err := json.Marshal(map[string]string{"code": code})
	if err != nil {
		t.Fatal(err)
	}
	c := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	resp, err := c.Post(base+"/console/exchange", "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	_ = json.NewDecoder(resp.Body).Decode(&x)
	return resp.StatusCode, x
}

// The link that dev prints opens the console once, and gateway console prints further links. Each
// holds an operator's and a user's credential.
func TestConsoleLink(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	g.stderr.wait(t, "valid for five minutes")
	link := regexp.MustCompile(`http://[0-9.:]+/#code=[\w-]{24}`).FindString(g.stderr.String())
	if !strings.HasPrefix(link, "http://"+g.http+"/") {
		t.Fatalf("%q, at %s", link, g.http)
	}
	other := strings.TrimSpace(succeed(t, nil, "console", "--data-dir", dir))
	elsewhere := strings.TrimSpace(succeed(t, nil, "console", "--data-dir", dir, "--url", "https://gw.example.com/", "--user", "bob", "--workspace", "team"))
	if !strings.HasPrefix(elsewhere, "https://gw.example.com/#code=") {
		t.Errorf("with --url: %q", elsewhere)
	}
	elsewhere = "http://" + g.http + strings.TrimPrefix(elsewhere, "https://gw.example.com")
	for link, user := range map[string]string{link: "alice", other: "alice", elsewhere: "bob"} {
		status, x := redeem(t, link)
		if status != 200 {
			t.Fatalf("%s: %d", link, status)
		}
		if out := succeed(t, nil, "token", "inspect", "--data-dir", dir, x.Operator); !strings.Contains(out, "operator") || !strings.Contains(out, "checked: good") {
			t.Error(out)
		}
		if out := succeed(t, nil, "token", "inspect", "--data-dir", dir, x.User); !strings.Contains(out, user) || !strings.Contains(out, "checked: good") {
			t.Error(out)
		}
		if status, _ := redeem(t, link); status != 403 {
			t.Errorf("again: %d", status)
		}
	}
	if strings.Contains(g.stderr.String(), other[strings.Index(other, "#"):]) {
		t.Error("a code is in the log")
	}
}

func TestConsoleUsage(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{
		{"--url", "gw.example.com"}, {"--url", "https://gw.example.com/?x"}, {"--url", "javascript:alert(1)"}, {"--token", "x", "--workspace", "w"},
	} {
		if code, _, stderr := command(nil, "", append([]string{"console"}, args...)...); code != exitUsage {
			t.Errorf("%q: %d %s", args, code, stderr)
		}
	}
}

func TestWebURL(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		http, addr string
		tls        bool
		want       string
	}{
		{"127.0.0.1:8080", "127.0.0.1:50051", false, "http://127.0.0.1:8080"},
		{"[::]:8080", "gw-1:50051,gw-2:50051", true, "https://gw-1:8080"},
		{"0.0.0.0:8080", "dns:///gw", false, "http://127.0.0.1:8080"},
		{"10.0.0.1:80", "", false, "http://10.0.0.1:80"},
	} {
		if got := app.WebURL(x.http, x.addr, x.tls); got != x.want {
			t.Errorf("%+v: %s", x, got)
		}
	}
}
