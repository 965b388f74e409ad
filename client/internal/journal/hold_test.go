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

func TestOnlyACallBelowTheOldestVersionIsHeld(t *testing.T) {
	for oldest, want := range map[int]bool{0: false, 2: false, 3: true} {
		r := New(Options{Assignment: &aetherv1.TaskAssignment{}, HandlerVersion: 3})
		r.version = 2
		r.RequireVersion(oldest)
		if got := r.held != nil; got != want {
			t.Errorf("with the oldest version %d, a call of version 2 is held: %v", oldest, got)
		}
	}
}
