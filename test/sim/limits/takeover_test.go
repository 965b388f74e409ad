//go:build integration

package limits

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The fence and the takeover count from the last heartbeat, which is at most this long ago.
const heartbeat = time.Second

func TestGatewayWithoutRedisEndsItsSessionsAfterFourSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		stale := connect(t, w, w.Gateways[0], agent("1"))
		w.Gateways[0].CutOffRedis(true)
		cut := now(t)
		cut.between(4*time.Second-heartbeat, 4*time.Second, "the session ends", stale.endedWith(codes.Unavailable))
		cut.between(5*time.Second-heartbeat, 5*time.Second+trip, "the identity is free", connects(t, w, w.Gateways[1], codes.OK, agent("1")))
		now(t).within(atOnce, "a new session is rejected", connects(t, w, w.Gateways[0], codes.Unavailable, agent("2")))
		w.Gateways[0].CutOffRedis(false)
		now(t).within(heartbeat, "a new session starts", connects(t, w, w.Gateways[0], codes.OK, agent("2")))
	})
}

func TestSendInFlightSurvivesTheLossOfItsGatewaysLeases(t *testing.T) {
	t.Parallel()
	for name, delayLog := range map[string]func(*world.World, bool){
		"stored":     func(w *world.World, on bool) { w.Log.HoldConfirms(on) },
		"not stored": func(w *world.World, on bool) { w.Log.Refuse(on); w.Log.Drop() },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				sender, receiver := w.Host("sender").MustConnect(client.Options{Identity: agent("1")}), connect(t, w, w.Gateways[1], agent("2"))
				send := func(text string) {
					_, err := sender.Send(t.Context(), receiver.address, []byte(text))
					check(t, err)
				}
				send("before")
				w.Gateways[0].CutOffRedis(true)
				time.Sleep(2500 * time.Millisecond)
				delayLog(w, true)
				time.AfterFunc(2*time.Second, func() { delayLog(w, false) })
				send("in flight")
				send("after")
				now(t).within(5*time.Second, "each message arrives once", receiver.received("before", "in flight", "after"))
			})
		})
	}
}

func TestIdentityIsFreeFiveSecondsAfterItsGatewayDies(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*world.Gateway){
		"killed": (*world.Gateway).Kill,
		"frozen": func(g *world.Gateway) { g.Stall(true) },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				connect(t, w, w.Gateways[0], agent("1"))
				resumable, sender := connect(t, w, w.Gateways[0], agent("2")), connect(t, w, w.Gateways[1], window(0))
				fault(w.Gateways[0])
				died := now(t)
				sender.store(resumable.address, "meanwhile")
				// A frozen gateway is asked to hand the session over, for half a second.
				resumed := connect(t, w, w.Gateways[1], agent("2"), resuming(resumable))
				died.within(500*time.Millisecond+atOnce, "a resumed session gets its backlog", resumed.received("meanwhile"))
				died.between(5*time.Second-heartbeat, 5*time.Second+trip, "the identity is free", connects(t, w, w.Gateways[1], codes.OK, agent("1")))
			})
		})
	}
}

func TestVanishedClientIsResumedAtOnceOrEndsWithinThirtySeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for _, g := range w.Gateways {
			old := connect(t, w, w.Gateways[0], agent(g.Name))
			old.Vanish()
			now(t).within(atOnce, "a resume on "+g.Name, connects(t, w, g, codes.OK, agent(g.Name), resuming(old)))
		}
		connect(t, w, w.Gateways[0], agent("1")).Vanish()
		vanished := now(t)
		time.Sleep(15 * time.Second)
		vanished.between(15*time.Second+atOnce, 30*time.Second, "the identity is free", connects(t, w, w.Gateways[1], codes.OK, agent("1")))
	})
}

func TestSDKLeavesAFrozenGatewayAfterFortyFiveSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := w.Host("agent").MustConnect(client.Options{Identity: agent("1")})
		first := c.Session().ID
		w.Gateways[0].Stall(true)
		now(t).within(45*time.Second+atOnce, "the next session", func() bool { id := c.Session().ID; return id != "" && id != first })
	})
}

func TestAcksSurviveAKillAfterAboutASecond(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sender, receiver := connect(t, w, w.Gateways[1], window(0)), connect(t, w, w.Gateways[0], agent("1"))
		sender.store(receiver.address, "done", "open")
		now(t).within(atOnce, "the delivery", receiver.received("done", "open"))
		receiver.write(&up{Payload: &aetherv1.UpstreamMessage_Ack{Ack: &aetherv1.DeliveryAck{UpTo: 1}}})
		time.Sleep(time.Second + atOnce)
		w.Gateways[0].Kill()
		time.Sleep(5 * time.Second)
		now(t).within(atOnce, "only the open message comes again", connect(t, w, w.Gateways[1], agent("1")).received("open"))
	})
}

func TestForwardingContinuesWithinAboutSixSeconds(t *testing.T) {
	const from = "ag::w::shop::main"
	o := world.Options{Gateways: 2, Settings: map[string]string{
		"routes": "[{name: orders, from: '" + from + "', to: 'ag::w::a::billing', principal: 'sv::router::main'}]",
	}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		// Only the first gateway runs, so it forwards.
		check(t, w.Gateways[1].Stop())
		time.Sleep(10 * time.Second)
		w.Gateways[1].Start()
		w.Gateways[1].AwaitReady(time.Minute)
		sender, receiver := connect(t, w, w.Gateways[1], window(0)), connect(t, w, w.Gateways[1], agent("billing"))
		sender.store(from, "before")
		now(t).within(time.Second, "the first forward", receiver.received("before"))
		w.Gateways[0].Kill()
		killed := now(t)
		sender.store(from, "after")
		killed.between(4*time.Second, 6*time.Second+atOnce, "the next forward", receiver.received("before", "after"))
	})
}

func TestIdentityOfADeadGatewayIsReportedOfflineWithinFiveSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		subject, asker := connect(t, w, w.Gateways[0], agent("1")), connect(t, w, w.Gateways[1], window(0))
		offline := func() bool {
			asked := len(asker.frames.all())
			asker.write(&up{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{ConnectionStatusRequest: &aetherv1.ConnectionStatusRequest{
				RequestId: "1", Principal: &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: subject.address},
			}}})
			time.Sleep(step / 2)
			return slices.ContainsFunc(asker.frames.all()[asked:], func(f *down) bool {
				return f.GetConnectionStatusResponse().GetOk() && !f.GetConnectionStatusResponse().GetConnected()
			})
		}
		w.Gateways[0].Kill()
		now(t).between(5*time.Second-heartbeat, 5*time.Second+trip, "the status", offline)
	})
}

func TestSessionListNamesAFrozenGatewayAfterOneAndAHalfSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		w.Gateways[1].Stall(true)
		now(t).between(1500*time.Millisecond, 1500*time.Millisecond+trip, "the list", func() bool {
			r, err := w.Operator(w.Gateways[0]).ListSessions(t.Context(), &adminv1.ListSessionsRequest{})
			check(t, err)
			return strings.Contains(strings.Join(r.GetUnanswered(), " "), w.Gateways[1].Name)
		})
	})
}
