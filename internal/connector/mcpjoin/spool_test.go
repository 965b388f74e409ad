package mcpjoin

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
)

// A shortened text is valid if and only if the text is, and is restored exactly.
func FuzzSpool(f *testing.F) {
	for _, seed := range []string{
		`{"a":"long \" \\ \u00e9 é","long key":["","four",1]}`, "\"a line\nbreak\"", `"long \x"`, `"long \u12"`, `"unended`, `["` + tokenPrefix + `A"]`,
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		s := newSpool("")
		defer s.close()
		s.threshold = 4
		short, err := io.ReadAll(&shortReader{ReadCloser: io.NopCloser(iotest.OneByteReader(strings.NewReader(text))), spool: s})
		if valid := err == nil && json.Valid(short); valid != json.Valid([]byte(text)) {
			t.Fatalf("shortened to %q, %v", short, err)
		} else if !valid {
			return
		}
		r, size := (&spools{all: []*spool{s}}).restore(short)
		if got, err := io.ReadAll(r); err != nil || string(got) != text || size != int64(len(text)) {
			t.Errorf("restored %q of %d bytes, %v", got, size, err)
		}
	})
}

func TestOversizedRequest(t *testing.T) {
	dir, long := t.TempDir(), `"`+strings.Repeat("x", longString)+`"`
	call := `{"id":1,"method":"tools/call","params":{"arguments":{"a":` + long + `}}}`
	for _, c := range []struct{ dir, body, want string }{
		{dir, call, call},
		{dir, `{"id":1,"result":{"a":` + long + `}}`, "only the arguments"},
		{dir, strings.Replace(call, "arguments", "_meta", 1), "only the arguments"},
		{filepath.Join(dir, "missing"), call, "TMPDIR"},
	} {
		t.Setenv("TMPDIR", c.dir)
		r, w := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader(c.body)), httptest.NewRecorder()
		r.ContentLength = maxBody + 1
		admitting(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) }), relayCost).ServeHTTP(w, r)
		if left, _ := os.ReadDir(dir); !strings.Contains(w.Body.String(), c.want) || len(left) > 0 {
			t.Errorf("%.50s: got %.200s and the files %v", c.body, w.Body, left)
		}
	}
}
