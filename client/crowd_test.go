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
				countReconnects(o.Addr, maxReconnects)
				time.AfterFunc(time.Minute, func() { countReconnects(o.Addr, -maxReconnects) })
				began := time.Now()
				g.cut()
				p := g.welcome()
				if took := time.Since(began); (took >= time.Minute) != (name == "user") {
					t.Errorf("it reconnected after %v", took)
				}
				g.close(c, p)
				time.Sleep(time.Minute)
				if n := countReconnects(o.Addr, 0); n != 0 {
					t.Errorf("%d reconnects are still counted", n)
				}
			})
		})
	}
}
