//go:build integration

package sim

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// answerLimit is the time within which an untracked send is answered, also during an outage.
const answerLimit = 6 * time.Second

// probes is the workload of clients without an SDK, one for each gateway. They see the answers that
// an SDK hides by retrying.
type probes struct{ *run }

func newProbes(r *run) workload { return probes{r} }

func (l probes) start() {
	for _, g := range l.w.Gateways {
		l.clients.Go(func() {
			for n := 1; world.Sleep(l.work, time.Second); n++ {
				l.session(g, fmt.Sprint(g.Name, "-probe.", n))
			}
		})
	}
}

// session sends on one stream until that breaks.
func (l probes) session(g *world.Gateway, name string) {
	h := l.w.Host(name)
	defer h.Crash()
	defer context.AfterFunc(l.ctx, h.Crash)()
	stream, err := aetherv1.NewAetherGatewayClient(h.Dial(g, "")).Connect(h.Context())
	if err != nil {
		return
	}
	init := gatewaytest.AgentInit("w", "probe", g.Name)
	init.Credentials = map[string]string{"authorization": "Bearer " + l.w.Token(world.ClaimsOf(client.Agent("w", "probe", g.Name)))}
	_ = stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: init}}) // Recv reports a failure
	if first, err := stream.Recv(); err != nil || first.GetConnectionAck() == nil {
		return
	}

	var open sync.Map // the timers of the sends without an answer, by request id
	defer open.Range(func(_, timer any) bool { timer.(*time.Timer).Stop(); return true })
	l.clients.Go(func() {
		d := l.dice(name)
		for n := 1; world.Sleep(l.work, upTo(d, time.Second)) && h.Alive(); n++ {
			id, sent := fmt.Sprint(name, "-", n), time.Now()
			open.Store(id, time.AfterFunc(answerLimit, func() {
				if h.Alive() && l.timeline.count(sent, time.Now(), stalls) == 0 {
					l.violate("a send is answered in less than 6 s", "%s, sent at %s", id, clock(sent))
				}
			}))
			send := &aetherv1.SendMessage{TargetTopic: fmt.Sprint("ag::w::sink::", d.IntN(4)), Payload: []byte("probe"), RequestId: id, MessageId: oneOf(d, "", id)}
			if stream.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: send}}) != nil {
				return
			}
		}
	})
	for {
		frame, err := stream.Recv()
		if err != nil {
			return
		}
		id := frame.GetReceipt().GetRequestId() + frame.GetError().GetRequestId()
		if id == "" {
			continue
		}
		l.tally.add("answers to probes", 1)
		if timer, ok := open.LoadAndDelete(id); ok {
			timer.(*time.Timer).Stop()
		} else {
			l.violate("a send gets one answer", "%s got %v", id, frame)
		}
	}
}

func (probes) finished() bool { return true }

func (probes) check() {}
