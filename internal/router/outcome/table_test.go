package outcome

import (
	"cmp"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// gateways is a list of live gateways. The first is the test's own.
type gateways struct {
	live atomic.Pointer[[]presence.Instance]
}

func (g *gateways) set(ids ...string) {
	var list []presence.Instance
	for _, id := range ids {
		list = append(list, presence.Instance{ID: id})
	}
	g.live.Store(&list)
}

func (g *gateways) Self() presence.Instance { return (*g.live.Load())[0] }

func (g *gateways) Instances() ([]presence.Instance, bool) { return *g.live.Load(), true }

type results chan tracker.Outcome

func (r results) Conclude(o tracker.Outcome, _ bool) { r <- o }
func (r results) Settle(streams.Outcome)             { close(r) }

func view(t *testing.T, e *envelope.Envelope) *envelope.View {
	t.Helper()
	var v envelope.View
	if err := v.Parse(e.Append(nil)); err != nil {
		t.Fatal(err)
	}
	return &v
}

// Run sleeps until the distant deadline of another gateway's send. A new send must wake it, or it
// would miss the death of a participant.
func TestDeadGatewayIsNoticedWhileADistantTallyIsOpen(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var live gateways
		live.set("a", "b")
		table := New(Options{Origin: 1, Gateways: &live, Now: time.Now})
		go table.Run(t.Context())
		req := &Request{mode: tracker.All, kind: address.Shared, timeout: time.Hour, topic: "ga::w"}
		foreign := envelope.Envelope{Topic: req.topic, Origin: 2, Seq: 1, Tracking: req.wireMode(), UntilMS: time.Now().Add(time.Hour).UnixMilli()}
		table.CountReceivers(0, view(t, &foreign), []*Receiver{{}})
		synctest.Wait()

		s, got := table.NewSession(), make(results, 1)
		own := envelope.Envelope{Topic: req.topic, Origin: 1, Seq: 1}
		if err := cmp.Or(s.Acquire(req), table.Begin(0, &own, s, req, got)); err != nil {
			t.Fatal(err)
		}
		table.Confirm(Key{0, 1}, streams.Stored)
		table.CountReceivers(0, view(t, &own), []*Receiver{{}})[0].Cast(delivery.VoteAck, "")
		table.Tailed(0, view(t, &own))
		live.set("a")
		time.Sleep(2 * sweepInterval)
		select {
		case o := <-got:
			if o.State != tracker.Nacked || o.Reason != reasonGatewayLost || o.Acked != 1 || s.Available() != DefaultMaxInFlight {
				t.Errorf("got %+v with %d permits", o, s.Available())
			}
		default:
			t.Error("the send has no outcome")
		}
	})
}
