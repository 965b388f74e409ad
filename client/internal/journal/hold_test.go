package journal

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestTheFirstHoldIsShortAfterManyTurnsAndReruns(t *testing.T) {
	const lastBegin = 100
	for _, turn := range []uint64{lastBegin + 1, lastBegin + maxReruns + 1} {
		r := New(Options{Assignment: &aetherv1.TaskAssignment{Turn: turn}})
		r.fit = &fit{lastBegin: &entry{Turn: lastBegin, Build: build()}}
		r.hold("the handler returns", nil, nil)
		if ms := r.held.wait.GetWaitSpec().GetTimeoutMs(); ms > 2000 {
			t.Errorf("turn %d: a gateway of 0.4.0 would wait for %d ms", turn, ms)
		}
	}
}
