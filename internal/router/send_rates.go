package router

import (
	"strconv"

	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Limit charges the sender's messages to an account, which the caller owns. It is called before the
// first Send. Without it, the sender has no rate limit.
func (s *Sender) Limit(a *limits.Account) { s.account = a }

// checkRates charges a send to the sender's rates, or throttles it. The sizes are checked first, so
// that a message which can never pass gets no retry delay.
func (s *Sender) checkRates(e *envelope.Envelope) *wireerr.Error {
	if s.account == nil {
		return nil
	}
	size := len(e.Payload) + len(e.Subject)
	for k, v := range e.Metadata {
		size += len(k) + len(v)
	}
	return s.Spend(e.Workspace, 1, size)
}

// Spend charges a request of a size in bytes as a share of a message, or throttles it. Only the
// goroutine that calls Send may call it.
func (s *Sender) Spend(workspace string, share float64, size int) *wireerr.Error {
	if s.account == nil {
		return nil
	}
	return Throttled(s.account.TakeShare(workspace, share, size))
}

// Throttled returns the client's error for a verdict of the rate limits, or nil if it allows the
// request.
func Throttled(v limits.Verdict) *wireerr.Error {
	if !v.Throttled {
		return nil
	}
	code := wireerr.RateLimited
	if v.Scope == limits.Workspace {
		code = wireerr.WorkspaceRateLimited
	}
	limit := strconv.FormatInt(int64(v.Limit), 10)
	return wireerr.New(code, "over the %s's limit of %s %s per second; the request had no effect", v.Scope, limit, v.Unit).
		After(v.RetryAfter).With("scope", v.Scope.String()).With("unit", v.Unit.String()).With("limit", limit)
}
