package mcp

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

// Only whole strings are taken for uploads, and nothing else changes.
func FuzzSplitAtUploads(f *testing.F) {
	for _, seed := range []string{"", httpapi.FileURI + "0a", `"` + httpapi.FileURI + "0a", `{"a":"` + httpapi.FileURI + `0a"}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		body, _ := json.Marshal([]string{text, httpapi.FileURI + "ff"})
		if id, ok := strings.CutPrefix(text, httpapi.FileURI); ok && id != "" && strings.Trim(id, "0123456789abcdef") == "" {
			text = "bytes"
		}
		want, _ := json.Marshal([]string{text, "bytes"})
		texts, ids := splitAtUploads(body)
		if got := bytes.Join(texts, []byte("bytes")); !bytes.Equal(got, want) || ids[len(ids)-1] != "ff" {
			t.Errorf("got %s with %q, want %s", got, ids, want)
		}
	})
}
