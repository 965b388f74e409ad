package auth

import (
	"slices"
	"strings"
	"testing"

	"github.com/golang-jwt/jwt/v5"
)

func TestRolesStayWithTheirTenant(t *testing.T) {
	t.Parallel()
	pair, longest := newPair(t, ES256), strings.Repeat("r", 128)
	issuers := map[string]string{"": serveIssuer(t, published("k", pair), nil), "partner": serveIssuer(t, published("k", pair), nil)}
	v, own := setup(t, func(o *Options) {
		for namespace, issuer := range issuers {
			o.Providers = append(o.Providers, must[*Provider](t)(NewProvider(ProviderOptions{
				Keys: JWKSOptions{Issuer: issuer}, Audiences: []string{"api"}, UserNamespace: namespace, Kinds: []string{KindUser, KindAgent},
				Workspaces: []string{"a", "b"}, Claims: ClaimNames{Roles: "roles"},
				Rules: []Rule{
					{When: Conditions{"groups": {"admins"}}, Workspaces: []string{"a"}, Roles: []string{"admin"}},
					{When: Conditions{"groups": {"*"}}, Roles: []string{"staff"}},
				},
			})))
		}
	})
	from := func(namespace string, claims jwt.MapClaims) string {
		return signStock(t, ES256, pair, issuers[namespace], claims)
	}
	agent := agentClaims()
	agent.Workspaces, agent.Roles = []string{"a"}, []string{"hr"}
	user := Claims{Kind: KindUser, User: "jo", Workspaces: []string{"a"}, ExpiresAt: agent.ExpiresAt, Roles: []string{"", "a\n", "\xff", longest + "r", longest, "All Staff", "All Staff"}}
	for name, c := range map[string]struct{ token, inA, inB string }{
		"a namespace":         {from("partner", jwt.MapClaims{"roles": []string{"hr", ""}}), "partner:hr", "partner:hr"},
		"a foreign namespace": {from("", jwt.MapClaims{"roles": []string{"partner:hr", "read:all", "partner"}}), "read:all,partner", "read:all,partner"},
		"rules":               {from("partner", jwt.MapClaims{"groups": "admins", "roles": "hr"}), "admin,staff,partner:hr", "staff,partner:hr"},
		"a provider's agent":  {token: from("", jwt.MapClaims{"kind": KindAgent, "impl": "i", "spec": "1", "roles": "hr"})},
		"an agent":            {token: mint(t, own, agent)},
		"invalid names":       {token: mint(t, own, user), inA: longest + ",All Staff"},
	} {
		credential := must[*Credential](t)(v.Verify(t.Context(), c.token))
		p, err := credential.Bind(credential.Identity("a"))
		inspected := must[*Inspection](t)(Inspect(t.Context(), c.token, v))
		for workspace, want := range map[string]string{"a": c.inA, "b": c.inB, "other": ""} {
			got := p.Roles.In(workspace)
			if err != nil || strings.Join(got, ",") != want || !slices.Equal(got, inspected.Roles.In(workspace)) {
				t.Errorf("%s, in %s: %q, %v", name, workspace, got, err)
			}
		}
	}
}
