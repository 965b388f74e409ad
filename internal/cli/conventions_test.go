package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/alecthomas/kong"
)

func TestVersionFlagAndHelpCommand(t *testing.T) {
	t.Parallel()
	for alias, original := range map[string]string{
		"--version": "version", "help": "--help", "help tasks show": "tasks show --help", "help mail": "backlog --help",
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
	succeed(t, nil, "send", "--data-dir", dir, "--as", "us::alice::cli", "--to", agent, "--text", text)
	if out := succeed(t, nil, "mail", "peek", agent, "--data-dir", dir); !strings.Contains(out, text) {
		t.Errorf("peek printed %+q", out)
	}

	id := succeed(t, nil, "tasks", "create", "--data-dir", dir, "--as", "us::alice::cli", "--for", agent, "--meta", "ticket=T-7", "--meta", "colour=\x1b[31m")
	out := succeed(t, nil, "tasks", "show", strings.TrimSpace(id), "--data-dir", dir)
	if !regexp.MustCompile(`METADATA +VALUE\ncolour +\\x1b\[31m\nticket +T-7\n`).MatchString(out) {
		t.Errorf("tasks show printed\n%s", out)
	}
}
