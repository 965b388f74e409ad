package input

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestUnquote(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		`"a b"`: "a b", `'a'`: "a", "\"a\"\r": "a", " a\r": "a", "\ufeffa": "a", `""`: "", `"`: `"`, `"a'`: `"a'`, `'a','b'`: `'a','b'`, `"'a'"`: `'a'`,
	} {
		if got := Unquote(value); got != want {
			t.Errorf("Unquote(%q) = %q, want %q", value, got, want)
		}
	}
}

func TestExpand(t *testing.T) {
	t.Parallel()
	host, err := os.Hostname()
	if err != nil {
		t.Fatal(err)
	}
	env := Env{"A=0", "A=1", "B=${A}", "EMPTY="}
	for _, tt := range []struct{ text, want, unset string }{
		{"x${A}y${A}", "x1y1", ""},
		{"${B}", "${A}", ""},
		{"$A/x", "1/x", ""},
		{"$A", "1", ""},
		{"pa$A", "pa$A", ""},
		{"$${A}", "${A}", ""},
		{"${EMPTY:-d}${A:-d}${C:-}", "d1", ""},
		{"gw-${HOSTNAME}", "gw-" + host, ""},
		{"${C}${A}${D}", "${C}1${D}", "C"},
	} {
		got, err := env.Expand(tt.text)
		unset := ""
		if e, ok := errors.AsType[*UnsetError](err); ok {
			unset = e.Name
		}
		if got != tt.want || unset != tt.unset {
			t.Errorf("Expand(%q) = %q, %v", tt.text, got, err)
		}
	}
}

func TestPathKeepsADirectoryNamedTilde(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.MkdirAll("~/old", 0o700); err != nil {
		t.Fatal(err)
	}
	env := Env{"HOME=/home/jo"}
	for written, want := range map[string]string{
		"~/new": "/home/jo/new", `"~/new"`: "/home/jo/new", "$HOME/new": "/home/jo/new", "~/old": "~/old", "a/~/b": "a/~/b", "~no-such-user/a": "~no-such-user/a", "": "",
	} {
		if got := env.Path(written); got != want {
			t.Errorf("Path(%q) = %q, want %q", written, got, want)
		}
	}
}

func TestReadFile(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	if err := os.WriteFile(filepath.Join(home, "token"), []byte("\ufeffabc\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := ReadValue("~/token", 8); got != "abc" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
	_, err := ReadValue("~/token", 7)
	if _, ok := errors.AsType[*TooLargeError](err); !ok || !strings.Contains(err.Error(), home) {
		t.Errorf("above the limit: %v", err)
	}
	if _, err := ReadText("~/missing", 8); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("missing: %v", err)
	}
}
