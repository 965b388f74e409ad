package console_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/auth"
)

// kindVerifier accepts the tokens "good KIND".
type kindVerifier struct{}

func (kindVerifier) Verify(_ context.Context, token string) (*auth.Credential, error) {
	kind, ok := strings.CutPrefix(token, "good ")
	if !ok {
		return nil, errors.New("another audience")
	}
	return &auth.Credential{Claims: auth.Claims{Kind: kind, User: "jo"}}, nil
}

// mockProvider exchanges the code "ACCESS,ID" for those tokens, if the client has the secret.
func mockProvider(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	if path, ok := strings.CutSuffix(r.URL.Path, "/.well-known/openid-configuration"); ok {
		issuer := "http://" + r.Host + path
		page := map[string]string{"": issuer + "/auth", "/script": "javascript:void(0)"}[path]
		_ = json.NewEncoder(w).Encode(map[string]string{"issuer": issuer, "authorization_endpoint": page, "token_endpoint": issuer + "/token"})
		return
	}
	if token := r.FormValue("refresh_token"); token != "" { // it names the scopes that a refresh must have
		response := map[string]string{"access_token": "good user"}
		if token != "scope="+r.FormValue("scope") {
			w.WriteHeader(http.StatusBadRequest)
			response = map[string]string{"error": "invalid_scope"}
		}
		_ = json.NewEncoder(w).Encode(response)
		return
	}
	access, id, ok := strings.Cut(r.FormValue("code"), ",")
	if _, secret, _ := r.BasicAuth(); !ok || secret != "secret" {
		w.WriteHeader(http.StatusBadRequest)
		_ = json.NewEncoder(w).Encode(map[string]string{"error": "invalid_grant"})
		return
	}
	_ = json.NewEncoder(w).Encode(map[string]string{"access_token": access, "id_token": id})
}

func TestSignIn(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(mockProvider))
	defer server.Close()
	const own = "http://example.com" // the host of httptest.NewRequest
	for name, tt := range map[string]struct {
		origin, path, fields string
		status               int
		want                 string
	}{
		"the beginning":        {own, "", `"code":""`, 200, "code_challenge_method=S256"},
		"an access token":      {own, "", `"verifier":"v","code":"good user,good operator"`, 200, `"token":"good user"`},
		"only an ID token":     {own, "", `"verifier":"v","code":"opaque,good user"`, 200, `"token":"good user"`},
		"renewal with scopes":  {own, "", `"refresh":"scope=openid"`, 200, `"token":"good user"`},
		"renewal without them": {own, "", `"refresh":"scope="`, 200, `"token":"good user"`},
		"neither token":        {own, "", `"verifier":"v","code":"a,b"`, 403, "another audience"},
		"an agent's token":     {own, "", `"verifier":"v","code":"good agent,"`, 403, "of kind agent"},
		"a used code":          {own, "", `"verifier":"v","code":"used"`, 403, "invalid_grant"},
		"a page under a path":  {own, "", `"path":"/ai/desk"`, 200, "example.com%2Fai%2Fdesk%2F"},
		"a path with a host":   {own, "", `"path":"@other.example"`, 200, "example.com%2F%40other"},
		"no verifier":          {own, "", `"code":"good user,"`, 403, "PKCE"},
		"another responder":    {own, "", `"verifier":"v","code":"good user,","iss":"x"`, 403, "another provider"},
		"another origin":       {"http://other.example", "", `"code":""`, 403, "own page"},
		"an unknown provider":  {own, "/unknown", `"code":""`, 404, "client_id"},
		"an unsafe endpoint":   {own, "/script", `"code":""`, 502, "unavailable"},
		"a large request":      {own, "", `"code":"` + strings.Repeat("x", 17<<10) + `"`, 400, "malformed"},
	} {
		s := console.NewSignIn(slog.New(slog.DiscardHandler))
		s.Use(kindVerifier{}, []*console.Provider{{Issuer: server.URL, ClientID: "web", ClientSecret: "secret"}, {Issuer: server.URL + "/script"}})
		body := fmt.Sprintf(`{"issuer":%q,%s}`, server.URL+tt.path, tt.fields)
		r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, console.SignInPath, strings.NewReader(body))
		r.Header.Set("Origin", tt.origin)
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		if got := w.Body.String(); w.Code != tt.status || !strings.Contains(got, tt.want) || strings.Contains(got, "secret") {
			t.Errorf("%s: got %d %s, want %d %s", name, w.Code, got, tt.status, tt.want)
		}
	}
}
