//go:build integration

package limits

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/keepalive"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestStreamWithoutInitEndsAfterTenSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p, err := open(t, w, w.Gateways[0])
		check(t, err)
		go p.listen()
		now(t).between(10*time.Second, 10*time.Second+trip, "the stream ends", p.endedWith(codes.DeadlineExceeded))
	})
}

func TestTokenWarnsAfterThreeQuartersAndEndsWithinFiveSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		const life = 80 * time.Second
		issued := moment{t, time.Now().Truncate(time.Second)}
		claims := world.ClaimsOf(agent("1"))
		claims.IssuedAt, claims.ExpiresAt = issued.at, issued.at.Add(life)
		p, sender := connect(t, w, w.Gateways[0], agent("1"), withToken(w.Token(claims))), connect(t, w, w.Gateways[0], window(0))
		issued.between(life*3/4, life*3/4+tick+trip, "the warning", p.got(func(f *down) bool { return f.GetCredentialExpiring() != nil }))
		time.Sleep(time.Until(claims.ExpiresAt) - trip)
		p.wantOpen()
		time.Sleep(trip)
		sender.store(p.address, "too late")
		issued.within(life+5*time.Second, "the stream ends", p.endedWith(codes.Unauthenticated))
		if got := p.texts(); len(got) > 0 {
			t.Errorf("delivered after the expiry: %q", got)
		}
	})
}

// A proxy may close a connection that is idle for longer than the heartbeat interval.
func TestIdleStreamGetsAHeartbeatEveryFifteenSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p := connect(t, w, w.Gateways[0], agent("1"))
		time.Sleep(time.Second) // the frames of the handshake
		for range 3 {
			now(t).between(13*time.Second, 15*time.Second+trip, "a heartbeat", p.frames.has(len(p.frames.all())+1))
		}
	})
}

func TestClientMayPingEveryTenSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var conns []*grpc.ClientConn
		for _, every := range []time.Duration{10 * time.Second, 20 * time.Second, 30 * time.Second} {
			conn := w.Host("pinger").Dial(w.Gateways[0], "", grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: every, PermitWithoutStream: true}))
			conn.Connect()
			conns = append(conns, conn)
		}
		time.Sleep(5 * time.Minute)
		for i, conn := range conns {
			if state := conn.GetState(); state != connectivity.Ready {
				t.Errorf("connection %d is %v", i, state)
			}
		}
	})
}

// blocked connects an agent that does not read, and fills all buffers on the way to it.
func blocked(t *testing.T, w *world.World, id string, options ...option) (p *peer, backlog []string) {
	t.Helper()
	p, err := open(t, w, w.Gateways[0], grpc.WithStaticStreamWindowSize(1<<16), grpc.WithStaticConnWindowSize(1<<16))
	check(t, err)
	check(t, p.greet(w, agent(id), options...))
	for i := range 10 {
		backlog = append(backlog, fmt.Sprint(i, strings.Repeat("x", 100_000)))
	}
	connect(t, w, w.Gateways[0], agent("sender-"+id)).store(p.address, backlog...)
	return p, backlog
}

// In AUTO mode, too, no message that waits in a buffer counts as done (delivery rule A).
func TestBlockedStreamEndsAfterSixtySecondsAndKeepsItsBacklog(t *testing.T) {
	t.Parallel()
	for mode, options := range map[string][]option{"CLIENT": nil, "AUTO": {autoMode}} {
		t.Run(mode, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				began := now(t)
				_, backlog := blocked(t, w, "1", options...)
				time.Sleep(59 * time.Second)
				var next *peer
				began.between(60*time.Second-tick/2, 60*time.Second+2*tick, "the identity is free", func() bool {
					var err error
					next, err = dial(t, w, w.Gateways[0], agent("1"))
					return err == nil
				})
				go next.listen()
				now(t).within(atOnce, "the backlog", next.received(backlog...))
			})
		})
	}
}

func TestBlockedStreamDelaysNeitherAResumeNorAStop(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		old, backlog := blocked(t, w, "1")
		resumed := now(t)
		resumed.within(time.Second, "the resumed session gets the backlog", connect(t, w, w.Gateways[0], agent("1"), resuming(old)).received(backlog...))

		blocked(t, w, "2")
		reader, stopping := connect(t, w, w.Gateways[0], agent("3")), now(t)
		var stopped inbox[error]
		go func() { stopped.add(w.Gateways[0].Stop()) }()
		stopping.within(atOnce, "the request to reconnect", reader.got(func(f *down) bool {
			return f.GetSignal().GetType() == aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT
		}))
		// That is well within shutdown.timeout.
		stopping.within(9*time.Second, "the gateway stops", stopped.has(1))
		check(t, stopped.all()[0])
	})
}

// These are the rows of the table of AUTO mode that depend on time (delivery rule A).
func TestAutoModeCountsMessagesAsDoneAfterTheirTime(t *testing.T) {
	t.Parallel()
	cancel := func(p *peer) { p.cancel() }
	for name, c := range map[string]struct {
		pause time.Duration
		leave func(*peer)
		again []string
	}{
		"cancelled early": {time.Second - trip, cancel, []string{"old", "new"}},
		"cancelled late":  {2*time.Second + trip, cancel, []string{"new"}},
		"cut early":       {20*time.Second - trip, (*peer).Crash, []string{"old", "new"}},
		"cut late":        {20*time.Second + 2*tick, (*peer).Crash, []string{"new"}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				g := w.Gateways[0]
				sender, p := connect(t, w, g, window(0)), connect(t, w, g, agent("1"), autoMode)
				sender.store(p.address, "old")
				time.Sleep(c.pause)
				sender.store(p.address, "new")
				now(t).within(trip, "the delivery", p.received("old", "new"))
				c.leave(p)
				time.Sleep(atOnce)
				next := connect(t, w, g, agent("1"))
				sender.store(p.address, "last")
				now(t).within(atOnce, "the redelivery", next.received(append(c.again, "last")...))
			})
		})
	}
}

func TestEndedSessionIsResumableForTwoMinutes(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for pause, want := range map[time.Duration]bool{2*time.Minute - trip: true, 2*time.Minute + trip: false} {
			id := agent(fmt.Sprint(want))
			old := connect(t, w, w.Gateways[0], id)
			old.Crash()
			time.Sleep(pause)
			if got := connect(t, w, w.Gateways[1], id, resuming(old)).resumed; got != want {
				t.Errorf("resumed after %v: %v", pause, got)
			}
		}
	})
}

func TestStoppingGatewaySpreadsTheReconnects(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		var peers []*peer
		for i := range 20 {
			peers = append(peers, connect(t, w, w.Gateways[0], agent(fmt.Sprint(i))))
		}
		stopping, delays := now(t), map[int64]bool{}
		check(t, w.Gateways[0].Stop())
		for _, p := range peers {
			stopping.within(20*time.Second, "the stream ends", p.endedWith(codes.Unavailable))
			for _, frame := range p.frames.all() {
				if s := frame.GetSignal(); s.GetType() == aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT {
					delays[s.GetReconnectAfterMs()] = true
				}
			}
		}
		if len(delays) < len(peers)/4 {
			t.Errorf("%d clients got %d different delays", len(peers), len(delays))
		}
	})
}
