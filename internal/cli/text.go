package cli

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// payloadText formats a payload on one line, as text if it is text.
func payloadText(b []byte) string {
	if !utf8.Valid(b) {
		return fmt.Sprintf("(%d bytes)", len(b))
	}
	return printable(string(b))
}

// printable escapes invisible characters, so that untrusted text cannot control the terminal and
// different names look different. It keeps those that ordinary text needs.
func printable(s string) string {
	if !strings.ContainsFunc(s, invisible) {
		return s
	}
	var b strings.Builder
	text := []rune(s)
	for i, r := range text {
		switch {
		case r == '\n':
			b.WriteRune('⏎')
		case r == '\t':
			b.WriteByte(' ')
		case invisible(r) && !joins(text, i) && !spellsFlag(text, i):
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// invisible reports whether r is neither a glyph nor a space. The emoji blocks count as glyphs,
// because they grow faster than Go's Unicode tables.
func invisible(r rune) bool {
	return !unicode.IsGraphic(r) && !unicode.Is(unicode.Prepended_Concatenation_Mark, r) && (r < 0x1F000 || r > 0x1FAFF)
}

// joins reports whether text[i] joins or separates the letters of a script that needs it, or
// emoji. Between ASCII characters it could only disguise a name.
func joins(text []rune, i int) bool {
	shaped := func(j int) bool { return j >= 0 && j < len(text) && text[j] > unicode.MaxASCII && !invisible(text[j]) }
	return strings.ContainsRune("\u200b\u200c\u200d\u2060\u180e", text[i]) && (shaped(i-1) || shaped(i+1))
}

// spellsFlag reports whether text[i] is one of the tag characters that spell a regional flag, such as Scotland's.
func spellsFlag(text []rune, i int) bool {
	const blackFlag, firstTag, lastTag, maxTags = 0x1F3F4, 0xE0020, 0xE007F, 8
	j := i
	for j >= 0 && i-j < maxTags && text[j] >= firstTag && text[j] <= lastTag {
		j--
	}
	return j >= 0 && j < i && text[j] == blackFlag
}

// lines is printable for a text with several lines.
func lines(s string) string {
	all := strings.Split(s, "\n")
	for i, line := range all {
		all[i] = printable(line)
	}
	return strings.Join(all, "\n")
}

// withoutControls replaces the control characters of a text, except newlines and tabs, and its
// bidirectional embeddings, overrides and isolates. It needs no context, so it suits streamed text.
func withoutControls(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' || r >= '\u202a' && unicode.Is(unicode.Bidi_Control, r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}
