package input

import (
	"bytes"
	"encoding/pem"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func TestEveryFormGivesTheSameSecret(t *testing.T) {
	t.Parallel()
	for _, want := range []string{"x", "hunter2", "pässword 😀 日本語", "two\nlines"} {
		forms := inputtest.Forms(want + "\n")
		forms["Ctrl-Z"] = []byte(want + "\r\n\x1a")
		for form, raw := range forms {
			if got, err := Secret(raw); string(got) != want || err != nil {
				t.Errorf("%s: got %q, %v, want %q", form, got, err, want)
			}
		}
	}
}

func TestText(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]string{
		"":                      "",
		"a\r\n\r\nb\r\rc\n":     "a\n\nb\n\nc\n",
		"\ufeffa\n\ufeffb":      "a\nb",
		"a\ufeffb":              "a\ufeffb",
		"a\ufffdb":              "a\ufffdb",
		"\xff\xfe\xe5\x65\x2cg": "日本",
	} {
		if got, err := Text([]byte(raw)); string(got) != want || err != nil {
			t.Errorf("Text(%q) = %q, %v, want %q", raw, got, err, want)
		}
	}
}

func TestDecodeNamesTheFirstLineThatIsNotText(t *testing.T) {
	t.Parallel()
	for raw, line := range map[string]int{
		"caf\xe9\r\n":                 1,
		"a\r\nb\r\ncaf\xe9\r\n\xe9":   3,
		"\ufeffa\ncaf\xe9":            2,
		"a\x00\n\x00":                 1,
		"a\n\xff\xfeb\x00":            2, // PowerShell's >> on a file in UTF-8
		"\xff\xfea\x00b\x00\n":        1,
		"\xff\xfe\n\x00\x00\xd8a\x00": 2,
	} {
		text, err := Decode([]byte(raw))
		if e, ok := errors.AsType[*NotTextError](err); !ok || e.Line != line || text != nil || !strings.HasSuffix(err.Error(), "save the file as UTF-8") {
			t.Errorf("Decode(%q) = %q, %v, want an error for line %d", raw, text, err, line)
		}
	}
}

func TestNoReaderGuessesAnEncoding(t *testing.T) {
	t.Parallel()
	for form, raw := range inputtest.Rejected("a pässword of more than 32 bytes\n") {
		_, textErr := Text(raw)
		_, valueErr := Value(raw)
		_, secretErr := Secret(raw)
		_, pemErr := PEM(raw)
		for reader, err := range map[string]error{"Text": textErr, "Value": valueErr, "Secret": secretErr, "PEM": pemErr} {
			if _, ok := errors.AsType[*NotTextError](err); !ok {
				t.Errorf("%s of %s: %v", reader, form, err)
			}
		}
	}
}

func TestRandomBytesAreNotText(t *testing.T) {
	t.Parallel()
	random := rand.NewChaCha8([32]byte{1})
	raw := make([]byte, 32)
	for range 20_000 {
		_, _ = random.Read(raw)
		if bytes.HasPrefix(raw, []byte("\xff\xfe")) || bytes.HasPrefix(raw, []byte("\xfe\xff")) {
			continue
		}
		if secret, err := Secret(raw); err != nil || !bytes.Equal(secret, bytes.TrimSuffix(raw, []byte("\n"))) {
			t.Fatalf("%x was read as %x: %v", raw, secret, err)
		}
	}
}

func TestPEMFindsEveryBlock(t *testing.T) {
	t.Parallel()
	content := bytes.Repeat([]byte{7}, 100)
	block := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: content}))
	files := inputtest.Forms(block + block)
	files["concatenated, each with a BOM"] = []byte("\ufeff" + block + "\ufeff" + block)
	files["concatenated without a newline"] = []byte(strings.TrimSpace(block) + "\ufeff" + block)
	files["indented"] = []byte("  " + strings.ReplaceAll(block+block, "\n", "\n  "))
	for form, raw := range files {
		text, err := PEM(raw)
		if err != nil {
			t.Errorf("%s: %v", form, err)
		}
		first, rest := pem.Decode(text)
		second, _ := pem.Decode(rest)
		if first == nil || second == nil || !bytes.Equal(first.Bytes, content) || !bytes.Equal(second.Bytes, content) {
			t.Errorf("%s: got %v and %v", form, first, second)
		}
	}
}

func FuzzText(f *testing.F) {
	for _, raw := range inputtest.Forms("key: välue 😀\n") {
		f.Add(raw)
	}
	f.Add([]byte("\xff\xfe\x00\xd8"))
	f.Add([]byte("plain text"))
	f.Fuzz(func(t *testing.T, raw []byte) {
		_, _ = PEM(raw)
		want, _ := Secret(raw)
		text, err := Text(raw)
		if err != nil {
			return
		}
		if !utf8.Valid(text) || bytes.ContainsAny(text, "\r\x00") || bytes.HasPrefix(text, []byte(bom)) || len(text) > 2*len(raw) {
			t.Fatalf("Text(%q) = %q", raw, text)
		}
		if bytes.ContainsFunc(text, isBinary) || bytes.ContainsAny(want, bom+"\ufffd") {
			return
		}
		// Saving a secret again does not change it.
		for form, saved := range inputtest.Forms(string(want) + "\n") {
			if got, err := Secret(saved); !bytes.Equal(got, want) || err != nil {
				t.Fatalf("%s: got %q, %v, want %q", form, got, err, want)
			}
		}
	})
}
