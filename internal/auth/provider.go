package auth

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ProviderOptions configure a [Provider].
type ProviderOptions struct {
	// Keys says where the keys are. Its Issuer is required. Without a URL, the
	// provider uses discovery.
	Keys JWKSOptions
	// Audiences are the accepted values of aud, or of client_id or azp in a token
	// without aud. One is required.
	Audiences []string
	// Scopes are the OAuth scopes that clients request. A user's token must have each,
	// apart from those that only configure a sign-in, such as openid.
	Scopes []string
	// Kinds are those that the provider may assert; empty means only users.
	Kinds []string
	// UserNamespace separates the provider's users from others; see [UserID].
	UserNamespace string
	Claims        ClaimNames
	// WorkspacePrefix selects the values of the workspaces claim, and is removed from them.
	WorkspacePrefix string
	// Workspaces are granted to every token but a viewer's.
	Workspaces []string
	// Require rejects the tokens that do not meet it.
	Require Conditions
	Rules   []Rule
}

// ClaimNames names the claims that hold the parts of an identity. RoleKeys names an object whose keys are roles.
// Workspaces, Roles and RoleKeys have no default, because users may control a claim that the operator has
// not chosen. User defaults to sub, and each of the others to its own name in lower
// case. Kind has no default if a rule sets a kind, so that a token cannot bypass the rules.
type ClaimNames struct {
	User, Workspaces, Roles, RoleKeys, Kind, Impl, Spec string
}

// Rule adds workspaces and roles to the tokens that meet its conditions. Of the
// matching rules with a Kind, only the first applies.
type Rule struct {
	When              Conditions
	Kind, Impl, Spec  string
	Workspaces, Roles []string
}

// Provider is an identity provider whose tokens need none of the gateway's own
// claims. It is safe for concurrent use.
type Provider struct {
	o    ProviderOptions
	keys *JWKS
}

// NewProvider checks the options, and reports each problem on a line of its own.
// It fetches nothing: the caller runs [JWKS.Watch] of [Provider.Keys].
func NewProvider(o ProviderOptions) (*Provider, error) {
	if len(o.Kinds) == 0 {
		o.Kinds = []string{KindUser}
	}
	n := &o.Claims
	n.User, n.Impl, n.Spec = cmp.Or(n.User, "sub"), cmp.Or(n.Impl, "impl"), cmp.Or(n.Spec, "spec")
	if !slices.ContainsFunc(o.Rules, func(r Rule) bool { return r.Kind != "" }) {
		n.Kind = cmp.Or(n.Kind, "kind")
	}
	var problems []error
	add := func(option string, err error) {
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", option, err))
		}
	}
	o.Keys.Discover = o.Keys.URL == ""
	keys, err := NewJWKS(o.Keys)
	switch {
	case o.Keys.Issuer == "":
		add("issuer", errors.New("must not be empty"))
	case o.Keys.Discover:
		add("issuer", err)
	default:
		add("jwks_url", err)
	}
	if len(o.Audiences) == 0 || slices.Contains(o.Audiences, "") {
		add("audiences", errors.New("must not be empty"))
	}
	add("scopes", checkScopeNames(o.Scopes))
	add("kinds", CheckKinds(o.Kinds))
	if ns := o.UserNamespace; ns != "" && (len(ns) > maxNamespace || UserID("", ns) != ns) {
		add("user_namespace", fmt.Errorf("must have at most %d bytes, without white space or any of %% : * # >", maxNamespace))
	}
	add("workspaces", checkWorkspaces(o.Workspaces))
	if o.WorkspacePrefix != "" && n.Workspaces == "" {
		add("workspace_prefix", errors.New("needs claims.workspaces, which names the claim with the workspaces"))
	}
	add("require", o.Require.check())
	for i := range o.Rules {
		add(fmt.Sprintf("rule %d", i+1), o.Rules[i].check(o.Kinds))
	}
	if len(problems) > 0 {
		return nil, errors.Join(problems...)
	}
	return &Provider{o: o, keys: keys}, nil
}

func (r *Rule) check(kinds []string) error {
	switch {
	case len(r.When) == 0:
		return errors.New("when is missing; expected claims with their values, such as {groups: engineering}")
	case r.Kind == "" && (r.Impl != "" || r.Spec != ""):
		return errors.New("impl and spec need a kind")
	case r.Kind == "":
		return cmp.Or(r.When.check(), checkWorkspaces(r.Workspaces))
	case !slices.Contains(kinds, r.Kind):
		return fmt.Errorf("kind %.64q is not in the provider's kinds", r.Kind)
	}
	// The placeholders stand for the parts that a token may supply.
	sample := Claims{Kind: r.Kind, Workspaces: r.Workspaces, Impl: cmp.Or(r.Impl, "x"), Spec: cmp.Or(r.Spec, "x"), User: "x"}
	if len(sample.Workspaces) == 0 && r.Kind != KindOperator {
		sample.Workspaces = []string{"x"}
	}
	return cmp.Or(r.When.check(), sample.check())
}

func checkWorkspaces(names []string) error {
	for _, name := range names {
		if err := address.ValidWorkspace(name); err != nil {
			return err
		}
	}
	return nil
}

// Issuer is the iss claim of the provider's tokens.
func (p *Provider) Issuer() string { return p.o.Keys.Issuer }

// Keys is the provider's key set.
func (p *Provider) Keys() *JWKS { return p.keys }
