//go:build integration

package triggers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
)

var joining = settings{"triggers": trigger("key: subject, when_busy: join")}

func originOf(t *client.Trigger) string {
	return fmt.Sprintf("{%s %s %s}", t.Name, t.Source, t.Subject)
}

func textOf(call *client.Call, events []client.Reply) string {
	text := call.Text
	for _, e := range events {
		text += e.Text
	}
	return text
}

// debounce reads events until none has come for five seconds.
func (s *shop) debounce(ctx context.Context, call *client.Call) (err error) {
	var batch []client.Reply
	for err == nil {
		err = call.Timeout(ctx, "", 5*time.Second, func(ctx context.Context) error {
			events, err := call.WaitForMessages(ctx)
			batch = append(batch, events...)
			return err
		})
	}
	if !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return s.note("%s", textOf(call, batch))
}

func TestBurstBecomesOneRun(t *testing.T) {
	inShop(t, joining, func(s *shop) {
		s.serve(s.debounce)
		s.sendAll("a", "b")
		s.sendAll("c")
		s.sendAll("d", "e")
		s.expect("abcde")
		calls := s.calls()
		for _, read := range calls[1:] {
			s.expectText(string(read.State)+": "+read.Reason, "completed: its event was read by the call "+calls[0].ID)
		}
		_, err := s.connect(client.Service("trigger", "a")).RetryTask(s.ctx, calls[1].ID)
		s.expectText(fmt.Sprint(err), "another call has read its event")
		s.sendAll("f")
		s.expect("f")
	})
}

func TestFailedCallKeepsWhatItHasRead(t *testing.T) {
	inShop(t, joining, func(s *shop) {
		s.sendAll("a", "b")
		s.serve(func(ctx context.Context, call *client.Call) error {
			events, err := call.Messages(ctx)
			if err == nil && call.Text == "a" && call.Attempt == 1 {
				time.Sleep(5 * time.Second)
				err = errors.New("no")
			}
			if err != nil {
				return err
			}
			return s.note("%s", textOf(call, events))
		})
		time.Sleep(2 * time.Second)
		s.sendAll("c", "d")
		s.expect("cd")
		_, err := s.connect(client.Service("trigger", "a")).RetryTask(s.ctx, s.calls()[0].ID)
		s.check(err)
		s.expect("ab")
	})
}

func TestUnrecordedReadConsumesNothing(t *testing.T) {
	inShop(t, joining, func(s *shop) {
		s.sendAll("a", "b", "c")
		s.serve(func(ctx context.Context, call *client.Call) error {
			events, err := call.Messages(ctx)
			again, errAgain := call.Messages(ctx)
			if call.Text == "a" {
				<-ctx.Done()
				return ctx.Err()
			}
			return errors.Join(err, errAgain, s.note("%s", textOf(call, append(events, again...))))
		})
		s.expect()
		_, err := s.connect(client.Service("trigger", "a")).CancelTask(s.ctx, s.calls()[0].ID, "")
		s.check(err)
		s.expect("bc")
	})
}

func TestTriggersWithOnePrincipalJoin(t *testing.T) {
	const shared = "from: 'event::w', call: 'tb::w::clerk', principal: 'sv::trigger::orders', when_busy: join"
	inShop(t, settings{"triggers": "[{name: paid, filter: paid, key: /id, " + shared + "}, {name: sent, filter: sent.*, key: subject.2, " + shared + "}]"}, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			events, err := call.WaitForMessages(ctx)
			if err != nil {
				return err
			}
			return s.note("%s %s %v", call.ContextID, call.Trigger.Name, originOf(events[0].Trigger))
		})
		s.send("paid", `{"id": 7}`)
		s.send("sent.8", "")
		s.expect()
		time.Sleep(time.Minute) // the call's own rechecks become rare
		s.send("sent.7", "")
		s.expect("7 paid {sent ag::w::shop::1 sent.7}")
	})
}

func TestEventsBeyondTheLimitRunNext(t *testing.T) {
	inShop(t, joining, func(s *shop) {
		const size = 256 << 10
		const fitting = store.MaxInputBytes / size
		s.sendAll(slices.Repeat([]string{string(make([]byte, size))}, 1+fitting)...)
		s.sendAll("beyond")
		s.serve(func(ctx context.Context, call *client.Call) error {
			if call.Text == "beyond" {
				return s.note("beyond")
			}
			for count := 0; ; {
				events, err := call.WaitForMessages(ctx)
				if client.CodeOf(err) == client.CodeCallLimit {
					return s.note("%d", count)
				}
				if err != nil {
					return err
				}
				count += len(events)
			}
		})
		s.expect(fmt.Sprint(fitting), "beyond")
	})
}
