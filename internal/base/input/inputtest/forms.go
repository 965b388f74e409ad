// Package inputtest saves a text in the ways that editors and shells do, for
// the tests of everything that reads a file.
package inputtest

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"
)

const bom = "\ufeff"

// Forms returns equivalent files by name. The text has LF line ends.
func Forms(text string) map[string][]byte {
	crlf := strings.ReplaceAll(text, "\n", "\r\n")
	return map[string][]byte{
		"clean":              []byte(text),
		"no final newline":   []byte(strings.TrimSuffix(text, "\n")),
		"blank lines at end": []byte(text + "\n\n"),
		"CRLF":               []byte(crlf),
		"CR":                 []byte(strings.ReplaceAll(text, "\n", "\r")),
		"CR CR LF":           []byte(strings.ReplaceAll(text, "\n", "\r\r\n")),
		"trailing spaces":    []byte(strings.ReplaceAll(text, "\n", " \n")),
		"BOM":                []byte(bom + text),
		"BOM and CRLF":       []byte(bom + crlf),
		"UTF-16LE":           inUTF16(binary.LittleEndian, bom+crlf),
		"UTF-16BE":           inUTF16(binary.BigEndian, bom+crlf),
	}
}

// Rejected returns, by name, the files of a text that must be saved again as UTF-8.
func Rejected(text string) map[string][]byte {
	return map[string][]byte{
		"UTF-16LE without BOM":    inUTF16(binary.LittleEndian, text),
		"UTF-16BE without BOM":    inUTF16(binary.BigEndian, text),
		"UTF-16 with an odd byte": append(inUTF16(binary.LittleEndian, bom+text), '\n'),
		"UTF-16 with half a pair": binary.LittleEndian.AppendUint16(inUTF16(binary.LittleEndian, bom+text), 0xd83d),
		"UTF-32LE":                inUTF32(binary.LittleEndian, bom+text),
		"UTF-32BE without BOM":    inUTF32(binary.BigEndian, text),
	}
}

// Each runs a subtest for each of the [Forms], with the path of a file of that name.
func Each(t *testing.T, name, text string, test func(t *testing.T, path string)) {
	t.Helper()
	for form, content := range Forms(text) {
		t.Run(form, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), name)
			if err := os.WriteFile(path, content, 0o600); err != nil {
				t.Fatal(err)
			}
			test(t, path)
		})
	}
}

func inUTF16(order binary.AppendByteOrder, text string) (raw []byte) {
	for _, unit := range utf16.Encode([]rune(text)) {
		raw = order.AppendUint16(raw, unit)
	}
	return raw
}

func inUTF32(order binary.AppendByteOrder, text string) (raw []byte) {
	for _, r := range text {
		raw = order.AppendUint32(raw, uint32(r))
	}
	return raw
}
