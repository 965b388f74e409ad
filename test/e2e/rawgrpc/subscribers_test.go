//go:build integration

package rawgrpc

import (
	"fmt"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// recovery is the recovery time after a fault that docs/failures.md promises. For a broker
// restart, it counts from when the broker serves its streams.
const recovery = 15 * time.Second

// subscribers are readers of every kind, spread over the partitions, and one sender.
type subscribers struct {
	tb     testing.TB
	ws     string
	prober *peer
	takers map[string]*taker // by the address that reaches it
}

func subscribe(tb testing.TB, g *gateway, ws string) *subscribers {
	tb.Helper()
	s := &subscribers{tb: tb, ws: ws, takers: map[string]*taker{}}
	s.prober = connect(tb, g, bridge(ws, "prober"))
	for i := range 6 {
		id := agent(ws, "sub", fmt.Sprint(i))
		s.takers[id.name] = take(connect(tb, g, id, client(1000)))
	}
	for _, id := range []identity{user(ws+"-sub", "w", ws), uniqueTask(ws, "sub", "u")} {
		s.takers[id.name] = take(connect(tb, g, id, client(1000)))
	}
	s.takers["ga::"+ws] = take(connect(tb, g, agent(ws, "sub", "listener"), client(1000)))
	s.takers["tb::"+ws+"::sub"] = take(connect(tb, g, task(ws, "sub"), client(1000)))
	s.takers["event::"+ws] = take(connect(tb, g, engine(ws, ws), client(1000)))
	return s
}

// probe sends to every subscriber and waits until all have received it. It returns the time of the
// last delivery.
func (s *subscribers) probe(name string) (last time.Time) {
	s.tb.Helper()
	for to := range s.takers {
		m := chat(to, name+" to "+to)
		if to == "event::"+s.ws {
			m.MessageType = aetherv1.MessageType_MESSAGE_TYPE_EVENT
		}
		s.prober.insist(m)
	}
	for to, taker := range s.takers {
		if !testwait.Within(patience, func() bool { return taker.has(name + " to " + to) }) {
			s.tb.Errorf("%s: what was sent to %s does not come; its stream: %v", name, to, taker.ended())
			continue
		}
		taker.mu.Lock()
		if at := taker.at[name+" to "+to]; at.After(last) {
			last = at
		}
		taker.mu.Unlock()
	}
	return last
}

func (s *subscribers) once() {
	s.tb.Helper()
	for _, t := range s.takers {
		t.once(s.tb)
	}
}
