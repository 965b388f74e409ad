//go:build integration

package limits

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// gapReader is a process that records its gap notices for one address.
type gapReader struct {
	*world.Host
	client *client.Client
	gaps   inbox[client.Gap]
}

func readGaps(w *world.World, g *world.Gateway, id client.Identity, address string) *gapReader {
	r := &gapReader{Host: w.Host("reader")}
	r.client = r.MustConnect(client.Options{
		Identity: id, Handler: func(context.Context, *client.Message) error { return nil },
		OnNotice: func(n client.Notice) {
			if gap, ok := n.(client.Gap); ok && gap.Topic == address {
				r.gaps.add(gap)
			}
		},
	}, g)
	return r
}

// A gap notice is repeated until the gateway knows that it has arrived (delivery rule C12).
func TestGapNoticeIsRepeatedUntilItHasArrived(t *testing.T) {
	t.Parallel()
	type scene struct {
		*gapReader
		w    *world.World
		send func()
	}
	cases := map[string]struct {
		before, after func(scene) // the loss is noticed
		repeated      bool
	}{
		"the client has vanished": {before: func(s scene) { s.Vanish() }, after: func(s scene) { s.send() }, repeated: true},
		"the gateway is killed while the notice is in flight": {
			before: func(s scene) { s.Stall(true) }, after: func(s scene) { s.w.Gateways[0].Kill(); s.Crash() }, repeated: true,
		},
		"the client acknowledges a later message": {after: func(s scene) { s.send(); time.Sleep(2 * time.Second); s.Crash() }},
		"the client closes":                       {after: func(s scene) { _ = s.client.Close(context.Background()) }},
		"the connection outlasts the keepalive":   {after: func(s scene) { time.Sleep(22 * time.Second); s.Crash() }},
	}
	for address, id := range map[string]client.Identity{agent("1").Address(): agent("1"), pool: client.Task(world.Workspace, "render")} {
		for name, c := range cases {
			t.Run(address+", "+name, func(t *testing.T) {
				inWorld(t, 2, func(t *testing.T, w *world.World) {
					sender := connect(t, w, w.Gateways[1], agent("sender"))
					s := scene{readGaps(w, w.Gateways[0], id, address), w, func() { sender.store(address, "a message") }}
					s.send()
					time.Sleep(5 * time.Second)
					since := time.Now()
					s.send()
					time.Sleep(time.Second)
					if c.before != nil {
						c.before(s)
					}
					w.Log.Drop()
					for partition := range int(w.Config.Streams.Partitions) {
						w.Log.LoseSince(partition, since)
					}
					time.Sleep(8 * time.Second)
					if got := s.gaps.has(1)(); got == c.repeated {
						t.Fatalf("the first session has the notice: %t", got)
					}
					c.after(s)
					time.Sleep(35 * time.Second)

					next := readGaps(w, w.Gateways[1], id, address)
					time.Sleep(time.Second)
					if got := next.gaps.has(1)(); got != c.repeated {
						t.Errorf("the next session has the notice: %t, want %t", got, c.repeated)
					}
				})
			})
		}
	}
}
