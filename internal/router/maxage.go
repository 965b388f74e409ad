package router

import (
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
)

// maxAgeMS is the retention that is declared of an address; 0 if there is none.
func (r *Router) maxAgeMS(a address.Address) int64 {
	if s := r.topics.Of(a); s != nil {
		return s.MaxAge.Milliseconds()
	}
	return 0
}

// limitAge lets a message expire with the retention of its address, unless it does
// before.
func (r *Router) limitAge(to address.Address, e *envelope.Envelope) {
	if age := r.maxAgeMS(to); age > 0 && (e.ExpiresAtMS == 0 || e.TimestampMS+age < e.ExpiresAtMS) {
		e.ExpiresAtMS = e.TimestampMS + age
	}
}

// aged reports whether a message that has expired did so by the retention of its
// address, and not by a shorter time of its sender's.
func (r *Router) aged(v *envelope.View) bool {
	to, err := address.Parse(string(v.Topic))
	if err != nil {
		return false
	}
	age := r.maxAgeMS(to)
	return age > 0 && v.ExpiresAtMS-v.TimestampMS >= age
}
