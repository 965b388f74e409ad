package input

import (
	"bytes"
	"encoding/binary"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

const (
	bom = "\ufeff"
	// endOfFile is the Ctrl-Z that some Windows tools append.
	endOfFile = "\x1a"
)

// Text returns the content of a text file as UTF-8 with LF line ends. It decodes
// UTF-16 and UTF-32, with or without a byte order mark. It removes byte order
// marks at the start of any line, because concatenated files have them there.
// Bytes that belong to none of these encodings stay as they are.
func Text(raw []byte) []byte {
	text := bytes.TrimRight(decode(raw), endOfFile)
	out := make([]byte, 0, len(text))
	for len(text) > 0 {
		for bytes.HasPrefix(text, []byte(bom)) {
			text = text[len(bom):]
		}
		end := bytes.IndexAny(text, "\r\n")
		if end < 0 {
			return append(out, text...)
		}
		out = append(append(out, text[:end]...), '\n')
		// A file that was converted twice has several CRs before each LF.
		rest := bytes.TrimLeft(text[end:], "\r")
		if len(rest) > 0 && rest[0] == '\n' {
			text = rest[1:]
			continue
		}
		out = append(out, bytes.Repeat([]byte("\n"), len(text)-end-len(rest)-1)...)
		text = rest
	}
	return out
}

// Decode is [Text] for a text whose line ends must stay as they are.
func Decode(raw []byte) []byte { return bytes.TrimPrefix(decode(raw), []byte(bom)) }

// Value returns the single value that a file holds, such as a token: its [Text]
// without surrounding white space.
func Value(raw []byte) string { return trim(string(Text(raw))) }

// Secret returns the secret that a file holds. For a text file, that is its
// [Value], without white space at the ends of its lines. Any other file is
// binary, and ok is false.
func Secret(raw []byte) (secret string, ok bool) {
	secret = string(trimLines([]byte(Value(raw))))
	if !utf8.ValidString(secret) || strings.ContainsFunc(secret, isBinary) {
		return "", false
	}
	return secret, true
}

// PEM returns the [Text] of a PEM file in the form that encoding/pem needs:
// without indentation, and with each block on lines of its own.
func PEM(raw []byte) []byte {
	text := bytes.ReplaceAll(Text(raw), []byte("-----"+bom), []byte("-----"))
	return trimLines(bytes.ReplaceAll(text, []byte("----------BEGIN"), []byte("-----\n-----BEGIN")))
}

func trimLines(text []byte) []byte {
	lines := bytes.Split(text, []byte("\n"))
	for i, line := range lines {
		lines[i] = bytes.TrimFunc(line, isBlank)
	}
	return bytes.Join(lines, []byte("\n"))
}

func trim(s string) string { return strings.TrimFunc(s, isBlank) }

// isBlank includes the invisible characters that come with text copied from a page.
func isBlank(r rune) bool { return unicode.IsSpace(r) || r == '\ufeff' || r == '\u200b' }

// isBinary reports whether r is a control character that no text file contains.
func isBinary(r rune) bool { return r < ' ' && !unicode.IsSpace(r) }

// encoding is a form of Unicode with code units of more than one byte.
type encoding struct {
	width int // bytes
	order binary.ByteOrder
}

// UTF-32 comes first, because its little-endian mark begins with that of UTF-16.
var encodings = []encoding{{4, binary.LittleEndian}, {4, binary.BigEndian}, {2, binary.LittleEndian}, {2, binary.BigEndian}}

// decode returns raw as UTF-8 if it is text in one of the encodings, or else raw itself.
func decode(raw []byte) []byte {
	best, bestScore := raw, 0
	if utf8.Valid(raw) && bytes.IndexByte(raw, 0) < 0 {
		return raw
	}
	for _, e := range encodings {
		if text, score := e.decode(raw); score > bestScore {
			best, bestScore = text, score
		}
	}
	return best
}

// decode returns the text and the strength of the evidence for this encoding, 0
// if raw is not in it. Without a byte order mark, at least a quarter of the
// characters must be ASCII, which practically excludes random bytes.
func (e encoding) decode(raw []byte) (text []byte, score int) {
	// A Unix tool may have appended a one-byte line end.
	whole := len(raw) - len(raw)%e.width
	if whole == 0 || len(bytes.Trim(raw[whole:], "\r\n"+endOfFile)) > 0 {
		return nil, 0
	}
	ascii := 0
	for rest := raw[:whole]; len(rest) > 0; {
		r, size := e.next(rest)
		if !utf8.ValidRune(r) || isBinary(r) && string(r) != endOfFile || r == 0xfffe {
			return nil, 0
		}
		if r < utf8.RuneSelf {
			ascii++
		}
		text, rest = utf8.AppendRune(text, r), rest[size:]
	}
	switch {
	case bytes.HasPrefix(text, []byte(bom)):
		return text, len(raw) + 1
	case ascii*4 >= whole/e.width:
		return text, ascii
	}
	return nil, 0
}

// next returns the first character of raw and its size. An unpaired surrogate is
// returned as it is, and is not a valid rune.
func (e encoding) next(raw []byte) (r rune, size int) {
	if e.width == 4 {
		return rune(e.order.Uint32(raw)), 4
	}
	r = rune(e.order.Uint16(raw))
	if utf16.IsSurrogate(r) && len(raw) >= 4 {
		if pair := utf16.DecodeRune(r, rune(e.order.Uint16(raw[2:]))); pair != unicode.ReplacementChar {
			return pair, 4
		}
	}
	return r, 2
}
