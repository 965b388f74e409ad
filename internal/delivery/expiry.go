package delivery

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/envelope"
)

// expired reports whether a message comes too late. Of a run of messages that
// retention has ended the reader is told once. The mailbox's lock is held.
func (in *Inbox) expired(v *envelope.View) bool {
	if v.ExpiresAtMS == 0 || in.Now == nil || !v.Expired(in.Now()) {
		in.inGap = false
		return false
	}
	if in.Expired != nil {
		in.Expired(v)
	}
	if in.Aged == nil || !in.Aged(v) {
		return true
	}
	in.moved = true // or the next session would be told again
	if in.inGap || in.unwanted != nil && in.unwanted(v) {
		return true
	}
	in.inGap = true
	m, gap := in.box, Gap{Topic: in.Address, Aged: true}
	if !m.deaf && !slices.Contains(m.aged, gap) {
		m.aged = append(m.aged, gap)
		m.signal()
	}
	return true
}
