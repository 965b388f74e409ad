package mcp

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/auth"
)

// MetadataPath is where the gateway describes itself as an OAuth protected resource (RFC 9728). The
// metadata of one URL is below it, at that URL's path.
const MetadataPath = "/.well-known/oauth-protected-resource"

// Metadata tells hosted clients where to get a token. The gateway is not an authorisation server.
type Metadata struct {
	// Issuers are the identity providers. Without any, there is no metadata.
	Issuers []string
	// Scopes are those to request from the first issuer.
	Scopes []string
}

// Handler serves MetadataPath and the paths below it. It needs no credential, and answers alike for
// workspaces and agents that exist and that do not.
func (m Metadata) Handler(f *httpapi.Frontend) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { m.serve(w, r, f.BaseURL(r)) })
}

func (m Metadata) serve(w http.ResponseWriter, r *http.Request, base string) {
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
		document := map[string]any{
			"resource": base + resource, "resource_name": "Aether Gateway",
			"authorization_servers": m.Issuers, "bearer_methods_supported": []string{"header"},
		}
		if scopes := resourceScopes(m.Scopes); len(scopes) > 0 {
			document["scopes_supported"] = scopes
		}
		_ = json.NewEncoder(w).Encode(document) // fails only if the client has hung up
	}
}

// Challenge implements [httpapi.Options.Challenge].
func (m Metadata) Challenge(r *http.Request, base string, lacks *auth.ScopeError) string {
	if len(m.Issuers) == 0 {
		return "Bearer"
	}
	challenge, scopes := `Bearer resource_metadata="`+base+MetadataPath+r.URL.EscapedPath()+`"`, m.Scopes
	if lacks != nil {
		challenge, scopes = challenge+`, error="insufficient_scope"`, lacks.Scopes
	} else if r.Header.Get("Authorization") != "" {
		challenge += `, error="invalid_token"`
	}
	scopes = resourceScopes(scopes)
	if len(scopes) > 0 {
		challenge += `, scope="` + strings.Join(scopes, " ") + `"`
	}
	return challenge
}

// resourceScopes omits offline_access. The gateway does not require a refresh token, and a client that
// wants one asks for it itself.
func resourceScopes(scopes []string) []string {
	return slices.DeleteFunc(slices.Clone(scopes), func(scope string) bool { return scope == "offline_access" })
}
