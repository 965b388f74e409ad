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
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// useDatabase is a step that fails in the first attempt, unless the event is "!".
func useDatabase(ctx context.Context, call *client.Call) error {
	_, err := client.RunStep(ctx, call, "database", func(context.Context, *client.Call) (bool, error) {
		if call.Attempt == 1 && call.Text != "!" {
			return false, errors.New("the database is down")
		}
		return true, nil
	})
	return err
}

// fillBasket reads the basket, runs some operations, and adds the event. The event "?" notes the basket.
func (s *shop) fillBasket(operations ...client.CallHandler) {
	s.serve(func(ctx context.Context, call *client.Call) error {
		basket, _, err := call.State().Get(ctx, "basket")
		if err != nil || call.Text == "?" {
			return errors.Join(err, s.note("%s", basket))
		}
		if err := call.State().Put(ctx, "basket", append(basket, call.Text...)); err != nil {
			return err
		}
		for _, operation := range operations {
			if err := operation(ctx, call); err != nil {
				return err
			}
		}
		return nil
	}, client.ServeResumable(), client.ServeAttempts(1))
}

func (s *shop) expectBasket(want string) {
	s.t.Helper()
	time.Sleep(20 * time.Second)
	s.send("order", "?")
	s.expect(want)
}

func sleeping(d time.Duration) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error { return call.Sleep(ctx, d) }
}

func (s *shop) retryCalls(dryRun bool) (calls []*adminv1.RetriedCall) {
	s.t.Helper()
	for r := (&adminv1.RetryCallsRequest{DryRun: dryRun}); ; {
		page, err := s.admin.RetryCalls(s.ctx, r)
		s.check(err)
		calls, r.PageToken = append(calls, page.GetCalls()...), page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return calls
		}
		time.Sleep(time.Second)
	}
}

var keyed = settings{"triggers": trigger("key: subject")}

func TestRetryRepeatsEachFailedEventInOrder(t *testing.T) {
	t.Parallel()
	for _, whenBusy := range []string{"queue", "exclusive", "interrupt", "join"} {
		t.Run(whenBusy, func(t *testing.T) {
			inShop(t, settings{"triggers": trigger("key: subject, when_busy: " + whenBusy)}, func(s *shop) {
				s.fillBasket(useDatabase, sleeping(time.Second))
				for _, text := range []string{"!", "1", "2", "3"} {
					s.sendAll(text)
					time.Sleep(3 * time.Second)
				}
				for _, call := range slices.Concat(s.retryCalls(true), s.retryCalls(false)) {
					if !call.GetStartsAgain() || call.GetWarning() != "" {
						s.t.Errorf("got %v, want a call that starts again", call)
					}
				}
				s.expectBasket("!123")
			})
		})
	}
}

func TestRetryKeepsTheOrderAcrossPages(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.serve(func(_ context.Context, call *client.Call) error {
			if call.Attempt == 1 || call.Text == "" {
				return call.Fail("no")
			}
			return s.note("%s", call.Text)
		})
		s.sendAll("first")
		for n := range 100 {
			s.send(fmt.Sprint("other", n), "")
		}
		time.Sleep(time.Second)
		s.sendAll("last")
		s.retryCalls(false)
		s.expect("first", "last")
	})
}

func TestRetrySkipsAnOvertakenEvent(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(useDatabase)
		s.sendAll("1", "!", "2")
		first := s.retryCalls(false)[0]
		s.expectText(first.GetSkipped(), "a later event of its key has completed; `gateway tasks retry "+first.GetCallId())
		s.expectBasket("!2")
		_, err := s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: first.GetCallId(), Action: "retry"})
		s.check(err)
		s.expectBasket("!21")
	})
}

func TestLastRetryOverlapsAsAFirstAttemptDoes(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.fillBasket(useDatabase, func(ctx context.Context, call *client.Call) error {
			return call.Sleep(ctx, time.Duration(call.Attempt-1)*10*time.Second)
		})
		s.sendAll("1")
		s.retryCalls(false)
		s.sendAll("!")
		s.expectBasket("1")
	})
}

func TestRetryKeepsFinishedWork(t *testing.T) {
	t.Parallel()
	for name, work := range map[string]client.CallHandler{
		"send": func(ctx context.Context, call *client.Call) error {
			return call.Send(ctx, "k", "ag::w::other::1", nil)
		},
		"child": func(ctx context.Context, call *client.Call) error {
			_, err := call.Call(ctx, "tb::w::other", "")
			return err
		},
		"question": func(ctx context.Context, call *client.Call) error {
			_ = call.Timeout(ctx, "", time.Second, func(ctx context.Context) error {
				_, err := call.Ask(ctx, "Sure?")
				return err
			})
			return ctx.Err()
		},
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, keyed, func(s *shop) {
				s.fillBasket(work, useDatabase)
				s.sendAll("1", "2")
				s.expect()
				for _, dryRun := range []bool{true, false} {
					s.expectText(s.retryCalls(dryRun)[1].GetSkipped(), "could lose its writes of the state; see --accept-state-loss")
				}
				s.expectBasket("1")
			})
		})
	}
}

func TestRetryRepeatsNoLongSleepInVain(t *testing.T) {
	t.Parallel()
	inShop(t, keyed, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			if err := errors.Join(call.Sleep(ctx, 61*time.Second), useDatabase(ctx, call)); err != nil {
				return err
			}
			return s.note("reminded")
		}, client.ServeAttempts(1))
		s.sendAll("1")
		time.Sleep(65 * time.Second)
		s.retryCalls(false)
		s.expect("reminded")
	})
}

func TestRetriedCollectorReadsTheOtherFailedEvents(t *testing.T) {
	t.Parallel()
	inShop(t, joining, func(s *shop) {
		s.serve(func(ctx context.Context, call *client.Call) error {
			if err := useDatabase(ctx, call); err != nil {
				return err
			}
			return s.debounce(ctx, call)
		}, client.ServeAttempts(1))
		s.sendAll("a", "b", "c")
		s.retryCalls(false)
		s.expect("abc")
	})
}

func TestRetriedCollectorsKeepTheirEvents(t *testing.T) {
	t.Parallel()
	inShop(t, joining, func(s *shop) {
		s.fillBasket(s.debounce, useDatabase)
		s.sendAll("a", "b")
		s.expect("ab")
		s.sendAll("c", "d")
		s.expect("cd")
		s.retryCalls(false)
		time.Sleep(10 * time.Second)
		s.expect("ab", "cd")
		s.expectBasket("ac")
	})
}

func TestRetriedEventShiftsNoUnrecordedRead(t *testing.T) {
	t.Parallel()
	inShop(t, joining, func(s *shop) {
		s.sendAll("a", "!", "b")
		s.serve(func(ctx context.Context, call *client.Call) error {
			if err := useDatabase(ctx, call); err != nil {
				return err
			}
			events, err := call.Messages(ctx)
			time.Sleep(3 * time.Second)
			more, errMore := call.Messages(ctx)
			return errors.Join(err, errMore, s.note("%s", textOf(call, append(events, more...))))
		}, client.ServeAttempts(1))
		time.Sleep(2 * time.Second)
		s.retryCalls(false)
		s.expect("!b", "a")
	})
}
