package session

import (
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// refusals counts rejected requests by error code. The map is filled once with every code, so it
// needs no lock.
type refusals map[wireerr.Code]*atomic.Uint64

func newRefusals() refusals {
	r := refusals{}
	for _, e := range wireerr.Table() {
		r[e.Code] = new(atomic.Uint64)
	}
	return r
}

func (r refusals) add(code wireerr.Code) {
	if n := r[code]; n != nil {
		n.Add(1)
	}
}

// Refusals returns the number of rejected requests by error code.
func (m *Manager) Refusals() map[string]uint64 {
	counts := make(map[string]uint64, len(m.refusals))
	for code, n := range m.refusals {
		counts[string(code)] = n.Load()
	}
	return counts
}
