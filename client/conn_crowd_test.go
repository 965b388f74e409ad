package client

import (
	"testing"
	"time"
)

func TestOnlyUsersWaitForTheOtherReconnectsOfTheirProcess(t *testing.T) {
	for name, identity := range map[string]Identity{"user": User("alice", "1"), "agent": Agent("demo", "echo", "1")} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, g *gateway) {
				o := g.options()
				o.Addr, o.AllowPlaintext, o.Identity = "passthrough:///crowded-"+name+":1", true, identity
				c, _ := g.connect(o, g.welcome)
				reconnects.add(o.Addr, maxReconnects)
				time.AfterFunc(time.Minute, func() { reconnects.add(o.Addr, -maxReconnects) })
				began := time.Now()
				g.cut()
				p := g.welcome()
				if took := time.Since(began); (took >= time.Minute) != (name == "user") {
					t.Errorf("it reconnected after %v", took)
				}
				g.close(c, p)
				time.Sleep(time.Minute)
				if n := reconnects.add(o.Addr, 0) + postponed.add(o.Addr, 0); n != 0 {
					t.Errorf("%d reconnects are still counted", n)
				}
			})
		})
	}
}

// Waiting for a place must not raise the backoff.
func TestUserTakesAFreePlaceSoon(t *testing.T) {
	const busy = 9 * time.Second
	bubble(t, func(t *testing.T, g *gateway) {
		o := g.options()
		o.Addr, o.AllowPlaintext, o.Identity = "passthrough:///briefly-crowded:1", true, User("alice", "1")
		c, _ := g.connect(o, g.welcome)
		reconnects.add(o.Addr, maxReconnects)
		time.AfterFunc(busy, func() { reconnects.add(o.Addr, -maxReconnects) })

		began := time.Now()
		g.cut()
		p := g.welcome()
		if late := time.Since(began) - busy; late < 0 || late > 300*time.Millisecond {
			t.Errorf("it reconnected %v after a place was free", late)
		}
		g.close(c, p)
	})
}
