package config

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestProviders(t *testing.T) {
	t.Parallel()
	c := loadDev(t, `
auth:
  jwks_url: https://old.example/keys
  jwks_issuer: https://old.example
  jwks_kinds: [agent]
  providers:
    - issuer: https://a.example/
      audiences: 0123456789
      kinds: [user, operator]
      user_namespace: corp
      claims: {workspaces: "https://a.example/teams"}
      require: {email_verified: true}
      rules:
        - when: {realm_access.roles: [admin, 007]}
          kind: operator
    - {issuer: cluster, jwks_url: 'https://b.example/keys', audiences: [aether]}
`)
	corp := "corp"
	want := []Provider{{
		Issuer: "https://a.example/", Audiences: []string{"0123456789"}, Kinds: []string{"user", "operator"}, UserNamespace: &corp,
		Claims: ProviderClaims{Workspaces: "https://a.example/teams"}, Require: map[string][]string{"email_verified": {"true"}},
		Rules: []ProviderRule{{When: map[string][]string{"realm_access.roles": {"admin", "007"}}, Kind: "operator"}},
	}, {Issuer: "cluster", JWKSURL: "https://b.example/keys", Audiences: []string{"aether"}}}
	if diff := cmp.Diff(want, c.Auth.Providers); diff != "" || len(c.Notes()) > 0 {
		t.Error(diff, c.Notes())
	}
	if diff := cmp.Diff(want, loadDev(t, "", "AETHER_AUTH_PROVIDERS="+providersText(want)).Auth.Providers); diff != "" {
		t.Errorf("printed and set again: %s", diff)
	}
	if diff := cmp.Diff([]string{"https://a.example/", "https://old.example"}, c.AuthorizationServers()); diff != "" {
		t.Error(diff)
	}
}

func TestProviderProblems(t *testing.T) {
	t.Parallel()
	const a, b = "{issuer: 'https://a', audiences: x", "{issuer: 'https://b', audiences: x"
	for auth, want := range map[string]string{
		"providers: [{issuer: 'https://a'}]":                           "auth.providers[0].audiences (file FILE): is not set",
		"providers: [" + a + ", rules: [{when: {a: b}, role: c}]}]":    "auth.providers[0].rules[0].role (file FILE): is set to \"c\", but unknown option; did you mean roles?",
		"providers: {issuer: 'https://a'}":                             "has nested keys; expected a list",
		"providers: [" + a + "}, " + a + ", user_namespace: n}]":       "provider 2 has the same issuer as provider 1",
		"providers: [{issuer: aether, audiences: x}]":                  "provider 1 has the same issuer as auth.issuer",
		"providers: [" + a + "}, " + b + "}]":                          "provider 2 needs a user_namespace",
		"jwks_url: 'https://c', providers: [" + a + "}]":               "could act as the users of auth.jwks_url",
		"providers: [" + a + "}, " + b + ", user_namespace: ''}]":      "",
		"providers: [" + a + "}, " + b + ", kinds: [agent, service]}]": "",
		"jwks_kinds: [user]":                                           "needs auth.jwks_url",
	} {
		got := strings.Join(problemsOf(t, Options{Mode: Dev, File: writeFile(t, "auth: {"+auth+"}")}), "\n")
		if !strings.Contains(got, want) || (got == "") != (want == "") || strings.Contains(got, "\n") {
			t.Errorf("%s: got %q, want %q", auth, got, want)
		}
	}
}
