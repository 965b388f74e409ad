//go:build integration

package mcp

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const wellKnown = "/.well-known/oauth-protected-resource"

// provider is an authorisation server that signs ann in at once. Like Entra ID, it needs a scope.
type provider struct {
	url string
	key ed25519.PrivateKey
	// grantLess makes the next sign-in grant another scope than the requested one.
	grantLess atomic.Bool
}

func startProvider(t *testing.T) *provider {
	public, private, err := ed25519.GenerateKey(nil)
	must(t, err)
	p := &provider{key: private}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch r.URL.Path {
		case "/keys":
			fmt.Fprintf(w, `{"keys":[{"kty":"OKP","crv":"Ed25519","kid":"1","x":%q}]}`, base64.RawURLEncoding.EncodeToString(public))
		case "/register":
			fmt.Fprint(w, `{"client_id":"host","redirect_uris":["http://127.0.0.1/callback"],"token_endpoint_auth_method":"none"}`)
		case "/authorize":
			answer := url.Values{"code": {r.FormValue("scope")}, "state": {r.FormValue("state")}}
			if p.grantLess.Swap(false) {
				answer.Set("code", "other")
			}
			http.Redirect(w, r, r.FormValue("redirect_uri")+"?"+answer.Encode(), http.StatusFound)
		case "/token":
			fmt.Fprintf(w, `{"token_type":"Bearer","access_token":%q}`, p.token(r.FormValue("code")))
		default:
			fmt.Fprintf(w, `{"issuer":"%[1]s","jwks_uri":"%[1]s/keys","registration_endpoint":"%[1]s/register","authorization_endpoint":"%[1]s/authorize",`+
				`"token_endpoint":"%[1]s/token","response_types_supported":["code"],"code_challenge_methods_supported":["S256"]}`, "http://"+r.Host)
		}
	}))
	t.Cleanup(server.Close)
	p.url = server.URL
	return p
}

func (p *provider) token(scope string) string {
	token := jwt.NewWithClaims(jwt.SigningMethodEdDSA, jwt.MapClaims{"iss": p.url, "aud": "aether", "sub": "ann", "scope": scope, "exp": time.Now().Add(time.Hour).Unix()})
	token.Header["kid"] = "1"
	signed, _ := token.SignedString(p.key) // the key is valid
	return signed
}

// entry returns the provider's entry of auth.providers.
func (p *provider) entry(options string) string {
	return "{issuer: '" + p.url + "', audiences: aether, workspaces: shop, " + options + "}"
}

// metadata returns the OAuth metadata of a path, as a client of the given host gets it.
func (g *gateway) metadata(host, path string) (document map[string]any) {
	r, err := http.NewRequestWithContext(bounded(g.t), http.MethodGet, g.url+wellKnown+path, nil)
	must(g.t, err)
	r.Host = host
	if got := g.do("", r); got.status != http.StatusNotFound {
		must(g.t, json.Unmarshal([]byte(got.body), &document))
	}
	return document
}

func TestChallengeLeadsToTheIdentityProvider(t *testing.T) {
	t.Parallel()
	plain, staff, partners := startProvider(t), startProvider(t), startProvider(t)
	g := startGateway(t, "AETHER_AUTH_PROVIDERS=["+strings.Join([]string{
		plain.entry("user_namespace: a, require: {scope: read}"), staff.entry("scopes: [openid, agents]"), partners.entry("user_namespace: b, scopes: guest"),
	}, ",")+"]")
	for _, path := range []string{"", "/mcp/ws/shop", "/mcp/ag/shop/files/1"} {
		if diff := cmp.Diff(map[string]any{
			"resource": "http://localhost:9000" + path, "resource_name": "Aether Gateway", "bearer_methods_supported": []any{"header"},
			"authorization_servers": []any{staff.url, plain.url, partners.url}, "scopes_supported": []any{"openid", "agents"},
		}, g.metadata("localhost:9000", path)); diff != "" {
			t.Error(diff)
		}
	}
	challenge := `Bearer resource_metadata="` + g.url + wellKnown + `/mcp/ws/shop"`
	for token, want := range map[string]string{
		"":                       "401 " + challenge + `, scope="openid agents"`,
		"invalid":                "401 " + challenge + `, error="invalid_token", scope="openid agents"`,
		staff.token("openid"):    "403 " + challenge + `, error="insufficient_scope", scope="openid agents"`,
		partners.token("agents"): "403 " + challenge + `, error="insufficient_scope", scope="guest"`,
		plain.token(""):          "403 " + challenge + `, error="insufficient_scope"`,
		g.user("bob", "other"):   "403 ",
		staff.token("agents"):    "200 ",
	} {
		var r response
		testwait.Eventually(t, "the provider's keys", func() bool {
			r = g.do(token, g.request(g.url+"/mcp/ws/shop", toolCall("list_agents")))
			return r.status != http.StatusServiceUnavailable
		})
		if got := fmt.Sprint(r.status, " ", r.header.Get("WWW-Authenticate")); got != want {
			t.Errorf("got %s, want %s: %s", got, want, r.body)
		}
	}
	if startGateway(t).metadata("", "") != nil {
		t.Error("there is metadata without a provider")
	}
}

func TestOtherHostsGetTheirOwnURLs(t *testing.T) {
	t.Parallel()
	const public = "https://agents.example/base"
	g := startGateway(t, "AETHER_HTTP_PUBLIC_URL="+public, "AETHER_HTTP_OTHER_HOSTS=Balancer,agents.example", "AETHER_AUTH_PROVIDERS=["+startProvider(t).entry("")+"]")
	for host, want := range map[string]string{
		"balancer:8080": "200 http://balancer:8080", "agents.example": "200 " + public, "127.0.0.1:1": "200 " + public, "other.example": "403 " + public,
	} {
		r := g.do(g.user("ann", "shop"), g.request(g.url+"/mcp/ws/shop", toolCall("list_agents"), "Host", host))
		if got := fmt.Sprint(r.status, " ", g.metadata(host, "")["resource"]); got != want {
			t.Errorf("%s: got %s, want %s", host, got, want)
		}
	}
}
