package mcp

import (
	"encoding/json"
	"net/http"
	"strings"
)

// MetadataPath is where the gateway describes itself as an OAuth protected resource (RFC 9728). The
// metadata of one URL is below it, at that URL's path.
const MetadataPath = "/.well-known/oauth-protected-resource"

// Metadata tells hosted clients where to get a token. The gateway is not an authorisation server.
type Metadata struct {
	// PublicURL is the gateway's URL, without a final slash.
	PublicURL string
	// Issuers are the identity providers. Without any, there is no metadata.
	Issuers []string
}

// ServeHTTP serves MetadataPath and the paths below it. It needs no credential, and answers alike for
// workspaces and agents that exist and that do not.
func (m Metadata) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	resource := strings.TrimPrefix(r.URL.EscapedPath(), MetadataPath)
	h := w.Header()
	h.Set("Access-Control-Allow-Origin", "*")
	switch {
	case len(m.Issuers) == 0:
		http.Error(w, "no identity provider is configured: send a token or an API key in the header Authorization", http.StatusNotFound)
	case r.Method == http.MethodOptions:
		h.Set("Access-Control-Allow-Headers", "*")
		w.WriteHeader(http.StatusNoContent)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		h.Set("Allow", "GET, HEAD, OPTIONS")
		http.Error(w, "use GET", http.StatusMethodNotAllowed)
	default:
		h.Set("Content-Type", "application/json")
		h.Set("Cache-Control", "max-age=300")
		_ = json.NewEncoder(w).Encode(map[string]any{ // fails only if the client has hung up
			"resource": m.PublicURL + resource, "resource_name": "Aether Gateway",
			"authorization_servers": m.Issuers, "bearer_methods_supported": []string{"header"},
		})
	}
}

// Challenge returns the WWW-Authenticate header for a request that is not authenticated.
func (m Metadata) Challenge(r *http.Request) string {
	if len(m.Issuers) == 0 {
		return "Bearer"
	}
	challenge := `Bearer resource_metadata="` + m.PublicURL + MetadataPath + r.URL.EscapedPath() + `"`
	if r.Header.Get("Authorization") != "" {
		challenge += `, error="invalid_token"`
	}
	return challenge
}
