//go:build integration

package limits

import (
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func (s *turnover) operator() adminv1.AdminClient { return s.Operator(s.Gateways[0]) }

func (s *turnover) purge(address string) {
	s.t.Helper()
	time.Sleep(tick)
	_, err := s.operator().SkipMail(s.t.Context(), &adminv1.SkipMailRequest{Address: address, Extent: &adminv1.SkipMailRequest_All{All: true}})
	check(s.t, err)
}

func (s *turnover) skip(address string, count int32) {
	s.t.Helper()
	time.Sleep(tick)
	_, err := s.operator().SkipMail(s.t.Context(), &adminv1.SkipMailRequest{Address: address, Extent: &adminv1.SkipMailRequest_Count{Count: count}})
	check(s.t, err)
}

func (s *turnover) replaySince(address string, since time.Time) {
	s.t.Helper()
	time.Sleep(tick)
	_, err := s.operator().ReplayMail(s.t.Context(), &adminv1.ReplayMailRequest{Address: address, Start: &adminv1.ReplayMailRequest_SinceMs{SinceMs: since.UnixMilli()}})
	check(s.t, err)
}

// eventMoves are the ways in which an event address gets a position without an engine.
var eventMoves = map[string]func(*turnover){
	"purge":  func(s *turnover) { s.purge("event::w") },
	"skip":   func(s *turnover) { s.skip("event::w", 1) },
	"replay": func(s *turnover) { s.replaySince("event::w", time.UnixMilli(1)) },
	"purge and replay": func(s *turnover) {
		s.purge("event::w")
		s.replaySince("event::w", time.UnixMilli(1))
	},
	"a recreated log": func(s *turnover) {
		time.Sleep(10 * tick)
		s.redeploy(func() { s.Log.Lose(0, 0) })
	},
}

func TestEventsWithoutAnEngineNeverCount(t *testing.T) {
	t.Parallel()
	for name, move := range eventMoves {
		t.Run(name, func(t *testing.T) {
			route := fmt.Sprintf(`[{name: a, principal: 'sv::router::main', from: 'event::w', to: '%s'}]`, sleeper)
			inTurnover(t, map[string]string{"routes": route}, func(s *turnover) {
				s.read(client.Options{Identity: sleeper})
				s.send("event::w", 3, 10_000)
				move(s)
				s.send("event::w", 3, 10_000)
				time.Sleep(roomReturns)
				s.wantUsage(world.Workspace, 0)
				s.turn()
				wantEqual(s.t, "the bytes of copies", s.copyBytes(), 0)
				if name != "a recreated log" { // which is a loss
					s.wantNothingLeft()
				}
			})
		})
	}
}

func TestEngineWaitsForTheEventsAfterAPurge(t *testing.T) {
	t.Parallel()
	for _, covers := range []string{world.Workspace, auth.AllWorkspaces} {
		for _, ranBefore := range []bool{true, false} {
			t.Run(fmt.Sprint(covers, " has run before: ", ranBefore), func(t *testing.T) {
				inTurnover(t, nil, func(s *turnover) {
					if ranBefore {
						s.leave(s.read(s.engine(covers)))
					}
					s.send("event::w", 2, 10_000)
					s.purge("event::w")
					if !ranBefore {
						engine := s.read(s.engine(covers))
						s.wantRead(engine, "", false)
						s.leave(engine)
					}
					s.purge("event::w")
					s.send("event::w", 3, 10_000)
					s.turn()
					s.wantUsage(world.Workspace, 3)
					s.wantRead(s.read(s.engine(covers)), "0 1 2", false)
					s.wantNothingLeft()
				})
			})
		}
	}
}

func TestCommandsOnAnAddressThatNeverConnected(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send(sleeper.Address(), 4, 10_000)
		s.skip(sleeper.Address(), 1)
		s.wantUsage(world.Workspace, 3)
		s.purge(sleeper.Address())
		s.wantUsage(world.Workspace, 0)
		s.replaySince(sleeper.Address(), time.UnixMilli(1))
		s.wantUsage(world.Workspace, 4)
		s.turn()
		s.wantRead(s.read(client.Options{Identity: sleeper}), "0 1 2 3", false)
		s.wantNothingLeft()
	})
}

func TestMessagesOfAnErasedSenderStopCounting(t *testing.T) {
	t.Parallel()
	worker := client.Options{Identity: client.Task(world.Workspace, "render"), Durable: true}
	for to, reader := range map[string]client.Options{sleeper.Address(): {Identity: sleeper}, "tb::w::render": worker} {
		for _, copied := range []bool{false, true} {
			t.Run(fmt.Sprint(to, " copied: ", copied), func(t *testing.T) {
				inTurnover(t, nil, func(s *turnover) {
					s.leave(s.read(reader))
					s.floodAndErase(to, copied)
					r := s.read(reader)
					s.wantRead(r, "", false)
					time.Sleep(2 * tick)
					s.wantUsage(world.Workspace, 0)
					s.wantNothingLeft()
				})
			})
		}
	}
}

// floodAndErase lets a user send five messages, and erases her before or after they are copied.
func (s *turnover) floodAndErase(to string, copied bool) {
	s.t.Helper()
	mallory := s.Host("mallory").MustConnect(client.Options{Identity: client.User("mallory", "1"), Workspace: world.Workspace})
	for range 5 {
		_, err := mallory.Send(s.t.Context(), to, make([]byte, 10_000))
		check(s.t, err)
	}
	if copied {
		s.turn()
	}
	_, err := s.operator().EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: "mallory"})
	check(s.t, err)
	time.Sleep(2 * tick)
}

func TestMessagesToARemovedMemberStopCountingButStay(t *testing.T) {
	t.Parallel()
	const staysAway, skips, holdsOne = "she stays away", "her window skips them", "her window holds an older message"
	for _, meanwhile := range []string{staysAway, skips, holdsOne} {
		t.Run(meanwhile, func(t *testing.T) {
			inTurnover(t, nil, func(s *turnover) {
				alice := client.User("alice", "1")
				claims := world.ClaimsOf(alice)
				claims.Workspaces = append(claims.Workspaces, "busy")
				window := client.Options{Identity: alice, Token: s.Token(claims), Workspace: "busy"}
				rule := func(ruling string) {
					_, err := s.operator().RuleMember(s.t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "alice", Ruling: ruling})
					check(s.t, err)
					time.Sleep(roomReturns)
				}
				s.leave(s.read(window))
				older := ""
				if meanwhile == holdsOne {
					older = "older "
					_, err := s.neighbour.Send(s.t.Context(), alice.Address(), []byte(older))
					check(s.t, err)
				}
				sent := s.fill(alice.Address())
				rule("out")
				wantEqual(s.t, "room after the removal", s.hasRoom(smallQuota/2), true)
				s.turn()
				s.wantUsage(world.Workspace, 0)
				switch meanwhile {
				case skips:
					s.read(window)
					s.wantNothingLeft()
					return
				case holdsOne:
					c := s.Host("laptop").MustConnect(window)
					time.Sleep(roomReturns)
					check(s.t, c.Close(s.t.Context()))
				}
				rule("in")
				s.wantUsage(world.Workspace, int64(sent))
				s.wantRead(s.read(window), older+numbered(0, sent), false)
				s.wantNothingLeft()
			})
		})
	}
}

func TestOnlyAnEngineStoresThePositionOfAllEvents(t *testing.T) {
	inTurnover(t, nil, func(s *turnover) {
		s.send("event::w", 1, 10_000)
		for _, address := range []string{"event::*", "event::*/0"} {
			_, err := s.operator().SkipMail(s.t.Context(), &adminv1.SkipMailRequest{Address: address, Extent: &adminv1.SkipMailRequest_All{All: true}})
			wantEqual(s.t, "a purge of "+address, status.Code(err), codes.InvalidArgument)
		}
		s.wantNothingLeft()
	})
}
