//go:build integration

package limits

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// answerLimit is the time before which an untracked send is answered, also during an outage.
	answerLimit = 6 * time.Second
	// recoveryLimit is the time within which delivery continues after the broker has returned.
	recoveryLimit = 15 * time.Second
)

var brokerFaults = map[string]func(w *world.World, on bool){
	"killed": func(w *world.World, on bool) {
		if w.Log.Refuse(on); on {
			w.Log.Drop()
		}
	},
	"frozen":           func(w *world.World, on bool) { w.Log.Stall(on) },
	"no confirmations": func(w *world.World, on bool) { w.Log.HoldConfirms(on) },
	"driver hangs":     func(w *world.World, on bool) { w.Log.Hang(on) },
}

func TestSendFailsWithinSixSecondsOfAnOutage(t *testing.T) {
	t.Parallel()
	for name, fault := range brokerFaults {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				// The first send with a message id also waits for a round trip through the log.
				plain, withID := connect(t, w, w.Gateways[0], window(0)), connect(t, w, w.Gateways[0], window(1))
				to := agent("1").Address()
				plain.store(to, "before")
				fault(w, true)
				for i := range 8 {
					sent, m := now(t), message(to, "during")
					m.MessageId = fmt.Sprint("id-", i)
					for _, answer := range []func() *down{plain.post(message(to, "during")), withID.post(m)} {
						sent.within(answerLimit-time.Millisecond, "the answer", func() bool { return answer() != nil })
						if !answer().GetError().GetRetryable() {
							t.Fatalf("the answer is %v, want a retryable error", answer())
						}
					}
					time.Sleep(1300 * time.Millisecond)
				}
				plain.wantOpen()
				withID.wantOpen()
			})
		})
	}
}

// The send first waits for a round trip through the log, and then for its confirmation.
func TestSendThatWaitsTwiceFailsWithinSixSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p, m := connect(t, w, w.Gateways[0], window(0)), message(agent("1").Address(), "text")
		m.MessageId = "id"
		w.Log.Stall(true)
		sent, answer, behind := now(t), p.post(m), p.post(message(m.GetTargetTopic(), "behind"))
		time.Sleep(4 * time.Second)
		w.Log.HoldConfirms(true)
		w.Log.Stall(false)
		sent.within(answerLimit-time.Millisecond, "the answers", func() bool { return answer() != nil && behind() != nil })
		for _, frame := range []*down{answer(), behind()} {
			if frame.GetError().GetCode() != "ERR_PUBLISH_FAILED" {
				t.Errorf("the answer is %v, want an unknown outcome", frame)
			}
		}
	})
}

// A session that has ended reads no sends, and its teardown waits for the broker and the database.
func TestStoppingGatewayLeavesNoSendWaitingForSixSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		g, to := w.Gateways[0], agent("1").Address()
		p := slowToEnd(t, w)
		time.Sleep(100 * time.Millisecond)
		var stopping sync.WaitGroup
		defer stopping.Wait()
		stopping.Go(func() { _ = g.Stop() }) // it cannot commit
		time.Sleep(10 * time.Millisecond)
		sent := now(t)
		p.post(message(to, "unread"))
		sent.within(answerLimit-time.Millisecond, "the stream ends", p.endedWith(codes.Unavailable))
	})
}

func TestKickLeavesNoSendWaitingForSixSeconds(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		operator, p := w.Operator(w.Gateways[0]), slowToEnd(t, w)
		sent := now(t)
		time.Sleep(4800 * time.Millisecond)
		var kicking sync.WaitGroup
		defer kicking.Wait()
		kicking.Go(func() { _, _ = operator.KickSession(t.Context(), &adminv1.KickSessionRequest{Target: p.address}) }) // its audit record fails
		sent.within(answerLimit-time.Millisecond, "the stream ends", p.end.has(1))
	})
}

// slowToEnd returns a session whose teardown is slow: it has just sent itself a message, and the
// broker and the database hang.
func slowToEnd(t *testing.T, w *world.World) *peer {
	p := connect(t, w, w.Gateways[0], agent("slow"))
	p.store(p.address, "stored")
	w.Gateways[0].FailStore(world.StoreHangs)
	w.Log.Stall(true)
	p.post(message(p.address, "live"))
	return p
}

// The longest outage lets each backoff reach its maximum.
func TestDeliveryContinuesWithinFifteenSecondsOfTheBroker(t *testing.T) {
	t.Parallel()
	for name, fault := range brokerFaults {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				sender := connect(t, w, w.Gateways[0], window(0))
				var receivers []*peer
				for i := range 8 { // on both gateways and all partitions
					receivers = append(receivers, connect(t, w, w.Gateways[i%2], agent(fmt.Sprint(i))))
				}
				for _, outage := range []time.Duration{time.Second, 12 * time.Second, 2 * time.Minute} {
					fault(w, true)
					for _, r := range receivers {
						sender.post(message(r.address, "during"))
					}
					time.Sleep(outage)
					fault(w, false)
					back := now(t)
					for _, r := range receivers {
						var text string
						back.within(recoveryLimit, "a receipt", func() bool {
							text = fmt.Sprint("after ", sender.requests)
							return sender.try(r.address, text) == ""
						})
						back.within(recoveryLimit, "the delivery", func() bool { return slices.Contains(r.texts(), text) })
						r.wantOpen()
					}
				}
			})
		})
	}
}

func TestSessionsAndSendsContinueWithoutTheDatabase(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]world.StoreFault{"down": world.StoreRefuses, "frozen": world.StoreHangs} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 1, func(t *testing.T, w *world.World) {
				g := w.Gateways[0]
				sender, receiver := connect(t, w, g, window(0)), connect(t, w, g, agent("1"))
				g.FailStore(fault)
				time.Sleep(30 * time.Second)
				sent := now(t)
				sender.store(agent("offline").Address(), "kept")
				sender.store(receiver.address, "live")
				sent.within(atOnce, "the delivery", receiver.received("live"))
				now(t).within(answerLimit, "a new session is rejected", connects(t, w, g, codes.Unavailable, agent("new")))
				g.FailStore(world.StoreHealthy)
				now(t).within(changeLimit, "a new session starts", connects(t, w, g, codes.OK, agent("new")))
			})
		})
	}
}

func TestSessionsOutliveARestartOfRedisAndNewOnesWaitFiveSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sessions := windows(t, w)
		w.Redis.Restart()
		// The five seconds begin with the next heartbeat.
		now(t).between(5*time.Second, 6*time.Second+trip, "a new session starts", connects(t, w, w.Gateways[0], codes.OK, agent("1")))
		for _, session := range sessions {
			session.wantOpen()
		}
	})
}
