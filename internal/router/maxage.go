package router

import (
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
)

// limitAge lets a message expire with the retention of its address, unless it does
// before.
func (r *Router) limitAge(to address.Address, e *envelope.Envelope) {
	age := r.topics.MaxAge(to).Milliseconds()
	if age > 0 && (e.ExpiresAtMS == 0 || e.TimestampMS+age < e.ExpiresAtMS) {
		e.ExpiresAtMS, e.ByRetention = e.TimestampMS+age, true
	}
}
