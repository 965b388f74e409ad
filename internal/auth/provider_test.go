package auth

import (
	"context"
	"crypto"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/golang-jwt/jwt/v5"
	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// serveIssuer serves discovery and one key, and returns the issuer. change edits the discovery document.
func serveIssuer(t *testing.T, key map[string]any, change map[string]any) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		document := map[string]any{"keys": []any{key}}
		if r.URL.Path == discoveryPath {
			document = map[string]any{"issuer": "http://" + r.Host, "jwks_uri": "http://" + r.Host + "/keys"}
			maps.Copy(document, change)
		}
		_ = json.NewEncoder(w).Encode(document)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func signStock(t *testing.T, alg string, pair crypto.Signer, issuer string, more jwt.MapClaims) string {
	t.Helper()
	claims := jwt.MapClaims{"iss": issuer, "aud": "api", "sub": "jo", "exp": now.Add(time.Hour).Unix()}
	maps.Copy(claims, more)
	token := jwt.NewWithClaims(methods[alg], claims)
	token.Header["kid"] = "k"
	return must[string](t)(token.SignedString(pair))
}

func TestProvidersHaveTheirOwnKeysAndUsers(t *testing.T) {
	t.Parallel()
	first, second := pairs()[RS256], newPair(t, ES256)
	a, b := serveIssuer(t, published("k", first), nil), serveIssuer(t, published("k", second), nil)
	v, own := setup(t, func(o *Options) {
		o.Providers = []*Provider{
			must[*Provider](t)(NewProvider(ProviderOptions{Keys: JWKSOptions{Issuer: a}, Audiences: []string{"api"}})),
			must[*Provider](t)(NewProvider(ProviderOptions{Keys: JWKSOptions{Issuer: b}, Audiences: []string{"api"}, UserNamespace: "b"})),
		}
	})
	for token, user := range map[string]string{
		signStock(t, RS256, first, a, nil):                          "jo",
		signStock(t, PS256, first, a, nil):                          "jo",
		signStock(t, ES256, second, b, nil):                         "b:jo",
		signStock(t, RS256, first, a, jwt.MapClaims{"sub": "b:jo"}): "b%3Ajo",
		mint(t, own, agentClaims()):                                 "",
	} {
		if c, err := v.Verify(context.Background(), token); err != nil || c.User != user || c.Withdrawn() {
			t.Errorf("want the user %q: %v, %v", user, c, err)
		}
	}
	forOwn := jwt.MapClaims{"aud": DefaultAudience, "kind": KindOperator}
	assertRejected(t, v, "another provider's issuer", signStock(t, ES256, newPair(t, ES256), b, nil), ErrSignature)
	assertRejected(t, v, "another provider's key", signStock(t, ES256, second, a, nil), ErrAlgorithm)
	assertRejected(t, v, "the gateway's issuer", signStock(t, RS256, first, DefaultIssuer, forOwn), ErrUnknownKey)
	assertRejected(t, v, "an operator", signStock(t, RS256, first, a, jwt.MapClaims{"kind": KindOperator}), ErrKind)
	assertRejected(t, v, "expired", signStock(t, RS256, first, a, jwt.MapClaims{"exp": now.Add(-time.Minute).Unix()}), ErrExpired)
	assertRejected(t, v, "no expiry", signStock(t, RS256, first, a, jwt.MapClaims{"exp": nil}), ErrNoExpiry)
	assertRejected(t, v, "early", signStock(t, RS256, first, a, jwt.MapClaims{"nbf": now.Add(time.Minute).Unix()}), ErrNotYetValid)
}

func TestDiscoveryErrorsNameTheCause(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]map[string]any{
		"they must match exactly":     {"issuer": "https://other.example"},
		"not an OpenID configuration": {"jwks_uri": nil},
		"must begin with https://":    {"jwks_uri": "ftp://localhost/keys"},
	} {
		issuer := serveIssuer(t, published("k", pairs()[EdDSA]), change)
		keys := must[*JWKS](t)(NewJWKS(JWKSOptions{Issuer: issuer, Discover: true}))
		if err := keys.Fetch(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestJWKSKinds(t *testing.T) {
	t.Parallel()
	pair := pairs()[EdDSA]
	keys := must[*JWKS](t)(NewJWKS(JWKSOptions{URL: serveIssuer(t, published("k", pair), nil), Kinds: []string{KindUser}}))
	v, own := setup(t, func(o *Options) { o.Keys = Sources{o.Keys, keys} })
	assertRejected(t, v, "operator", signStock(t, EdDSA, pair, DefaultIssuer, jwt.MapClaims{"aud": DefaultAudience, "kind": KindOperator}), ErrKind)
	user := signStock(t, EdDSA, pair, DefaultIssuer, jwt.MapClaims{"aud": DefaultAudience, "kind": KindUser, "user": "jo"})
	for _, token := range []string{user, mint(t, own, agentClaims())} {
		if _, err := v.Verify(t.Context(), token); err != nil {
			t.Error(err)
		}
	}
}

func mapper(t testing.TB, o ProviderOptions) *Provider {
	t.Helper()
	o.Keys.Issuer, o.Audiences = "https://idp.example", []string{"api"}
	p, err := NewProvider(o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

var ruled = ProviderOptions{
	Kinds: []string{KindUser, KindOperator, KindService}, Workspaces: []string{"all"},
	Rules: []Rule{
		{When: Conditions{"groups": {"admins"}, "scope": {"admin"}}, Kind: KindOperator},
		{When: Conditions{"groups": {"admins", "bots"}, "bot": {"true"}}, Kind: KindService, Impl: "bot", Spec: "*", Workspaces: []string{"*"}},
		{When: Conditions{"groups": {"team-*"}}, Workspaces: []string{"teams"}, Roles: []string{"member"}},
	},
}

// staffed gives all staff workspaces in each of the three ways, and has viewers.
var staffed = ProviderOptions{
	Kinds: []string{KindUser, KindViewer}, Workspaces: []string{"demo2"}, Claims: ClaimNames{Workspaces: "teams", Kind: "kind"},
	Rules: []Rule{
		{When: Conditions{"groups": {"*"}}, Workspaces: []string{"before"}, Roles: []string{"staff"}},
		{When: Conditions{"groups": {"desk"}}, Kind: KindViewer, Workspaces: []string{"demo"}},
		{When: Conditions{"groups": {"trainees"}}, Kind: KindViewer},
		{When: Conditions{"groups": {"*"}}, Workspaces: []string{"after"}},
	},
}

func TestMapping(t *testing.T) {
	t.Parallel()
	groups := ProviderOptions{Claims: ClaimNames{Workspaces: "groups", Roles: "roles"}}
	email := ProviderOptions{Claims: ClaimNames{User: "email"}}
	for name, tt := range map[string]struct {
		o       ProviderOptions
		payload string // members besides aud and sub, which they may replace
		want    string // kind, user or impl, workspaces, roles
		err     error
	}{
		"a string for a list":       {o: groups, payload: `"groups": "a", "roles": "r"`, want: "user jo a r"},
		"groups that are no names":  {o: groups, payload: `"groups": ["Domain Users", "*", "", "a::b", "receiver0", null, {}, "b", 7, "b"]`, want: "user jo 7,b "},
		"claims that are not named": {o: ProviderOptions{Workspaces: []string{"demo"}}, payload: `"workspaces": ["secret"], "roles": "r", "": "secret"`, want: "user jo demo "},
		"only a star":               {o: groups, payload: `"groups": "*"`, want: "user jo  "},
		"a foreign viewer":          {payload: `"kind": "viewer"`, want: "user jo  "},
		"an allowed viewer":         {o: ProviderOptions{Kinds: []string{KindViewer}, Claims: groups.Claims}, payload: `"kind": "viewer", "groups": "w"`, want: "viewer  w "},
		"a foreign kind claim":      {payload: `"kind": "account#v2", "user": {"a": 1}, "impl": "a b", "roles": null`, want: "user jo  "},
		"a numeric name":            {payload: `"sub": 12345678901234567890123`, want: "user 12345678901234567890123  "},
		"client_id without aud":     {payload: `"aud": null, "client_id": "api"`, want: "user jo  "},
		"client_id beside an aud":   {payload: `"aud": "other", "client_id": "api"`, err: ErrAudience},
		"no audience":               {payload: `"aud": []`, err: ErrAudience},
		"no name":                   {payload: `"sub": ""`, err: ErrClaims},
		"an unpaired surrogate":     {payload: `"sub": "\ud800"`, err: ErrClaims},
		"a time as text":            {payload: `"nbf": "1"`, err: ErrClaims},
		"an unverified address":     {o: email, payload: `"email": "a@b", "email_verified": false`, err: ErrRequirement},
		"a verified address":        {o: email, payload: `"email": "a@b", "email_verified": true`, want: "user a@b  "},
		"a missing requirement":     {o: ProviderOptions{Require: Conditions{"tid": {"*"}}}, payload: `"x": 1`, err: ErrRequirement},
		"all scopes":                {o: ProviderOptions{Scopes: []string{"openid", "a", "b", "api://x/.default"}}, payload: `"scope": "b a"`, want: "user jo  "},
		"a scope of Entra ID":       {o: ProviderOptions{Scopes: []string{"api://x/use"}}, payload: `"scp": "use"`, want: "user jo  "},
		"one scope of two":          {o: ProviderOptions{Scopes: []string{"a", "b"}}, payload: `"scope": "a ab"`, err: ErrRequirement},
		"no scope":                  {o: ProviderOptions{Scopes: []string{"api://x/email"}}, payload: `"x": 1`, err: ErrRequirement},
		"an allowed kind claim":     {o: ProviderOptions{Kinds: []string{KindAgent}, Claims: groups.Claims}, payload: `"kind": "agent", "impl": "i", "spec": "*", "groups": "w"`, want: "agent i w "},
		"no kind and no users":      {o: ProviderOptions{Kinds: []string{KindOperator}}, payload: `"": "operator"`, err: ErrKind},
		"a kind claim beside rules": {o: ruled, payload: `"kind": "operator", "": "operator"`, want: "user jo all "},
		"half a condition":          {o: ruled, payload: `"groups": ["admins", "team-a"], "scope": "openid administer"`, want: "user jo all,teams member"},
		"the first kind":            {o: ruled, payload: `"groups": "admins", "scope": "openid admin", "bot": true`, want: "operator  * "},
		"a viewer by a rule":        {o: staffed, payload: `"groups": "desk", "teams": "own"`, want: "viewer  demo staff"},
		"a viewer of nothing":       {o: staffed, payload: `"groups": "trainees", "teams": "own"`, err: ErrClaims},
		"a viewer by a claim":       {o: staffed, payload: `"kind": "viewer", "groups": "g", "teams": "own"`, want: "viewer  own staff"},
		"a claim without workspace": {o: staffed, payload: `"kind": "viewer", "groups": "g"`, err: ErrClaims},
		"a user beside viewers":     {o: staffed, payload: `"groups": "g", "teams": "own"`, want: "user jo after,before,demo2,own staff"},
		"all workspaces":            {o: ruled, payload: `"groups": "bots", "bot": true, "impl": "other"`, want: "service bot * "},
	} {
		m, err := mapper(t, tt.o).Map([]byte(`{"aud": "api", "sub": "jo", ` + tt.payload + `}`))
		c := m.Claims
		got := strings.Join([]string{c.Kind, c.User + c.Impl, strings.Join(c.Workspaces, ","), strings.Join(c.Roles, ",")}, " ")
		if !errors.Is(err, tt.err) || err == nil && got != tt.want {
			t.Errorf("%s: got %q, %v; want %q, %v", name, got, err, tt.want, tt.err)
		}
	}
}

func TestProviderOptionsAreChecked(t *testing.T) {
	t.Parallel()
	when := Conditions{"groups": {"g"}}
	_, err := NewProvider(ProviderOptions{
		Keys: JWKSOptions{Issuer: "login.example.com"}, Kinds: []string{"admin", KindAgent}, UserNamespace: "a:b", Workspaces: []string{"*"}, Require: Conditions{"tid": nil},
		WorkspacePrefix: "/aether/",
		Rules: []Rule{
			{Workspaces: []string{"w"}},
			{When: when, Kind: KindOperator},
			{When: when, Impl: "i"},
			{When: when, Workspaces: []string{"*"}},
			{When: when, Kind: KindAgent, Workspaces: []string{"*"}},
			{When: when, Kind: KindAgent},
		},
	})
	var got []string
	for line := range strings.SplitSeq(err.Error(), "\n") {
		option, _, _ := strings.Cut(line, ":")
		got = append(got, option)
	}
	want := []string{"issuer", "audiences", "kinds", "user_namespace", "workspaces", "workspace_prefix", "require", "rule 1", "rule 2", "rule 3", "rule 4", "rule 5"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s\n%v", diff, err)
	}
}

// Stored data depends on these ids.
func TestUserID(t *testing.T) {
	t.Parallel()
	for _, tt := range [][3]string{
		{"", "jo_example.com#EXT#@t.example.com", "jo_example.com%23EXT%23@t.example.com"},
		{"", "auth0|5f7c", "auth0|5f7c"},
		{"partner", "Jo Doe", "partner:Jo%20Doe"},
		{"", "jö\u3000%20:*>\x00", "jö%E3%80%80%2520%3A%2A%3E%00"},
		{"n", strings.Repeat("a", 1_000_000), "n:%%cdc76e5c9914fb9281a1c7e284d73e67f1809a48a497200e046d39ccc7112cd0"},
	} {
		if got := UserID(tt[0], tt[1]); got != tt[2] {
			t.Errorf("UserID(%q, %.40q) = %q, want %q", tt[0], tt[1], got, tt[2])
		}
	}
}

// An id is a valid segment, and it is injective because it can be decoded.
func FuzzUserID(f *testing.F) {
	for _, name := range []string{"jo", "a b", ":", "%%00", "n:x", "\u0085\u2028", strings.Repeat("#", 50)} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		if name == "" || !utf8.ValidString(name) {
			return
		}
		id := UserID("n", name)
		if err := address.ValidSegment(id); err != nil || strings.Contains(UserID("", name), ":") {
			t.Fatalf("%q: %v", id, err)
		}
		hashed := strings.HasPrefix(id, "n:%%") && len(name) > address.MaxSegmentBytes/3-1
		if decoded, _ := url.PathUnescape(id); decoded != "n:"+name && !hashed {
			t.Fatalf("%q became %q", name, id)
		}
	})
}

// No payload makes an operator unless it meets the rule.
func FuzzMapping(f *testing.F) {
	f.Add(`{"aud":"api","sub":"jo","groups":["admins"],"scope":"a admin"}`)
	f.Add(`{"aud":["api"],"sub":1,"kind":"operator","exp":1e400,"workspaces":["*"]}`)
	usersOnly, withRules := mapper(f, ProviderOptions{}), mapper(f, ruled)
	f.Fuzz(func(t *testing.T, payload string) {
		if m, err := usersOnly.Map([]byte(payload)); err == nil && (m.Claims.Kind != KindUser || m.Claims.coversAll()) {
			t.Fatalf("%+v", m)
		}
		if m, err := withRules.Map([]byte(payload)); err == nil && m.Claims.Kind == KindOperator && (len(m.Rules) == 0 || m.Rules[0] != 1) {
			t.Fatalf("%+v", m)
		}
	})
}

func TestARuleTakesARoleOnlyFromOneOrganisation(t *testing.T) {
	t.Parallel()
	const roles = "urn:zitadel:iam:org:project:roles"
	p := mapper(t, ProviderOptions{Workspaces: []string{"w"}, Rules: []Rule{{When: Conditions{roles + ".admin.17": {"*"}}, Roles: []string{"admin"}}}})
	for organisation, want := range map[string]int{"17": 1, "18": 0} {
		m, err := p.Map([]byte(`{"aud":"api","sub":"jo","exp":1,"` + roles + `":{"admin":{"` + organisation + `":"example.com"}}}`))
		if err != nil || len(m.Claims.Roles) != want {
			t.Errorf("organisation %s grants %q: %v", organisation, m.Claims.Roles, err)
		}
	}
}
