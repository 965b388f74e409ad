package journal

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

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
