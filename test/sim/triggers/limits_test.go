//go:build integration

package triggers_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestBacklogLeavesRoomForChildren(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		text     string
		children int
	}{"new events": {"!", 2}, "retried events": {"fails", 1}} {
		t.Run(name, func(t *testing.T) {
			inShop(t, settings{"triggers": trigger("filter: order"), "tasks.max_open": "10"}, func(s *shop) {
				s.sendAll(slices.Repeat([]string{c.text}, 24)...)
				s.expectText(s.status().GetLastError(), "5 of its limit of 10 open tasks (tasks.max_open); a trigger stops at half")
				go s.connect(client.Task("w", "child")).Serve(s.ctx, sleeping(time.Second), client.ServeResumable())
				s.serve(func(ctx context.Context, call *client.Call) error {
					err := useDatabase(ctx, call)
					for n := 0; n < c.children && err == nil; n++ {
						_, err = call.Call(ctx, "tb::w::child", "")
					}
					if err != nil {
						return err
					}
					time.Sleep(2 * time.Second)
					return s.note("done")
				}, client.ServeAttempts(1), client.ServeConcurrency(64))
				time.Sleep(40 * time.Second)
				if c.text == "fails" {
					s.retryCalls(false)
				}
				s.expect(slices.Repeat([]string{"done"}, 24)...)
			})
		})
	}
}

func TestWaitingCallsDoNotCountAgainstTheHalf(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		limit, events, children int
		asks                    bool
	}{"timers": {100, 80, 2, false}, "questions in a full workspace": {6, 8, 3, true}} {
		t.Run(name, func(t *testing.T) {
			inShop(t, settings{"triggers": trigger("filter: order"), "tasks.max_open": fmt.Sprint(c.limit)}, func(s *shop) {
				wake, started := time.Now().Add(90*time.Second), min(c.events, c.limit)
				s.serve(func(ctx context.Context, call *client.Call) error {
					wait, err := client.RunStep(ctx, call, "plan", func(context.Context, *client.Call) (time.Duration, error) {
						return max(time.Until(wake), time.Second), nil
					})
					if err != nil {
						return err
					}
					if c.asks {
						_, err = call.Ask(ctx, "sure?", client.AskApprovers("maria"), client.AskTimeout(wait))
					} else {
						err = call.Sleep(ctx, wait)
					}
					if client.CodeOf(err) == client.CodeQuestionExpired {
						err = nil
					}
					children := make([]*client.Answer, c.children)
					for i := 0; i < c.children && err == nil; i++ {
						children[i], err = call.Call(ctx, "tb::w::child", "")
					}
					for i := 0; i < c.children && err == nil; i++ {
						_, err = children[i].Text(ctx)
					}
					if err != nil {
						return err
					}
					return s.note("done")
				}, client.ServeAttempts(1), client.ServeConcurrency(100))
				s.sendAll(slices.Repeat([]string{"!"}, c.events)...)
				time.Sleep(time.Minute)
				if n := len(s.calls()); n != started {
					s.t.Fatalf("%d calls have started, want %d", n, started)
				}
				s.expectRoomForTasks(c.limit / 2)
				time.Sleep(time.Until(wake) + 15*time.Second)
				if n, want := len(s.calls()), started*(1+c.children); n < want {
					s.t.Errorf("there are %d calls with the children, want %d", n, want)
				}
				_, err := s.sender.Call(s.ctx, "tb::w::child", "the children lock no other caller out")
				s.check(err)
				go s.connect(client.Task("w", "child")).Serve(s.ctx, func(context.Context, *client.Call) error { return nil })
				time.Sleep(15 * time.Second)
				s.expect(slices.Repeat([]string{"done"}, c.events)...)
			})
		})
	}
}

// expectRoomForTasks checks that another client can create exactly n tasks, and then cancels them.
func (s *shop) expectRoomForTasks(n int) {
	s.t.Helper()
	var ids []string
	for range n {
		id, err := s.sender.CreateTask(s.ctx, client.TaskSpec{Pool: "render", Workspace: "w"})
		s.check(err)
		ids = append(ids, id)
	}
	_, err := s.sender.CreateTask(s.ctx, client.TaskSpec{Pool: "render", Workspace: "w"})
	if client.CodeOf(err) != client.CodeQuotaExceeded {
		s.t.Errorf("task %d got %v, want a full quota", n+1, err)
	}
	for _, id := range ids {
		_, err := s.sender.CancelTask(s.ctx, id, "")
		s.check(err)
	}
}

func TestJoinUsesTheWholeLimit(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": joining["triggers"], "tasks.max_open": "4"}, func(s *shop) {
		s.sendAll("1", "2", "3", "4", "5")
		s.expectText(s.status().GetLastError(), "4 of its limit of 4 open tasks (tasks.max_open); a trigger with when_busy: join needs room")
	})
}

func TestOtherCallersCannotLockATriggerOut(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": keyed["triggers"], "tasks.max_open": "4"}, func(s *shop) {
		for range 4 {
			_, err := s.sender.Call(s.ctx, "tb::w::absent", "")
			s.check(err)
		}
		s.noteRequests()
		s.sendAll("1", "2")
		s.expect("1", "2")
	})
}

func TestCompletionEventOfAUserReachesOnlyTheUsersAgents(t *testing.T) {
	t.Parallel()
	for listed, want := range map[string][]string{"w::clerk": {"of a user", "next"}, "w::other": {"next"}} {
		inShop(t, settings{"triggers": trigger("when_busy: queue"), "auth.user_agents": listed}, func(s *shop) {
			s.noteRequests()
			to, _ := address.Event("w")
			s.Gateways[0].Core().Router.Emit(to, &envelope.Envelope{Source: "us::ann::tab", Workspace: "w", Payload: []byte("of a user")}, func(*wireerr.Error) {})
			time.Sleep(2 * time.Second)
			s.sendAll("next")
			s.expect(want...)
			list, err := s.admin.ListDeadLetters(s.ctx, &adminv1.ListDeadLettersRequest{ErrorContains: "that user may not call the trigger's target"})
			s.check(err)
			s.expectText(fmt.Sprint(len(list.GetDeadLetters())+len(want)), "2")
		})
	}
}
