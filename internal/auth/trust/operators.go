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

// Request is [auth.Verifier.VerifyRequest], with the additional errors of [Credentials.Revoked].
func (o Operators) VerifyRequest(ctx context.Context, request auth.Request) (*auth.Credential, error) {
	c, err := o.Verifier.VerifyRequest(ctx, request)
	if err != nil {
		return nil, err
	}
	if err := o.Trust.Revoked(c, ""); err != nil {
		return nil, err
	}
	return c, nil
}
