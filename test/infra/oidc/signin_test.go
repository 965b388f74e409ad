//go:build integration

package oidc

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"
)

const (
	resource = "https://aether.example.com"
	// redirect is never requested: the browser stops at it.
	redirect = "https://app.example.com/callback"
)

// tokens are the provider's response to an authorization code.
type tokens struct {
	Access string `json:"access_token"`
	ID     string `json:"id_token"`
}

// signIn runs the authorization code flow with PKCE, as a browser and its application would.
func signIn(t *testing.T, issuer, name string) tokens {
	t.Helper()
	jar, err := cookiejar.New(nil)
	check(t, err)
	browser := &http.Client{Jar: jar, CheckRedirect: func(r *http.Request, _ []*http.Request) error {
		if !strings.HasPrefix(r.URL.String(), issuer+"/") {
			return http.ErrUseLastResponse
		}
		return nil
	}}
	defer browser.CloseIdleConnections()
	// visit returns the URL at which a request ends, and the body.
	visit := func(method, to string, form url.Values) (*url.URL, []byte) {
		t.Helper()
		request, err := http.NewRequestWithContext(t.Context(), method, to, strings.NewReader(form.Encode()))
		check(t, err)
		request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		response, err := browser.Do(request)
		check(t, err)
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode >= http.StatusBadRequest {
			t.Fatalf("%s %s: %s, %v\n%s", method, to, response.Status, err, body)
		}
		if next, err := response.Location(); err == nil {
			return next, body
		}
		return response.Request.URL, body
	}

	verifier := rand.Text() + rand.Text()
	challenge := sha256.Sum256([]byte(verifier))
	page, _ := visit(http.MethodGet, issuer+"/auth?"+url.Values{
		"client_id": {"web"}, "response_type": {"code"}, "redirect_uri": {redirect}, "scope": {"openid agents"}, "resource": {resource},
		"code_challenge": {base64.RawURLEncoding.EncodeToString(challenge[:])}, "code_challenge_method": {"S256"},
	}.Encode(), nil)
	page, _ = visit(http.MethodPost, page.String(), url.Values{"prompt": {"login"}, "login": {name}, "password": {"any"}})
	page, _ = visit(http.MethodPost, page.String(), url.Values{"prompt": {"consent"}})
	_, body := visit(http.MethodPost, issuer+"/token", url.Values{
		"grant_type": {"authorization_code"}, "code": {page.Query().Get("code")}, "client_id": {"web"}, "redirect_uri": {redirect},
		"code_verifier": {verifier}, "resource": {resource},
	})
	var got tokens
	check(t, json.Unmarshal(body, &got))
	return got
}
