//go:build integration

package limits

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestTrackedSendTimesOutAfterThirtySeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sender, receiver := connect(t, w, w.Gateways[0], window(0)), connect(t, w, w.Gateways[1], agent("1"))
		m := message(receiver.address, "never acknowledged")
		m.Tracking = &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_FIRST}
		sent, answer := now(t), sender.post(m)
		sent.between(30*time.Second, 30*time.Second+trip, "the outcome", func() bool { return answer() != nil })
		if answer().GetReceipt().GetStatus() != aetherv1.SendReceipt_STATUS_TIMED_OUT {
			t.Errorf("the answer is %v", answer())
		}
	})
}

func TestTrackedSendWithoutSubscribersFailsAtOnce(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sender, m := connect(t, w, w.Gateways[0], window(0)), message("ga::w", "to all")
		m.Tracking = &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_ALL}
		sent, answer := now(t), sender.post(m)
		sent.within(atOnce, "the outcome", func() bool { return answer().GetReceipt().GetReason() == "no_eligible_subscribers" })
	})
}

func TestHalfCloseWaitsTwoSecondsForTrackedSends(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		sender, m := connect(t, w, w.Gateways[0], window(0)), message(agent("offline").Address(), "never acknowledged")
		m.Tracking = &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_FIRST}
		sender.post(m)
		check(t, sender.stream.CloseSend())
		now(t).between(2*time.Second, 2*time.Second+trip, "the stream ends", sender.end.has(1))
	})
}

func TestMessageIDIsRememberedForTenMinutesAlsoAfterARestart(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		g := w.Gateways[0]
		duplicate := func() bool {
			sender, m := connect(t, w, g, window(0)), message(agent("1").Address(), "once")
			defer sender.Crash()
			m.MessageId = "id"
			answer := sender.ask(m)
			if answer.GetReceipt() == nil {
				t.Fatalf("the answer is %v", answer)
			}
			return answer.GetReceipt().GetDuplicate()
		}
		forgotten := time.Now().Add(10 * time.Minute)
		if duplicate() {
			t.Fatal("the first send is a duplicate")
		}
		g.Kill()
		time.Sleep(time.Until(forgotten) - 10*time.Second)
		g.Start()
		g.AwaitReady(time.Minute)
		time.Sleep(time.Until(forgotten) - trip)
		if !duplicate() {
			t.Error("the gateway has forgotten the id")
		}
	})
}

func TestBlockedSubscriberDelaysNoOther(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		blocked(t, w, "blocked")
		sender, reader := connect(t, w, w.Gateways[0], window(0)), connect(t, w, w.Gateways[0], agent("reader"))
		var texts []string
		for i := range 50 {
			texts = append(texts, fmt.Sprint(i, strings.Repeat("x", 20_000)))
			sent := now(t)
			sender.post(message("ga::w", texts[i]))
			sent.within(trip, "the delivery", reader.received(texts...))
		}
	})
}

func TestCheckpointExpiresWithinASecondOfItsTime(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c, saved := w.Host("agent").MustConnect(client.Options{Identity: agent("1")}), now(t)
		check(t, c.SaveCheckpoint(t.Context(), "plan", []byte("step 1"), 5*time.Second))
		saved.between(4*time.Second, 6*time.Second, "the checkpoint expires", func() bool {
			keys, err := c.Checkpoints(t.Context(), "")
			check(t, err)
			return len(keys) == 0
		})
	})
}
