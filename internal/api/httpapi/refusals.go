package httpapi

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CountRefusal counts the error that answers the request of ctx. A request that fails because its
// client has hung up was not refused.
func CountRefusal(ctx context.Context, refusals wireerr.Counter, code wireerr.Code) {
	hungUp := errors.Is(context.Cause(ctx), context.Canceled)
	if entry, _ := wireerr.Lookup(code); !hungUp || entry.Fault != wireerr.Server {
		refusals.Add(code)
	}
}

// CountRefusal counts an error that the protocol reports by itself, without [Frontend.Reject].
func (c *Caller) CountRefusal(ctx context.Context, code wireerr.Code) {
	CountRefusal(ctx, c.s.Refusals, code)
}
