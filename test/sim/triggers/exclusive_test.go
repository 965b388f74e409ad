//go:build integration

package triggers_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// addToBasket sleeps between its read and its write, and notes the result.
func (s *shop) addToBasket(sleep time.Duration) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		basket, _, err := call.State().Get(ctx, "basket")
		if err != nil {
			return err
		}
		err = call.Sleep(ctx, sleep)
		if err != nil {
			return err
		}
		s.note("%s%s", basket, call.Text)
		return call.State().Put(ctx, "basket", append(basket, call.Text...))
	}
}

func (s *shop) call(text string, whenBusy client.WhenBusy) *client.Answer {
	s.t.Helper()
	answer, err := s.sender.Call(s.ctx, "tb::w::clerk", text, client.InConversation("c"), client.WithWhenBusy(whenBusy))
	s.check(err)
	time.Sleep(time.Second)
	return answer
}

func TestExclusiveCallsLoseNoItem(t *testing.T) {
	for name, c := range map[string]struct {
		ofCall, ofHandler client.WhenBusy
		want              string
	}{
		"queue loses one": {client.BusyQueue, "", "b"},
		"by the caller":   {client.BusyExclusive, "", "ab"},
		"by the handler":  {client.BusyQueue, client.BusyExclusive, "ab"},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, nil, func(s *shop) {
				s.serve(s.addToBasket(3*time.Second), client.ServeWhenBusy(c.ofHandler))
				s.call("a", c.ofCall)
				s.call("b", c.ofCall)
				s.expect("a", c.want)
			})
		})
	}
}

func TestCallWaitsForAnExclusiveOneUntilStop(t *testing.T) {
	inShop(t, settings{"tasks.retention": "1m"}, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			if call.Text != "ask" {
				return s.note("%s", call.Text)
			}
			_, err := call.Ask(ctx, "Sure?")
			return err
		})
		first, next := s.call("ask", client.BusyExclusive), s.call("next", "")
		time.Sleep(3 * time.Minute)
		s.expect()
		info, err := next.Task(s.ctx)
		s.check(err)
		s.expectText(info.QueueReason, first.ID)
		s.check(first.Cancel(s.ctx))
		s.expect("next")
	})
}

func TestExclusiveCallDoesNotWaitForItsAncestors(t *testing.T) {
	inShop(t, nil, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			if len(call.Text) == 3 {
				return s.note("innermost")
			}
			_, err := call.Relay(ctx, "tb::w::clerk", call.Text+".", client.InConversation("c"))
			return err
		}, client.ServeWhenBusy(client.BusyExclusive))
		s.call("", "")
		s.expect("innermost")
	})
}
