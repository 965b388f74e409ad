//go:build integration

package limits

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestUnreadMessagesFillOnlyTheirOwnQuota(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		wantEqual(s.t, "the messages that fit", s.fill(sleeper.Address()), 49)
		s.turn()
		time.Sleep(time.Minute)
		wantEqual(s.t, "room while they are copies", s.hasRoom(10_000), false)

		// The position stops inside a segment.
		_, err := s.Operator(s.Gateways[0]).SkipMail(s.t.Context(), &adminv1.SkipMailRequest{Address: sleeper.Address(), Extent: &adminv1.SkipMailRequest_Count{Count: 3}})
		check(s.t, err)
		time.Sleep(roomReturns)
		wantEqual(s.t, "room for four", s.hasRoom(40_000), false)
		wantEqual(s.t, "room for three", s.hasRoom(30_000), true)
		s.wantRead(s.read(client.Options{Identity: sleeper}), numbered(3, 49), false)
		s.wantNothingLeft()
	})
}

func TestExpiredMessagesReturnTheirRoom(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.fill(sleeper.Address(), client.WithTTL(time.Minute))
		time.Sleep(50 * time.Second)
		wantEqual(s.t, "room before the expiry", s.hasRoom(10_000), false)
		time.Sleep(10*time.Second + roomReturns)
		wantEqual(s.t, "room after the expiry", s.hasRoom(smallQuota*9/10), true)
	})
}

func TestEachMessageOfASegmentCountsAgainstItsOwnWorkspace(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		alice := client.User("alice", "1")
		claims := world.ClaimsOf(alice)
		claims.Workspaces = append(claims.Workspaces, "busy")
		s.leave(s.read(client.Options{Identity: alice, Token: s.Token(claims), Workspace: "busy"}))
		for _, sender := range []*client.Client{s.sender, s.neighbour, s.neighbour, s.sender, s.neighbour} {
			_, err := sender.Send(s.t.Context(), alice.Address(), make([]byte, 10_000))
			check(s.t, err)
		}
		time.Sleep(tick)
		s.wantUsage(world.Workspace, 2)
		s.wantUsage("busy", 3)
	})
}

func TestTriggerWhoseBacklogFillsTheQuotaDrains(t *testing.T) {
	settings := map[string]string{"triggers": "[{name: a, from: 'event::w', call: 'tb::w::render'}]", "tasks.max_open": "4"}
	inTurnover(t, settings, func(s *turnover) {
		events := s.fill("event::w")
		s.turn()
		s.redeploy(func() {})
		wantEqual(s.t, "room for a new send", s.hasRoom(10_000), false)
		var calls inbox[string]
		host := s.Host("worker")
		worker := host.MustConnect(client.Options{Identity: client.Task(world.Workspace, "render")})
		go worker.Serve(host.Context(), func(_ context.Context, call *client.Call) error {
			calls.add(call.ID)
			return nil
		})
		// The ended calls stay, so the trigger can get this far only if its backlog does not count against them.
		now(s.t).within(2*time.Minute, "the first calls", calls.has(15))
		for deleted := 0; deleted < events && !s.t.Failed(); {
			now(s.t).within(time.Minute, "another call", calls.has(deleted+1))
			ended := calls.all()
			time.Sleep(tick)
			check(s.t, s.Database.Store().DeleteTasks(s.t.Context(), ended[deleted:]))
			deleted = len(ended)
		}
		s.wantNothingLeft()
		wantEqual(s.t, "the calls", len(calls.all()), events)
	})
}

func TestRouteWhoseBacklogFillsTheQuotaDrains(t *testing.T) {
	route := fmt.Sprintf(`[{name: a, principal: 'sv::router::main', from: 'event::w', to: '%s'}]`, sleeper)
	inTurnover(t, map[string]string{"routes": route}, func(s *turnover) {
		r := s.read(client.Options{Identity: sleeper})
		s.send("event::w", 1, smallQuota*9/10)
		time.Sleep(roomReturns)
		s.wantRead(r, "0", false)
		s.wantNothingLeft()
	})
}

func TestQuotaFallsBackToTheWholeLog(t *testing.T) {
	t.Parallel()
	for reason, settings := range map[string]map[string]string{
		"max_bytes is 0":        {"streams.retention.max_bytes": "0"},
		"less than eight times": {"streams.segment_bytes": "251KB"},
	} {
		t.Run(reason, func(t *testing.T) {
			inTurnover(t, settings, func(s *turnover) {
				err := s.churn(smallQuota)
				wantEqual(s.t, fmt.Sprint("the reason in ", err), client.CodeOf(err) == client.CodeQuotaExceeded && strings.Contains(err.Error(), reason), true)
			})
		})
	}
}

func TestLongOutageOfTheStoreStopsSendsBeforeALoss(t *testing.T) {
	inTurnover(t, map[string]string{"limits.stored_bytes_per_workspace": "1800KB"}, func(s *turnover) {
		s.turn()
		s.send(sleeper.Address(), 3, 10)
		for _, g := range s.Gateways {
			g.FailStore(world.StoreRefuses)
		}
		err := s.churn(streamBytes * 3 / 4)
		wantEqual(s.t, fmt.Sprint("the reason in ", err), err != nil && strings.Contains(err.Error(), "has fallen behind"), true)
		for _, g := range s.Gateways {
			g.FailStore(world.StoreHealthy)
		}
		time.Sleep(10 * tick)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 2", false)
	})
}

func TestNewGatewayCountsBeforeItIsReady(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.turn()
		g := s.Gateways[1]
		check(s.t, g.Stop())
		g.SetLatency(20 * time.Millisecond)
		g.Start()
		wantEqual(s.t, "ready", g.AwaitReady(10*time.Second), true)
		wantEqual(s.t, "its fallback", g.Core().Router.QuotaFallback(), "")
	})
}

func TestRejectionHasAFewFinishedMessagesCountedAgain(t *testing.T) {
	t.Parallel()
	for name, counted := range map[string]bool{"sent after the last count": false, "unfinished at the last count": true} {
		t.Run(name, func(t *testing.T) {
			inTurnover(t, nil, func(s *turnover) {
				const large = smallQuota - 10_000
				time.Sleep(roomReturns) // the counts of the start end
				s.send(sleeper.Address(), 2, 10_000)
				time.Sleep(tick)
				if counted {
					s.wantUsage(world.Workspace, 2)
				}
				s.leave(s.read(client.Options{Identity: sleeper}))
				if !s.hasRoom(large) {
					time.Sleep(10 * time.Second)
					wantEqual(s.t, "room after a rejection", s.hasRoom(large), true)
				}
			})
		})
	}
}

func TestBurstForALaggingRouteCountsAgainstTheQuota(t *testing.T) {
	route := `[{name: a, principal: 'sv::router::main', from: 'event::w', to: 'ag::full::a::1'}]`
	inTurnover(t, map[string]string{"routes": route}, func(s *turnover) {
		occupy(s.t, s.World, "full", 100)
		time.Sleep(roomReturns) // the counts of the start end
		s.send("event::w", 20, 10_000)
		time.Sleep(10 * tick)
		wantEqual(s.t, "room beyond the quota", s.hasRoom(350_000), false)
		wantEqual(s.t, "room within the quota", s.hasRoom(250_000), true)
	})
}
