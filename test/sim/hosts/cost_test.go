//go:build integration

package hosts

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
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

func TestLiveAgentsAddNoPeriodicList(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Idle: time.Hour}})
		time.Sleep(time.Minute) // some jobs begin only after the gateway has been up for a while
		listsWith := func(agents int) int {
			before := h.handled.count()
			s.send("add", numbered("c", agents)...)
			s.within(atOnce, "the messages", h.handled.has(before+agents))
			time.Sleep(5 * time.Second)
			s.w.Database.TakeCalls()
			time.Sleep(15 * time.Second) // a multiple of the interval of each periodic job
			return s.w.Database.TakeCalls()["list tasks"]
		}
		const moreThanAPage = 210
		if few, many := listsWith(1), listsWith(moreThanAPage); many > few {
			s.Errorf("the gateway reads %d lists of tasks with many live agents, and %d with one", many, few)
		}
	})
}
