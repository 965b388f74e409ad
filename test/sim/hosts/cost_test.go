//go:build integration

package hosts

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/test/sim/world"
)

// The gateway's CPU time for a launch is mostly that of its round trips.
func TestLaunchRepeatsNoRead(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		const launches, seconds = 20, 4
		h := s.startHost("host", hostSetup{})
		time.Sleep(time.Minute)
		s.w.Database.TakeCalls()
		for _, specifier := range numbered("c", launches) {
			s.send("add", specifier)
			time.Sleep(seconds * time.Second / launches)
		}
		time.Sleep(time.Minute) // the agents close, and the gateway checks their backlogs twice
		calls := s.w.Database.TakeCalls()
		if h.handled.count() != launches || s.online("c0") {
			s.Fatalf("the agents have handled %v, and should have closed", h.handled.all())
		}
		for what, bounds := range map[string]struct{ least, most int }{
			"read a task":    {},                                     // the token is found in memory
			"read positions": {launches + 1, launches + seconds + 1}, // the second checks of one second share a read
			"read retries":   {},
			"count tasks":    {},                           // no default budget limits the launches for a program
			"save tasks":     {3 * launches, 3 * launches}, // as assigned, as running, and at the end

			"read a snapshot of keys": {},
		} {
			if n := calls[what]; n < bounds.least || n > bounds.most {
				s.Errorf("%d launches made the call %q %d times, want %d to %d", launches, what, n, bounds.least, bounds.most)
			}
		}
	})
}
