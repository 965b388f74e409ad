package config

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/router/topology"
)

const (
	providerExample = "[{issuer: 'https://login.example.com', audiences: [aether], workspaces: [demo]}]"
	ruleExample     = "[{when: {groups: engineering}, workspaces: [build]}]"
	// maxProviders bounds the key sets that a gateway refreshes.
	maxProviders = 64
)

// Provider is an OpenID Connect provider. Package auth defines what the options
// mean, and checks their values.
type Provider struct {
	Issuer    string
	Audiences []string
	Scopes    []string
	// JWKSURL replaces discovery. CAFile and TokenFile are for fetching the keys.
	JWKSURL, CAFile, TokenFile string
	// ClientID enables the console's sign-in, and Name labels its button.
	Name, ClientID, ClientSecretFile string
	// SignInParameters are added to the sign-in's authorization request.
	SignInParameters map[string][]string

	Kinds []string
	// UserNamespace is nil if the option is not set.
	UserNamespace   *string
	Claims          ProviderClaims
	WorkspacePrefix string
	Workspaces      []string
	Require         map[string][]string
	Rules           []ProviderRule
}

// ProviderClaims names the claims that hold the parts of an identity.
type ProviderClaims struct {
	User, Workspaces, Roles, RoleKeys, Kind, Impl, Spec string
}

// ProviderRule applies to the tokens whose claims match When.
type ProviderRule struct {
	When              map[string][]string
	Kind, Impl, Spec  string
	Workspaces, Roles []string
}

// AuthorizationServers returns the URLs of the issuers from which a client can
// get a token.
func (c *Config) AuthorizationServers() (issuers []string) {
	for i := range c.Auth.Providers {
		issuers = append(issuers, c.Auth.Providers[i].Issuer)
	}
	if c.Auth.JWKSURL != "" {
		issuers = append(issuers, cmp.Or(c.Auth.JWKSIssuer, c.Auth.Issuer))
	}
	return slices.DeleteFunc(issuers, func(s string) bool { return !strings.HasPrefix(s, "https://") && !strings.HasPrefix(s, "http://") })
}

// option is a named field of an entry: a *string, a *[]string or a *map[string][]string.
type option struct {
	name  string
	field any
}

func (p *Provider) options() []option {
	return []option{
		{"issuer", &p.Issuer},
		{"audiences", &p.Audiences},
		{"scopes", &p.Scopes},
		{"name", &p.Name},
		{"client_id", &p.ClientID},
		{"client_secret_file", &p.ClientSecretFile},
		{"sign_in_parameters", &p.SignInParameters},
		{"jwks_url", &p.JWKSURL},
		{"ca_file", &p.CAFile},
		{"token_file", &p.TokenFile},
		{"kinds", &p.Kinds},
		{"workspace_prefix", &p.WorkspacePrefix},
		{"workspaces", &p.Workspaces},
		{"require", &p.Require},
	}
}

func (c *ProviderClaims) options() []option {
	return []option{
		{"user", &c.User},
		{"workspaces", &c.Workspaces},
		{"roles", &c.Roles},
		{"role_keys", &c.RoleKeys},
		{"kind", &c.Kind},
		{"impl", &c.Impl},
		{"spec", &c.Spec},
	}
}

func (r *ProviderRule) options() []option {
	return []option{{"when", &r.When}, {"kind", &r.Kind}, {"impl", &r.Impl}, {"spec", &r.Spec}, {"workspaces", &r.Workspaces}, {"roles", &r.Roles}}
}

// parseProviders reads the entries of auth.providers.
func parseProviders(raw any) ([]Provider, error) {
	var providers []Provider
	if fs := entries(raw, providerExample, func(f *fields) { providers = append(providers, parseProvider(f)) }); len(fs) > 0 {
		return providers, fs
	}
	return providers, nil
}

func parseProvider(f *fields) (p Provider) {
	f.read(p.options())
	p.Kinds = keywords(p.Kinds)
	if f.values["issuer"] == nil {
		f.fault("issuer", topology.Missing, "is not set; expected the iss claim of the provider's tokens, such as https://login.example.com")
	}
	if f.values["audiences"] == nil {
		f.fault("audiences", topology.Missing, "is not set; expected the aud or client_id claim of the tokens that are meant for the gateway")
	}
	if s, ok := f.text("user_namespace", "a name"); ok {
		p.UserNamespace = &s
	}
	if claims := f.section("claims", "user, workspaces, roles, role_keys, kind, impl, spec"); claims != nil {
		claims.read(p.Claims.options())
		claims.end()
	}
	rules, _ := f.get("rules")
	for _, fault := range entries(rules, ruleExample, func(f *fields) {
		var r ProviderRule
		f.read(r.options())
		r.Kind = Keyword(r.Kind)
		p.Rules = append(p.Rules, r)
	}) {
		f.fault("rules"+fault.Path, fault.Code, "%s", fault.Text)
	}
	return p
}

// read sets the options that an entry has.
func (f *fields) read(options []option) {
	for _, o := range options {
		switch to := o.field.(type) {
		case *string:
			*to, _ = f.text(o.name, "one value")
		case *[]string:
			*to = f.list(o.name, "a value or a list of values")
		case *map[string][]string:
			*to = f.conditions(o.name)
		}
	}
}

// conditions reads a mapping from names, such as those of claims, to their values.
func (f *fields) conditions(name string) map[string][]string {
	section := f.section(name, "names with their values, such as {groups: engineering}")
	if section == nil {
		return nil
	}
	conditions := map[string][]string{}
	for _, claim := range slices.Sorted(maps.Keys(section.values)) {
		if printable(claim) != claim && len(claim) <= 80 || len(claim) > maxName {
			f.fault(name, topology.UnknownValue, "has %s; expected the name of a claim or parameter", describe(claim))
			continue
		}
		conditions[claim] = section.list(claim, "a value or a list of values")
	}
	return conditions
}

// checkProviders finds the conflicts between the sources of tokens.
func (c *Config) checkProviders(add func(key, format string, args ...any)) {
	const key = "auth.providers"
	if len(c.Auth.JWKSKinds) > 0 && c.Auth.JWKSURL == "" {
		add("auth.jwks_kinds", "needs auth.jwks_url")
	}
	if n := len(c.Auth.Providers); n > maxProviders {
		add(key, "has %d providers; the limit is %d", n, maxProviders)
		return
	}
	issuers := map[string]string{c.Auth.Issuer: "auth.issuer"}
	// unnamed is the first source of users whose namespace is not set.
	unnamed := ""
	if c.Auth.JWKSURL != "" {
		issuers[cmp.Or(c.Auth.JWKSIssuer, c.Auth.Issuer)] = "auth.jwks_url"
		if len(c.Auth.JWKSKinds) == 0 || slices.Contains(c.Auth.JWKSKinds, "user") {
			unnamed = "auth.jwks_url"
		}
	}
	for i := range c.Auth.Providers {
		p, name := &c.Auth.Providers[i], fmt.Sprintf("provider %d", i+1)
		if other, taken := issuers[p.Issuer]; taken {
			add(key, "%s has the same issuer as %s; each needs its own", name, other)
		}
		issuers[p.Issuer] = name
		switch {
		case p.UserNamespace != nil || len(p.Kinds) > 0 && !slices.Contains(p.Kinds, "user"):
		case unnamed != "":
			add(key, "%s needs a user_namespace, or its users could act as the users of %s with the same names; write user_namespace: '' if they are the same people", name, unnamed)
		default:
			unnamed = name
		}
	}
}

// providersText formats the providers in YAML's flow form, which parseProviders accepts.
func providersText(providers []Provider) string {
	if len(providers) == 0 {
		return ""
	}
	list := make([]string, len(providers))
	for i, p := range providers {
		if base, _, cut := strings.Cut(p.JWKSURL, "?"); cut || strings.Contains(base, "@") {
			p.JWKSURL = RedactURL(p.JWKSURL)
		}
		p.ClientSecretFile, p.TokenFile = input.SecretPath(p.ClientSecretFile), input.SecretPath(p.TokenFile)
		parts := optionsText(p.options())
		if p.UserNamespace != nil {
			parts = append(parts, "user_namespace: "+strconv.Quote(*p.UserNamespace))
		}
		if claims := optionsText(p.Claims.options()); len(claims) > 0 {
			parts = append(parts, "claims: "+braces(claims))
		}
		var rules []string
		for _, r := range p.Rules {
			rules = append(rules, braces(optionsText(r.options())))
		}
		if len(rules) > 0 {
			parts = append(parts, "rules: ["+strings.Join(rules, ", ")+"]")
		}
		list[i] = braces(parts)
	}
	return "[" + strings.Join(list, ", ") + "]"
}

// optionsText returns the options that are set, each as "name: value".
func optionsText(options []option) (parts []string) {
	add := func(name, value string, set bool) {
		if set {
			parts = append(parts, name+": "+value)
		}
	}
	for _, o := range options {
		switch v := o.field.(type) {
		case *string:
			add(o.name, strconv.Quote(*v), *v != "")
		case *[]string:
			add(o.name, quoted(*v), len(*v) > 0)
		case *map[string][]string:
			var conditions []string
			for _, claim := range slices.Sorted(maps.Keys(*v)) {
				conditions = append(conditions, strconv.Quote(claim)+": "+quoted((*v)[claim]))
			}
			add(o.name, braces(conditions), len(conditions) > 0)
		}
	}
	return parts
}

func braces(parts []string) string { return "{" + strings.Join(parts, ", ") + "}" }
