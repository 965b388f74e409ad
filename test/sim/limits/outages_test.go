package limits

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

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
