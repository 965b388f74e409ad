package input

import (
	"bytes"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// IsUnicodeJSON reports whether a JSON text is UTF-8, and escapes no unpaired surrogate. Decoding turns
// each such fault into U+FFFD, so different ids would become one.
func IsUnicodeJSON(text []byte) bool {
	const escapeSize = len(`\u0000`)
	escaped := func(b []byte) rune {
		if len(b) < escapeSize || b[0] != '\\' || b[1] != 'u' {
			return 0
		}
		code, _ := strconv.ParseUint(string(b[2:escapeSize]), 16, 16) // the decoder reports bad syntax
		return rune(code)
	}
	for rest := text; ; {
		at := bytes.IndexByte(rest, '\\')
		if at < 0 || at == len(rest)-1 {
			return utf8.Valid(text)
		}
		switch first := escaped(rest[at:]); {
		case !utf16.IsSurrogate(first):
			rest = rest[at+2:]
		case utf16.DecodeRune(first, escaped(rest[at+escapeSize:])) == utf8.RuneError:
			return false
		default:
			rest = rest[at+2*escapeSize:]
		}
	}
}
