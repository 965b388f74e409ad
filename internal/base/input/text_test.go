package input

import (
	"bytes"
	"encoding/pem"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/base/input/inputtest"
)

func TestEveryFormGivesTheSameSecret(t *testing.T) {
	t.Parallel()
	for _, want := range []string{"x", "hunter2", "pässword 😀 日本語", "two\nlines"} {
		for form, raw := range inputtest.Forms(want + "\n") {
			if got, ok := Secret(raw); got != want || !ok {
				t.Errorf("%s: got %q, %t, want %q", form, got, ok, want)
			}
		}
	}
}

func TestText(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]string{
		"":                       "",
		"a\r\n\r\nb\r\rc\n":      "a\n\nb\n\nc\n",
		"\ufeffa\n\ufeffb":       "a\nb",
		"a\ufeffb":               "a\ufeffb",
		"\xff\xfea\x00b\x00\n":   "ab",
		"\xff\xfe\xe5\x65\x2cg":  "日本",
		"caf\xe9\r\n":            "caf\xe9\n",
		"\xff\xfe\x00\xd8a\x00b": "\xff\xfe\x00\xd8a\x00b",
	} {
		if got := string(Text([]byte(raw))); got != want {
			t.Errorf("Text(%q) = %q, want %q", raw, got, want)
		}
	}
}

func TestRandomBytesAreNotText(t *testing.T) {
	t.Parallel()
	random := rand.NewChaCha8([32]byte{1})
	raw := make([]byte, 32)
	for range 20_000 {
		_, _ = random.Read(raw)
		if secret, ok := Secret(raw); ok && !bytes.HasPrefix(raw, []byte("\xff\xfe")) && !bytes.HasPrefix(raw, []byte("\xfe\xff")) {
			t.Fatalf("%x was read as the text %q", raw, secret)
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
		first, rest := pem.Decode(PEM(raw))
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
		text := Text(raw)
		if bytes.ContainsRune(text, '\r') || bytes.HasPrefix(text, []byte(bom)) || len(text) > 2*len(raw) {
			t.Fatalf("Text(%q) = %q", raw, text)
		}
		if utf8.Valid(raw) && !utf8.Valid(text) {
			t.Fatalf("Text(%q) is not UTF-8", raw)
		}
		PEM(raw)
		want, ok := Secret(raw)
		if !ok || strings.ContainsAny(want, bom+"\ufffe") {
			return
		}
		// Saving a secret again does not change it. Without a mark, only ASCII is unambiguous.
		for form, saved := range inputtest.Forms(want + "\n") {
			if strings.HasSuffix(form, "without BOM") && utf8.RuneCountInString(want) != len(want) {
				continue
			}
			if got, ok := Secret(saved); got != want || !ok {
				t.Fatalf("%s: got %q, want %q", form, got, want)
			}
		}
	})
}
