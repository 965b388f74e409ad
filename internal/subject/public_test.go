package subject

import (
	"errors"
	"testing"
)

// The table of docs/delivery.md, "Subject filters".
func TestPublicGrammar(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		pattern string
		code    Code     // of the refusal, "" if there is none
		segment int      // the offending one
		takes   []string // "" stands for a message without a subject
		leaves  []string
	}{
		{pattern: "", takes: []string{"", "a", "a.b"}},
		{pattern: "#", takes: []string{"", "a", "a.b"}},
		{pattern: "*", takes: []string{"", "a"}, leaves: []string{"a.b"}},
		{pattern: "a.#", takes: []string{"a", "a.b", "a.b.c"}, leaves: []string{"", "ab", "b.a"}},
		{pattern: "*.#", takes: []string{"", "a", "a.b"}},
		{pattern: "a b", takes: []string{"a b"}, leaves: []string{"a", "b", "a.b"}},
		{pattern: "A", takes: []string{"A"}, leaves: []string{"a"}},
		// No subject that is accepted has an empty segment.
		{pattern: "a..b", leaves: []string{"", "a.b", "a.x.b"}},
		{pattern: "a.", leaves: []string{"", "a", "a.b"}},
		{pattern: ".#", takes: []string{""}, leaves: []string{"a", "a.b"}},
		{pattern: "#.a", code: HashNotFinal, segment: 1},
		{pattern: "a.#.", code: HashNotFinal, segment: 2},
		{pattern: "a#", code: HashNotAlone, segment: 1},
		{pattern: "a.b*", code: StarNotAlone, segment: 2},
	} {
		f, err := NewFilter(c.pattern)
		if c.code != "" {
			var refusal *Error
			if !errors.As(err, &refusal) || refusal.Code != c.code || refusal.Segment != c.segment {
				t.Errorf("%q: %v, want %s in segment %d", c.pattern, err, c.code, c.segment)
			}
			continue
		}
		if err != nil {
			t.Errorf("%q: %v", c.pattern, err)
			continue
		}
		for _, s := range c.takes {
			if !f.Match([]byte(s)) {
				t.Errorf("%q leaves %q out", c.pattern, s)
			}
		}
		for _, s := range c.leaves {
			if f.Match([]byte(s)) {
				t.Errorf("%q takes %q", c.pattern, s)
			}
		}
	}
}
