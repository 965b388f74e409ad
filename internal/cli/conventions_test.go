//go:build integration

package cli

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

func TestVersionFlagAndHelpCommand(t *testing.T) {
	t.Parallel()
	for alias, original := range map[string]string{
		"--version": "version", "help": "--help", "help tasks show": "tasks show --help", "help backlog": "backlog --help",
	} {
		if got, want := succeed(t, nil, strings.Fields(alias)...), succeed(t, nil, strings.Fields(original)...); got != want || got == "" {
			t.Errorf("gateway %s printed\n%s\nwant\n%s", alias, got, want)
		}
	}
	failing(t, exitUsage, "fly", "help", "fly")
}

func TestEveryOutputFlagHasAShortForm(t *testing.T) {
	t.Parallel()
	for _, leaf := range kong.Must(&commands{}).Model.Leaves(true) {
		var path []string
		for n := leaf; n.Parent != nil; n = n.Parent {
			path = append([]string{n.Name}, path...)
		}
		if help := succeed(t, nil, append(path, "--help")...); strings.Contains(help, "  --output=") {
			t.Errorf("%v has no -o:\n%s", path, help)
		}
	}
	if out := succeed(t, nil, "config", "check", "--mode", "dev", "-o", "json"); !strings.HasPrefix(out, "{") {
		t.Errorf("-o json printed %s", out)
	}
}

func TestPeekAndShowPrintWhatWasSent(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	launchDev(t, dir).stderr.wait(t, "Try these, each in its own terminal")
	const agent, text = "ag::demo::echo::10", "👩\u200d💻\u3000می\u200cروم"
	succeed(t, nil, "send", "--data-dir", dir, "--as", "us::alice::cli", "--to", agent, "--text", text, "--timeout", "60s")
	if out := succeed(t, nil, "backlog", "peek", agent, "--data-dir", dir, "--timeout", "60s"); !strings.Contains(out, text) {
		t.Errorf("peek printed %+q", out)
	}

	id := succeed(t, nil, "tasks", "create", "--data-dir", dir, "--as", "us::alice::cli", "--for", agent, "--meta", "ticket=T-7", "--meta", "colour=\x1b[31m", "--timeout", "60s")
	out := succeed(t, nil, "tasks", "show", strings.TrimSpace(id), "--data-dir", dir, "--timeout", "60s")
	if !regexp.MustCompile(`METADATA +VALUE\ncolour +\\x1b\[31m\nticket +T-7\n`).MatchString(out) {
		t.Errorf("tasks show printed\n%s", out)
	}
}

func TestHelpStatesHiddenDefaults(t *testing.T) {
	t.Parallel()
	if help := strings.Join(strings.Fields(succeed(t, nil, "audit", "list", "--help")), " "); !strings.Contains(help, "results (default: 50).") {
		t.Error(help)
	}
}

func TestFormatsTokenFilesAndWrongPorts(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launchDev(t, dir)
	g.stderr.wait(t, "Try these, each in its own terminal")
	environ := []string{"AETHER_DATA_DIR=" + dir, "AETHER_ADDR=" + g.grpc}
	token := strings.TrimSpace(succeed(t, environ, "token", "create", "--kind", "user", "--user", "jo", "--workspace", "demo"))
	utf16 := "\xff\xfe" + strings.Join(strings.Split(token+"\r\n", ""), "\x00") + "\x00"
	file := write(t, filepath.Join(t.TempDir(), "token.jwt"), utf16)
	for flag, value := range map[string]string{"--token-file": file, "--token": strings.ReplaceAll(utf16, "\x00", "")} { // a shell drops zero bytes
		succeed(t, environ, "send", "--to", "ag::demo::echo::1", "--text", "hello", "--timeout", "60s", flag, value)
	}
	for _, tt := range []struct {
		args        []string
		field, want string
	}{
		{[]string{"version"}, "go", "go"},
		{[]string{"health", "--http-addr", g.http, "--timeout", "60s"}, "text", "ready"},
		{[]string{"token", "inspect", token}, "verdict", "good"},
	} {
		var result map[string]any
		out := succeed(t, environ, append(tt.args, "-o", "json")...)
		err := json.Unmarshal([]byte(out), &result)
		if got, _ := result[tt.field].(string); err != nil || !strings.Contains(got, tt.want) {
			t.Errorf("%s: %v, want %q in %s: %s", tt.args[0], err, tt.want, tt.field, out)
		}
	}
	if out := succeed(t, environ, "status", "--data-dir", dir, "--timeout", "60s", "-o", "text"); !strings.HasPrefix(out, "WAITING") {
		t.Errorf("status -o text printed %s", out)
	}
	failing(t, exitUsage, "yaml", "status", "-o", "yaml")
	failing(t, exitUsage, "mutually exclusive", "status", "--token", token, "--token-file", file)
	failing(t, exitFailed, "kind operator", "status", "--addr", g.grpc, "--token-file", file, "--timeout", "60s")
	failing(t, exitFailed, "is empty", "status", "--token-file", write(t, file, "\n"))
	failing(t, exitFailed, "is the gRPC port", "health", "--http-addr", g.grpc, "--timeout", "60s")
}
