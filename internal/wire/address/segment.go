package address

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// ValidSegment checks one segment of an address, such as an implementation, specifier, user,
// window or task id. The error is a *ParseError. For workspaces, use ValidWorkspace.
func ValidSegment(s string) error {
	if r := checkSegment(s); r != reasonNone {
		return newParseError(r, 1, s)
	}
	return nil
}

// ValidWorkspace checks that s is a valid segment and not reserved. The error is a *ParseError.
func ValidWorkspace(s string) error {
	r := checkSegment(s)
	if r == reasonNone && ReservedWorkspace(s) {
		r = ReasonReservedWorkspace
	}
	if r != reasonNone {
		return newParseError(r, 1, s)
	}
	return nil
}

// ReservedWorkspace reports whether s is "receiver" followed by decimal digits. These names
// are reserved so that metric::receiver0 never names a workspace's metrics.
func ReservedWorkspace(s string) bool {
	digits, ok := strings.CutPrefix(s, "receiver")
	if !ok || digits == "" {
		return false
	}
	for i := range len(digits) {
		if digits[i] < '0' || digits[i] > '9' {
			return false
		}
	}
	return true
}

// asciiOK marks the ASCII characters that a segment may contain: all printable ones except
// space, '*', '#' and '>'. checkSegment has further rules for the colon.
var asciiOK = func() (ok [utf8.RuneSelf]bool) {
	for c := '!'; c <= '~'; c++ {
		ok[c] = c != '*' && c != '#' && c != '>'
	}
	return ok
}()

// checkSegment returns the first rule that s breaks. It does not allocate.
func checkSegment(s string) Reason {
	switch {
	case s == "":
		return ReasonEmptySegment
	case len(s) > MaxSegmentBytes:
		return ReasonSegmentTooLong
	case s[0] == ':' || s[len(s)-1] == ':':
		return ReasonColonAtEdge
	}
	for i := 0; i < len(s); {
		c := s[i]
		if c < utf8.RuneSelf {
			if !asciiOK[c] {
				return asciiReason(c)
			}
			if c == ':' && s[i-1] == ':' { // i > 0: s does not begin with ':'
				return ReasonSeparator
			}
			i++
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			return ReasonNotUTF8
		case unicode.IsSpace(r):
			return ReasonSpace
		case unicode.IsControl(r):
			return ReasonControl
		}
		i += size
	}
	return reasonNone
}

func asciiReason(c byte) Reason {
	switch c {
	case '*', '#', '>':
		return ReasonWildcard
	case ' ', '\t', '\n', '\v', '\f', '\r':
		return ReasonSpace
	}
	return ReasonControl
}
