package input

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	xunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const bom = "\ufeff"

// NotTextError reports bytes that are neither UTF-8 nor UTF-16 with a byte order mark.
type NotTextError struct {
	Line int // the first line with such bytes, from 1
}

func (e *NotTextError) Error() string {
	return fmt.Sprintf("line %d is not UTF-8 text; save the file as UTF-8", e.Line)
}

// Decode returns a text as UTF-8 without a byte order mark. The text is in UTF-8, or in
// UTF-16 with a mark. Any other bytes are a [NotTextError].
func Decode(raw []byte) ([]byte, error) {
	text, _, err := transform.Bytes(xunicode.BOMOverride(transform.Nop), raw)
	if err != nil {
		return nil, err
	}
	number := 0
	// The decoder writes U+FFFD for broken UTF-16, so that character counts only in UTF-8.
	isUTF8 := utf8.Valid(raw)
	for line := range bytes.Lines(text) {
		number++
		// UTF-16 without a mark can be valid UTF-8, but no text has its zero bytes.
		if bytes.IndexByte(line, 0) >= 0 || !isUTF8 && bytes.ContainsRune(line, utf8.RuneError) {
			return nil, &NotTextError{Line: number}
		}
	}
	return text, nil
}

// lineEnds also has the CR CR LF of a file that was converted twice.
var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// Text is [Decode] with LF line ends. It removes a byte order mark at the start of
// any line, because concatenated files have them there.
func Text(raw []byte) ([]byte, error) {
	decoded, err := Decode(raw)
	if err != nil {
		return nil, err
	}
	text := lineEnds.Replace(strings.TrimLeft(string(decoded), bom))
	return []byte(strings.ReplaceAll(text, "\n"+bom, "\n")), nil
}

// Value returns the single value that a file holds, such as a token: its [Text]
// without surrounding white space.
func Value(raw []byte) (string, error) {
	text, err := Text(raw)
	return trim(string(text)), err
}

// Secret returns the secret that a file holds. For a text file, that is its [Value],
// without white space at the ends of its lines. For a binary file, it is the bytes
// without one final newline. Text that [Decode] rejects for its zero bytes is a
// [NotTextError], because as a binary secret it would silently be another key.
func Secret(raw []byte) ([]byte, error) {
	value, err := Value(raw)
	if _, notText := errors.AsType[*NotTextError](err); notText && isWideText(raw) {
		return nil, err
	}
	if secret := trimLines([]byte(value)); err == nil && !bytes.ContainsFunc(secret, isBinary) {
		return secret, nil
	}
	return bytes.TrimSuffix(raw, []byte("\n")), nil
}

// isWideText reports whether a quarter of the bytes are zero and most others are ASCII,
// as in UTF-16 and UTF-32. Fewer than one random secret in a trillion is like that.
func isWideText(raw []byte) bool {
	zeros, ascii := 0, 0
	for _, b := range raw {
		if b == 0 {
			zeros++
		} else if b < utf8.RuneSelf {
			ascii++
		}
	}
	return 4*zeros >= len(raw) && 2*ascii > len(raw)-zeros
}

// PEM returns the [Text] of a PEM file in the form that encoding/pem needs:
// without indentation, and with each block on lines of its own.
func PEM(raw []byte) ([]byte, error) {
	text, err := Text(raw)
	if err != nil {
		return nil, fmt.Errorf("%w, or convert it to PEM if it is binary", err)
	}
	text = bytes.ReplaceAll(text, []byte("-----"+bom), []byte("-----"))
	return trimLines(bytes.ReplaceAll(text, []byte("----------BEGIN"), []byte("-----\n-----BEGIN"))), nil
}

func trimLines(text []byte) []byte {
	lines := bytes.Split(text, []byte("\n"))
	for i, line := range lines {
		lines[i] = bytes.TrimFunc(line, isBlank)
	}
	return bytes.Join(lines, []byte("\n"))
}

func trim(s string) string { return strings.TrimFunc(s, isBlank) }

// isBlank includes the invisible characters that come with text copied from a page,
// and the Ctrl-Z that some Windows tools append to a file.
func isBlank(r rune) bool {
	return unicode.IsSpace(r) || r == '\ufeff' || r == '\u200b' || r == '\x1a'
}

// isBinary reports whether r is a control character that no text file contains.
func isBinary(r rune) bool { return r < ' ' && !unicode.IsSpace(r) }
