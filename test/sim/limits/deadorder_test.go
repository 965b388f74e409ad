//go:build integration

package limits

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func (p *peer) stateOf(messageID string) aetherv1.MessageStatus_State {
	time.Sleep(time.Second) // a session must pause between these requests
	request := &aetherv1.MessageStatusRequest{RequestId: "status", MessageId: messageID}
	return exchange(p, &up{Payload: &aetherv1.UpstreamMessage_WhereIs{WhereIs: request}}, (*down).GetMessageStatus).GetState()
}

// As in the template app, an agent turns a user's message into a task. The quota stays full for longer than the
// message's retries. A page that has missed the notice asks for the status, perhaps after the restart that raises the quota.
func TestSenderLearnsOfAnOrderThatAFullQuotaHasDeadLettered(t *testing.T) {
	o := withSmallQuota()
	o.Settings["retry.max_attempts"] = "5"
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		const refused, unknown = aetherv1.MessageStatus_STATE_REFUSED, aetherv1.MessageStatus_STATE_UNKNOWN
		ctx, account := t.Context(), agent("account")
		withNotices := func(i *aetherv1.InitConnection) {
			i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:jobs"})
		}
		page := func(user string) *peer { return connect(t, w, w.Gateways[0], client.User(user, "1"), withNotices) }
		restart := func() {
			for _, g := range w.Gateways {
				check(t, g.Stop())
				g.Start()
				wantEqual(t, "the gateway is ready", g.AwaitReady(time.Minute), true)
			}
		}
		alice := page("alice")
		for _, id := range []string{"greeting", "order"} {
			m := message(account.String(), id)
			m.MessageId = id
			alice.ask(m)
		}
		free := occupy(t, w, world.Workspace, 120)
		var tasks inbox[string]
		w.Host("account").MustConnect(client.Options{Identity: account, Handler: func(ctx context.Context, m *client.Message) error {
			if string(m.Payload) != "order" {
				return nil
			}
			id, err := m.Client().CreateTask(ctx, client.TaskSpec{Pool: "worker", Type: "job", Key: m.Key(), Viewer: "alice"})
			if err == nil {
				tasks.add(id)
			}
			return err
		}}, w.Gateways[1])
		now(t).within(time.Minute, "the notice", alice.got(func(f *down) bool { return f.GetDeadLetter().GetMessageId() == "order" }))
		wantEqual(t, "the order", alice.stateOf("order"), refused)

		restart()
		alice = page("alice")
		wantEqual(t, "the order after a restart", alice.stateOf("order"), refused)
		wantEqual(t, "the handled message", alice.stateOf("greeting"), aetherv1.MessageStatus_STATE_ACKED)

		free()
		time.Sleep(11 * time.Minute) // a starting gateway no longer reads the messages into its cache
		restart()
		alice = page("alice")
		wantEqual(t, "the handled message outside the cache", alice.stateOf("greeting"), unknown)
		wantEqual(t, "the order outside the cache", alice.stateOf("order"), refused)
		wantEqual(t, "the order for another user", page("bob").stateOf("order"), unknown)

		queue := w.Gateways[0].Core().Router.DeadLetters()
		letters, _, err := queue.List(ctx, 0, 10, deadletter.Filter{ErrorContains: "storage quota"})
		if len(letters) != 1 {
			t.Fatalf("%d dead letters name the quota: %v", len(letters), err)
		}
		_, _, err = queue.Replay(ctx, letters[0].Position)
		check(t, err)
		now(t).within(time.Minute, "the task of the replayed order", tasks.has(1))
		wantEqual(t, "the order after its replay", alice.stateOf("order"), refused)
	})
}

// The SDK retries a throttled send, and a gateway may not have read the stored copy yet. A page that took the
// rejection for the message's end would show an accepted order as failed.
func TestThrottledSendDoesNotLookRefused(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		p := connect(t, w, w.Gateways[0], window(0), func(i *aetherv1.InitConnection) {
			i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:flow"}, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:outages"})
		})
		brokerFaults["killed"](w, true)
		for i, id := range []string{"first", "behind"} {
			m := message(agent("1").Address(), id)
			m.MessageId, m.Sequence = id, uint64(i+1)
			answer := p.post(m)
			now(t).within(answerLimit, "the answer", func() bool { return answer() != nil })
			wantEqual(t, "the throttled send", answer().GetError().GetDetails()["throttled_from"], "1")
			wantEqual(t, id, p.stateOf(id), aetherv1.MessageStatus_STATE_UNKNOWN)
		}
	})
}

func TestSendOverTheRateLimitLooksRefused(t *testing.T) {
	inWorldWith(t, world.Options{Gateways: 1, Settings: map[string]string{"rate.messages": "1"}}, func(t *testing.T, w *world.World) {
		p := connect(t, w, w.Gateways[0], window(0), func(i *aetherv1.InitConnection) {
			i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:flow"})
		})
		var answer func() *down
		for i := range 10 {
			m := message(agent("1").Address(), "hello")
			m.MessageId, m.Sequence = fmt.Sprint("message-", i), uint64(i+1)
			answer = p.post(m)
		}
		now(t).within(answerLimit, "the answer", func() bool { return answer() != nil })
		wantEqual(t, "the last send is throttled", answer().GetError().GetDetails()["throttled_from"] != "", true)
		wantEqual(t, "its status", p.stateOf("message-9"), aetherv1.MessageStatus_STATE_REFUSED)
	})
}
