package mcp

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestOfflineAccessIsNotAnnounced(t *testing.T) {
	t.Parallel()
	const base = "https://aether.example.com"
	m := Metadata{Issuers: []string{"https://login.example.com"}, Scopes: []string{"offline_access", "agents"}}
	r, w := httptest.NewRequestWithContext(t.Context(), http.MethodGet, MetadataPath, http.NoBody), httptest.NewRecorder()
	m.serve(w, r, base)
	for _, got := range []string{w.Body.String(), m.Challenge(r, base, nil)} {
		if strings.Contains(got, "offline_access") || !strings.Contains(got, `"agents"`) {
			t.Errorf("got %s, want only the scope agents", got)
		}
	}
}
