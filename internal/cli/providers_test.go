//go:build integration

package cli

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

var providerKey = sync.OnceValue(func() *rsa.PrivateKey {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		panic(err)
	}
	return key
})

// fakeProvider publishes one key for the issuer of a configuration.
type fakeProvider struct {
	issuer, config string // config is a file
	kid            atomic.Value
}

// newFakeProvider moves the issuer of a configuration to loopback. If the configuration
// names the files of a service account, the provider needs TLS and a bearer token.
func newFakeProvider(t *testing.T, yaml string) *fakeProvider {
	t.Helper()
	const account = "/var/run/secrets/kubernetes.io/serviceaccount"
	p, dir, guarded := &fakeProvider{}, t.TempDir(), strings.Contains(yaml, account)
	p.kid.Store("first")
	found := regexp.MustCompile(`issuer: (https://[^/\s]+)(\S*)`).FindStringSubmatch(yaml)
	server := httptest.NewUnstartedServer(nil)
	server.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case guarded && r.Header.Get("Authorization") != "Bearer own-token":
			w.WriteHeader(http.StatusForbidden)
		case r.URL.Path == strings.TrimSuffix(found[2], "/")+"/.well-known/openid-configuration":
			_ = json.NewEncoder(w).Encode(map[string]string{"issuer": server.URL + found[2], "jwks_uri": server.URL + "/keys"})
		case r.URL.Path == "/keys":
			n := base64.RawURLEncoding.EncodeToString(providerKey().N.Bytes())
			fmt.Fprintf(w, `{"keys": [{"kty": "RSA", "use": "enc", "alg": "RSA-OAEP", "kid": "enc", "n": %q, "e": "AQAB"},
				{"kty": "RSA", "use": "sig", "kid": %q, "n": %[1]q, "e": "AQAB"}]}`, n, p.kid.Load())
		default:
			http.NotFound(w, r)
		}
	})
	if guarded {
		server.StartTLS()
		write(t, filepath.Join(dir, "ca.crt"), string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})))
		write(t, filepath.Join(dir, "token"), "own-token\n")
	} else {
		server.Start()
	}
	t.Cleanup(server.Close)
	p.issuer = server.URL + found[2]
	p.config = write(t, filepath.Join(dir, "gateway.yaml"), strings.NewReplacer(found[0], "issuer: "+p.issuer, account, dir).Replace(yaml))
	return p
}

// sign returns a token with the members of several JSON objects. Later ones replace earlier ones.
func (p *fakeProvider) sign(t *testing.T, kid string, objects ...string) string {
	t.Helper()
	claims := jwt.MapClaims{"iss": p.issuer, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix()}
	for _, object := range objects {
		var more map[string]any
		if err := json.Unmarshal([]byte(object), &more); err != nil {
			t.Fatal(err)
		}
		maps.Copy(claims, more)
	}
	token := jwt.NewWithClaims(jwt.SigningMethodRS256, claims)
	token.Header["kid"] = kid
	text, err := token.SignedString(providerKey())
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// documented returns the first configuration after a heading of the manual.
func documented(t *testing.T, heading string) string {
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/identity-providers.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "# "+heading+"\n")
	_, section, _ = strings.Cut(section, "```yaml\n")
	yaml, _, _ := strings.Cut(section, "```")
	return yaml
}

func TestDocumentedProviders(t *testing.T) {
	t.Parallel()
	var groups strings.Builder
	for i := range 199 {
		fmt.Fprintf(&groups, `"%08d-0000-4000-8000-000000000000",`, i)
	}
	for heading, tt := range map[string]struct {
		stock, as string
		// variants map a change of the stock token to a line of token inspect.
		variants map[string]string
	}{
		"Keycloak": {
			stock: `{"aud": "account", "sub": "f1e2", "typ": "Bearer", "azp": "aether-web", "jti": "onrtac:1", "scope": "openid email profile", "preferred_username": "jo",
				"realm_access": {"roles": ["offline_access", "aether-admin"]}, "resource_access": {"account": {"roles": ["view-profile"]}}, "groups": ["/aether/shop", "/All Staff"]}`,
			as: "us::f1e2::cli",
			variants: map[string]string{
				`{}`: "ignored: /All Staff", `{"azp": "aether-cli"}`: "kind:    operator", `{"kind": "operator"}`: "kind:    user",
				`{"azp": "wiki"}`: "refused: the token does not meet the gateway's requirements: the claim azp",
			},
		},
		"Auth0": {
			stock: `{"aud": ["https://aether.example.com", "https://acme.eu.auth0.com/userinfo"], "sub": "google-oauth2|1047", "azp": "abc", "scope": "openid",
				"permissions": ["read:orders"], "https://example.com/workspaces": "shop"}`,
			as: "us::google-oauth2|1047::cli",
			variants: map[string]string{
				`{}`: "roles:   read:orders", `{"sub": "abc@clients", "gty": "client-credentials"}`: "impl:    reports",
				`{"aud": "https://other.example.com"}`: "refused: the token is for another audience",
			},
		},
		"Amazon Cognito": {
			stock: `{"sub": "a1b2", "cognito:groups": ["shop", "eu-west-1_Example_Google"], "client_id": "1example23456789", "token_use": "access", "version": 2,
				"scope": "aws.cognito.signin.user.admin", "username": "jo"}`,
			as:       "us::a1b2::cli",
			variants: map[string]string{`{"token_use": "id"}`: "the claim token_use", `{"kind": "operator"}`: "it may assert user, not operator"},
		},
		"Microsoft Entra ID": {
			stock: `{"aud": "22222222-2222-2222-2222-222222222222", "sub": "AAAAAAAAAAAAAAAAAAAAAIkz", "oid": "0a0b", "scp": "profile access_as_user", "ver": "2.0",
				"preferred_username": "jo_example.com#EXT#@t.example.com", "groups": [` + groups.String() + `"33333333-3333-3333-3333-333333333333"]}`,
			as:       "us::0a0b::cli",
			variants: map[string]string{`{}`: "roles:   staff", `{"groups": null}`: "workspaces (none)"},
		},
		"Kubernetes": {
			stock: `{"aud": ["aether"], "sub": "system:serviceaccount:shop:billing",
				"kubernetes.io": {"namespace": "shop", "pod": {"name": "billing-0", "uid": "1"}, "serviceaccount": {"name": "billing", "uid": "2"}}}`,
			as:       "ag::shop::billing::0",
			variants: map[string]string{`{"sub": "system:serviceaccount:other:billing"}`: "it may assert agent, not user"},
		},
	} {
		t.Run(heading, func(t *testing.T) {
			t.Parallel()
			p := newFakeProvider(t, documented(t, heading))
			succeed(t, nil, "config", "check", "--mode", "dev", p.config)
			g, token := launchDev(t, t.TempDir(), "--config", p.config), p.sign(t, "first", tt.stock)
			succeed(t, nil, "send", "--addr", g.grpc, "--token", token, "--as", tt.as, "--to", "ag::shop::echo::1", "--text", "hello", "--timeout", "60s")
			if code, _, stderr := command(nil, "", "sessions", "list", "--addr", g.grpc, "--token", token, "--timeout", "60s"); code != 1 || !strings.Contains(stderr, "kind operator") {
				t.Errorf("as an operator: exit %d: %s", code, stderr)
			}
			for change, want := range tt.variants {
				if _, stdout, stderr := command(nil, p.sign(t, "first", tt.stock, change), "token", "inspect", "--config", p.config); !strings.Contains(stdout, want) {
					t.Errorf("%s: want %q:\n%s%s", change, want, stdout, stderr)
				}
			}
		})
	}
}

const guestConfig = "auth:\n  providers:\n    - issuer: https://idp.example\n      audiences: api\n      claims: {workspaces: groups}\n"

func TestAGuestWithManyGroupsSurvivesAKeyRotation(t *testing.T) {
	t.Parallel()
	p := newFakeProvider(t, guestConfig)
	g := launchDev(t, t.TempDir(), "--config", p.config)
	var groups strings.Builder
	for i := range 150 {
		fmt.Fprintf(&groups, `"%070d",`, i)
	}
	guest := `{"aud": "api", "sub": "jo_example.com#EXT#@t.example.com", "groups": [` + groups.String() + `"Domain Users", "shop"]}`
	token := p.sign(t, "first", guest)
	if len(token) < 15_000 {
		t.Fatalf("the token has only %d bytes", len(token))
	}
	send := []string{"send", "--addr", g.grpc, "--to", "gu::shop", "--text", "hello", "--timeout", "60s", "--token"}
	succeed(t, nil, append(send, token)...)
	const id = "jo_example.com%23EXT%23@t.example.com"
	if _, _, stderr := command(nil, "", append(send, token, "--as", "us::jo::cli")...); !strings.Contains(stderr, "the token's user id is "+id) {
		t.Errorf("with another user id: %s", stderr)
	}

	// The stale token uses up the fetch. The client with the new key must get in all the same.
	if code, _, stderr := command(nil, "", append(send, p.sign(t, "stale", guest))...); code != 1 || !strings.Contains(stderr, "a key that the gateway does not have") {
		t.Errorf("a stale key: exit %d: %s", code, stderr)
	}
	p.kid.Store("second")
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	c, err := client.Connect(ctx, client.Options{Addr: g.grpc, Token: p.sign(t, "second", guest), Identity: client.User(id, "w"), Workspace: "shop"})
	if err != nil {
		t.Fatal(err)
	}
	_ = c.Close(ctx)
}

func TestDoctorFetchesTheKeysOfEachProvider(t *testing.T) {
	t.Parallel()
	p := newFakeProvider(t, guestConfig)
	providers := fmt.Sprintf("AETHER_AUTH_PROVIDERS=[{issuer: '%s', audiences: a}, {issuer: '%[1]s/typo', audiences: a, user_namespace: n}]", p.issuer)
	_, stdout, _ := command([]string{providers}, "", "doctor")
	if !strings.Contains(stdout, "identity: fetched the keys of "+p.issuer+"\n") || !strings.Contains(stdout, "discovery: the response is 404") {
		t.Error(stdout)
	}
}

func TestInspectNamesAProvidersFault(t *testing.T) {
	t.Parallel()
	p := newFakeProvider(t, guestConfig)
	slashed := "AETHER_AUTH_PROVIDERS=[{issuer: '" + p.issuer + "/', audiences: api}]"
	for change, want := range map[string]string{`{}`: "its iss claim matches no identity provider", `{"iss": "` + p.issuer + `/"}`: "they must match exactly"} {
		environ := []string{slashed, "AETHER_DATA_DIR=" + t.TempDir()}
		if code, stdout, stderr := command(environ, p.sign(t, "first", `{"aud": "api", "sub": "jo"}`, change), "token", "inspect"); code != 1 || !strings.Contains(stdout, want) {
			t.Errorf("%s: exit %d, want %q:\n%s%s", change, code, want, stdout, stderr)
		}
	}
}
