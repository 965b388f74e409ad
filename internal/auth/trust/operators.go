package trust

import (
	"context"

	"github.com/aether-gateway/gateway/internal/auth"
)

// Operators verifies the credentials of calls that claim no identity, and checks them for
// revocation. It is safe for concurrent use.
type Operators struct {
	Verifier *auth.Verifier
	Trust    *Credentials
}

// Shown is [auth.Verifier.Shown], with the additional errors of [Credentials.Revoked].
func (o Operators) Shown(ctx context.Context, shown auth.Shown) (*auth.Credential, error) {
	c, err := o.Verifier.Shown(ctx, shown)
	if err != nil {
		return nil, err
	}
	if err := o.Trust.Revoked(c, ""); err != nil {
		return nil, err
	}
	return c, nil
}
