package orchestrator

import (
	"strings"
	"testing"
)

func TestParseScope(t *testing.T) {
	const misplaced = "only the whole specifier"
	for text, want := range map[string]string{
		"ag::w::i::*": "", "tu::w::i::*": "", "ag::w::i::s": "", "tb::w::i": "",
		"*": misplaced, "ag::*": misplaced, "ag::w::*": misplaced, "ag::*::i::*": misplaced, "ag::w::*::s": misplaced, "ag::w::i::c*": misplaced,
		"ag::w::i::**": misplaced, "ag::w::i::s::*": misplaced, "tb::w::*": misplaced, "ta::w::i::*": misplaced, "us::ann::*": misplaced,
		"tb::w::i::*": misplaced, "ag::w::::*": "empty", "us::ann::1": "expected a pool",
	} {
		_, err := ParseScope(text)
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), text) || strings.Contains(err.Error(), "::x")) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func FuzzParseScope(f *testing.F) {
	for _, seed := range []string{"ag::w::i::*", "tu::w::i:j::s:t", "tb::w::i", "ag::w::i:::*"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s, err := ParseScope(text)
		if err != nil {
			return
		}
		if s.String() != text || s.IsPattern() != isPattern(text) {
			t.Errorf("%q became %q", text, s)
		}
		if s.IsPattern() && (!s.covers(prefixOf(text)+"a:b") || s.covers(strings.TrimSuffix(text, "::*")+"2::a")) {
			t.Errorf("%q covers the wrong identities", text)
		}
	})
}
