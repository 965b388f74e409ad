package auth

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
)

// Inspection is the content of a token, which may be invalid.
type Inspection struct {
	Header  json.RawMessage // a JSON object
	Payload json.RawMessage // a JSON object
	Claims  Claims          // the decoded payload
	// ClaimsErr is set if the claims cannot be decoded or describe no valid identity.
	ClaimsErr error
	// Provider is the Verifier's provider for the token's issuer, or nil. Claims is
	// then the result of Mapping, as far as that got.
	Provider *Provider
	Mapping  Mapping
	// Roles are those that permissions and handlers see.
	Roles *acl.Roles
	// Warnings say why the provider's claims of roles may not give what the operator expects.
	Warnings []string
	// Checked reports whether the token was verified. Err is the result.
	Checked bool
	Err     error
}

// Inspect decodes a token without trusting it, and also verifies it if v is not nil. It
// returns ErrTokenTooLarge or ErrMalformedToken if it cannot decode the token.
func Inspect(ctx context.Context, token string, v *Verifier) (*Inspection, error) {
	if err := checkForm(token); err != nil {
		return nil, err
	}
	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return nil, ErrMalformedToken
	}
	var in Inspection
	for i, to := range []*json.RawMessage{&in.Header, &in.Payload} {
		raw, err := base64.RawURLEncoding.DecodeString(parts[i])
		var object map[string]json.RawMessage
		if err != nil || json.Unmarshal(raw, &object) != nil || object == nil {
			return nil, ErrMalformedToken
		}
		*to = raw
	}
	if v != nil {
		in.Provider = v.providerOf(in.Payload)
	}
	if in.Provider != nil {
		in.Mapping, in.ClaimsErr = in.Provider.Map(in.Payload)
		in.Claims, in.Roles = in.Mapping.Claims, v.mappedRoles(in.Provider, &in.Mapping)
		in.Warnings = in.Provider.roleWarnings(in.Payload)
	} else {
		in.Claims, in.ClaimsErr = parseClaims(in.Payload)
		if in.ClaimsErr == nil {
			in.ClaimsErr = in.Claims.check()
		}
		in.Roles = in.Claims.ownRoles()
	}
	if v != nil {
		in.Checked = true
		_, in.Err = v.Verify(ctx, token)
	}
	return &in, nil
}

// roleWarnings reports each configured claim of roles that yields nothing, or one text that looks like a list.
func (p *Provider) roleWarnings(payload []byte) (warnings []string) {
	set, _ := parseClaimSet(payload) // Inspect has decoded it
	if name := p.o.Claims.Roles; name != "" {
		_, isText := set.find(name).(string)
		switch roles := set.values(name); {
		case len(set.keys(name)) > 0:
			warnings = append(warnings, fmt.Sprintf("the claim %s is an object, so it gives no roles; if its keys are the roles, name it in claims.role_keys", name))
		case len(roles) == 0:
			warnings = append(warnings, fmt.Sprintf("the claim %s is missing or empty, so it gives no roles", name))
		case isText && len(roles) == 1 && strings.ContainsAny(roles[0], ",; ["):
			warnings = append(warnings, fmt.Sprintf("the claim %s is one text, so it gives the one role %q; for several roles, the provider must send a list", name, roles[0]))
		}
	}
	if name := p.o.Claims.RoleKeys; name != "" && len(set.keys(name)) == 0 {
		warnings = append(warnings, fmt.Sprintf("the claim %s is missing or is not an object with keys, so it gives no roles", name))
	}
	return warnings
}
