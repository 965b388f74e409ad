//go:build integration

package limits

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

var sleeper = agent("sleeper")

func TestBacklogOutlastsItsStream(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		ctx, operator, began := s.t.Context(), s.Operator(s.Gateways[1]), time.Now()
		s.send(sleeper.Address(), 600, 10)
		s.send(agent("other").Address(), 1, 10, client.WithMessageID("wanted"))
		s.turn()

		needed, _, err := s.Gateways[1].Core().Router.NeedConsumers(ctx, []string{sleeper.Address()})
		wantEqual(s.t, "the agent needs a launch", err == nil && needed[sleeper.Address()], true)
		peeked, err := operator.PeekMail(ctx, &adminv1.PeekMailRequest{Address: sleeper.Address(), PageSize: 7})
		check(s.t, err)
		wantEqual(s.t, "the peeked messages", len(peeked.GetMessages()), 7)
		time.Sleep(time.Minute) // the index forgets the ids
		found, err := operator.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: "wanted"})
		check(s.t, err)
		wantEqual(s.t, "the found messages", len(found.GetMessages()), 1)
		backlogs, err := operator.ListBacklogs(ctx, &adminv1.ListBacklogsRequest{Prefix: sleeper.Address()})
		check(s.t, err)
		wantEqual(s.t, "the backlog in "+backlogs.String(), strings.Contains(backlogs.String(), ":600"), true)

		// A replay from an early time must not begin at the first message that the log still has.
		s.send(sleeper.Address(), 1, 10)
		_, err = operator.ReplayMail(ctx, &adminv1.ReplayMailRequest{Address: sleeper.Address(), Start: &adminv1.ReplayMailRequest_SinceMs{SinceMs: began.UnixMilli()}})
		check(s.t, err)
		_, err = operator.SkipMail(ctx, &adminv1.SkipMailRequest{Address: agent("other").Address(), Extent: &adminv1.SkipMailRequest_All{All: true}})
		check(s.t, err)
		s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(0, 600)+" 0", false)
		s.wantNothingLeft()
	})
}

func TestReplayOfFinishedMessagesIsCopiedAfterTheirRound(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		began := time.Now()
		s.send(sleeper.Address(), 10, 10_000)
		s.leave(s.read(client.Options{Identity: sleeper}))
		check(s.t, s.churn(streamBytes*7/10))
		wantEqual(s.t, "the copies of finished messages", s.copyBytes(), 0)
		_, err := s.Operator(s.Gateways[1]).ReplayMail(s.t.Context(), &adminv1.ReplayMailRequest{
			Address: sleeper.Address(), Start: &adminv1.ReplayMailRequest_SinceMs{SinceMs: began.UnixMilli()},
		})
		check(s.t, err)
		s.wantUsage(world.Workspace, 10)
		s.turn()
		s.wantUsage(world.Workspace, 10)
		s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(0, 10), false)
		s.wantNothingLeft()
	})
}

func (s *turnover) engine(workspace string) client.Options {
	token := s.Token(auth.Claims{Subject: "engine", Spec: "1", Kind: auth.KindWorkflowEngine, Workspaces: []string{workspace}})
	return client.Options{Identity: client.WorkflowEngine("1"), Token: token}
}

func TestRetriesOutlastTheirStream(t *testing.T) {
	t.Parallel()
	for to, consumer := range map[string]func(*turnover) client.Options{
		sleeper.Address(): func(*turnover) client.Options { return client.Options{Identity: sleeper} },
		pool: func(*turnover) client.Options {
			return client.Options{Identity: client.Task(world.Workspace, "render")}
		},
		"event::w": func(s *turnover) client.Options { return s.engine(auth.AllWorkspaces) },
	} {
		t.Run(to, func(t *testing.T) {
			inTurnover(t, nil, func(s *turnover) {
				o, due := consumer(s), time.Now().Add(time.Minute)
				o.Handler = func(_ context.Context, m *client.Message) error {
					if m.Payload[0] == '1' && time.Now().Before(due) {
						return client.RetryAfter(errors.New("later"), time.Minute)
					}
					return nil
				}
				r := s.read(o)
				s.send(to, 3, 10_000)
				s.turn()
				s.wantUsage(world.Workspace, 1)
				time.Sleep(time.Until(due))
				s.wantRead(r, "0 2 1", false)
				s.wantNothingLeft()
			})
		})
	}
}

func TestRunningAndQueuedJobsOutlastTheirStream(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		worker := client.Options{Identity: client.Task(world.Workspace, "render"), Durable: true}
		stuck := worker
		stuck.Handler = func(ctx context.Context, _ *client.Message) error {
			<-ctx.Done()
			return ctx.Err()
		}
		first := s.read(stuck)
		s.send(pool, 9, 10_000)
		s.turn()
		time.Sleep(roomReturns) // the sweep must spare the claims
		s.wantUsage(world.Workspace, 9)
		first.host.Crash()
		s.redeploy(func() {})
		second := s.read(worker)
		time.Sleep(time.Minute)
		slices.Sort(second.texts.items)
		s.wantRead(second, numbered(0, 9), false)
		s.wantNothingLeft()
	})
}

func TestEventsWaitOnlyForAnEngineThatHasAPosition(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send("event::w", 2, 10_000)
		check(s.t, s.churn(streamBytes*6/10))
		s.wantUsage(world.Workspace, 0)
		wantEqual(s.t, "the copies of events without an engine", s.copyBytes(), 0)

		s.leave(s.read(s.engine(auth.AllWorkspaces)))
		s.send("event::w", 3, 10_000)
		s.leave(s.read(s.engine(world.Workspace))) // the other kind finishes these
		s.send("event::w", 4, 10_000)
		s.turn()
		s.wantUsage(world.Workspace, 4)
		s.wantRead(s.read(s.engine(auth.AllWorkspaces)), numbered(0, 4), false)
		s.wantNothingLeft()
	})
}

func TestLaggingRouteOutlastsItsStream(t *testing.T) {
	t.Parallel()
	target := client.Agent("full", "a", "1")
	settings := map[string]string{"routes": fmt.Sprintf(`[{name: a, principal: 'sv::router::main', from: '%s', to: '%s'}]`, sleeper, target)}
	for name, change := range map[string]func(*turnover){
		"unchanged": func(*turnover) {},
		"renamed":   func(s *turnover) { s.Config.Routes[0].Name = "b" },
		"removed":   func(s *turnover) { s.Config.Routes = nil },
	} {
		t.Run(name, func(t *testing.T) {
			inTurnover(t, settings, func(s *turnover) {
				r, free := s.read(client.Options{Identity: target}), occupy(s.t, s.World, "full", 100)
				s.send(sleeper.Address(), 10, 10_000)
				s.turn()
				s.wantUsage(world.Workspace, 10) // once, although two wait for each
				s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(0, 10), false)
				s.wantUsage(world.Workspace, 10)
				s.redeploy(func() { change(s) })
				time.Sleep(150 * time.Second)
				s.redeploy(free)
				if name != "removed" {
					s.wantRead(r, numbered(0, 10), false)
				}
				s.wantNothingLeft()
			})
		})
	}
}

func TestRemovalByABrokersPolicyIsReported(t *testing.T) {
	route := fmt.Sprintf(`[{name: a, principal: 'sv::router::main', from: '%s', to: 'ag::full::a::1'}]`, sleeper)
	inTurnover(t, map[string]string{"routes": route, "streams.retention.max_bytes": "0"}, func(s *turnover) {
		window := client.User("alice", "closed")
		s.leave(s.read(client.Options{Identity: window}))
		occupy(s.t, s.World, "full", 100)
		s.send(sleeper.Address(), 5, 10)
		s.send(sleeper.Address(), 2, 10, client.WithTTL(tick))
		s.send(window.Address(), 3, 10)
		s.send("event::w", 4, 10)
		time.Sleep(2 * tick)
		s.redeploy(func() { s.Log.Trim(0, math.MaxUint64) })
		s.wantRead(s.read(client.Options{Identity: sleeper}), "", true)
		time.Sleep(2 * time.Minute) // the other gateway must not count them again
		s.wantLosses(`1 unlisted in "", 3 closed_window in "w", 5 unread in "w"`)
	})
}

func TestCopiesEndWithTheRetention(t *testing.T) {
	inTurnover(t, map[string]string{"streams.retention.max_age": "90s"}, func(s *turnover) {
		sent := now(s.t)
		s.send(sleeper.Address(), 5, 10_000)
		s.send(agent("brief").Address(), 2, 10_000, client.WithTTL(40*time.Second))
		s.turn()
		time.Sleep(time.Until(sent.at.Add(85 * time.Second)))
		wantEqual(s.t, "the copies", s.copyBytes()/10_000, 5)
		time.Sleep(roomReturns)
		wantEqual(s.t, "the copies after the retention", s.copyBytes(), 0)
		s.wantUsage(world.Workspace, 0)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "", true)
		s.wantRead(s.read(client.Options{Identity: agent("brief")}), "", false)
		s.wantLosses(`5 unread in "w"`)
	})
}

func TestMessageThatIsReportedAsLostDoesNotArriveFromTheCache(t *testing.T) {
	inTurnover(t, map[string]string{"streams.retention.max_age": "90s"}, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10)
		time.Sleep(100 * time.Second)
		emptyStream(s.World, 0)
		s.send(sleeper.Address(), 1, 10)
		time.Sleep(70 * time.Second)
		s.wantLosses(`3 unread in "w"`)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0", true)
	})
}

func TestCopiesWithoutAQuotaAreBoundedByOneStream(t *testing.T) {
	inTurnover(t, map[string]string{"limits.stored_bytes_per_workspace": "0", "streams.retention.max_age": "0"}, func(s *turnover) {
		window := client.User("alice", "closed")
		s.leave(s.read(client.Options{Identity: window}))
		s.send(window.Address(), 2, 10)
		for range 30 {
			s.send(sleeper.Address(), 1, 99_000)
			time.Sleep(tick)
		}
		s.turn()
		wantEqual(s.t, "the copies", s.copyBytes()/99_000, 20)
		s.wantRead(s.read(client.Options{Identity: sleeper}), strings.TrimSpace(strings.Repeat("0 ", 20)), true)
		s.wantLosses(`10 unread in "w", 2 closed_window in "w"`)
	})
}

func TestErasureAndDeletionCoverTheCopies(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		ctx, operator := s.t.Context(), s.Operator(s.Gateways[0])
		alice := s.read(client.Options{Identity: client.User("alice", "1")})
		_, err := alice.Send(ctx, sleeper.Address(), make([]byte, 10_000))
		check(s.t, err)
		s.leave(alice)
		s.send("us::alice::1", 1, 10_000)
		s.send(sleeper.Address(), 2, 10)
		s.send(agent("other").Address(), 1, 10_000)
		s.turn()
		wantEqual(s.t, "the copies", s.copyBytes()/10_000, 3)
		_, err = operator.EraseUser(ctx, &adminv1.EraseUserRequest{User: "alice"})
		check(s.t, err)
		wantEqual(s.t, "the copies after the erasure", s.copyBytes()/10_000, 1)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1", false)
		s.wantUsage(world.Workspace, 1)
		_, err = operator.DeleteWorkspace(ctx, &adminv1.DeleteWorkspaceRequest{Name: world.Workspace})
		check(s.t, err)
		time.Sleep(time.Minute)
		s.wantNothingLeft()
	})
}

func TestRestoredDatabaseReportsTheCopiesThatItLacks(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 3, 10)
		s.turn()
		s.send(sleeper.Address(), 2, 10)
		time.Sleep(10 * tick)
		restore := s.Database.Backup()
		s.turn()
		s.redeploy(restore)
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 2", true)
		s.wantLosses(`1 unlisted in "", 2 unread in "w"`)
	})
}

func TestUnavailableCopiesAreNoGap(t *testing.T) {
	inTurnover(t, map[string]string{"limits.stored_bytes_per_workspace": "5MB"}, func(s *turnover) {
		s.send(sleeper.Address(), 700, 10)
		s.turn()
		for _, g := range s.Gateways {
			g.SetLatency(50 * time.Millisecond)
		}
		r := s.read(client.Options{Identity: sleeper})
		for _, fault := range []world.StoreFault{world.StoreRefuses, world.StoreHealthy} {
			wantEqual(s.t, "all have arrived before the store returns", r.texts.has(700)(), false)
			for _, g := range s.Gateways {
				g.FailStore(fault)
			}
			time.Sleep(15 * time.Second)
		}
		s.wantRead(r, numbered(0, 700), false)
	})
}
