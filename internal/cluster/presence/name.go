package presence

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Wildcard returns the prefix that name covers, if it ends in "::*".
func Wildcard(name string) (prefix string, ok bool) {
	if strings.HasSuffix(name, "::*") {
		return name[:len(name)-1], true
	}
	return "", false
}

// Prefixes iterates over the prefixes of name that end in "::", which a wildcard could cover.
func Prefixes(name string) func(yield func(string) bool) {
	return func(yield func(string) bool) {
		for i := 2; i <= len(name); i++ {
			if name[i-2:i] == "::" && !yield(name[:i]) {
				return
			}
		}
	}
}

// Check returns [ErrInvalid] if the claim is invalid.
func (c Claim) Check() error {
	switch {
	case c.SessionID == "" || len(c.SessionID) > MaxSessionID || !printable(c.SessionID):
		return fmt.Errorf("%w: session id", ErrInvalid)
	case len(c.Names) == 0 || len(c.Names) > MaxNames:
		return fmt.Errorf("%w: %d names, 1 to %d can be leased together", ErrInvalid, len(c.Names), MaxNames)
	}
	for _, name := range c.Names {
		if name == "" || len(name) > MaxName || !printable(name) {
			return fmt.Errorf("%w: name %.64q", ErrInvalid, name)
		}
	}
	return nil
}

// printable reports whether s is valid UTF-8 without control characters, and so needs no escaping
// in a log.
func printable(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r == 0x7f })
}
