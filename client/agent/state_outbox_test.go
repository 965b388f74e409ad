package agent_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
)

func TestARequestCostsOneWriteAlsoIfAPauseFollows(t *testing.T) {
	for key, options := range map[string][]agent.StateOption{agentsKey: nil, usersKey: {agent.ForUser("ann")}} {
		inScene(t, func(s *scene) {
			p := s.start(newBank(options...).Agent)
			for range 20 {
				s.request("deposit", 1)
				s.request("read", none{})
				time.Sleep(10 * time.Second)
			}
			s.want("writes and sends", s.count("write", "send"), "[20 40]")
			s.wantText("the record", s.stored(key), `"outbox"`)
			s.stop(p)
			s.stop(s.start(newBank(options...).Agent))
			s.want("writes and sends after two closes", s.count("write", "send"), "[21 40]")
		})
	}
}

func TestABusyAgentWritesOnceForEachMessageAndClearsItsSendsWhenQuiet(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank().Agent)
		for range 10 {
			s.request("deposit", 1)
			s.request("alarm", alarm{"ring.idle", time.Hour}) // it postpones the timer
			s.request("withdraw", 1)
			s.request("read", none{})
			time.Sleep(time.Second)
		}
		s.want("writes, reads, tasks and lookups while busy", s.count("write", "read", "create", "lookup"), "[30 1 1 0]")
		time.Sleep(10 * time.Second)
		s.want("writes and the outbox after the quiet spell", []any{s.count("write"), s.part("outbox")}, "[[31] ]")

		s.request("withdraw", 0)
		s.request("deposit", 1) // its reply replaces those sends
		time.Sleep(10 * time.Second)
		s.want("writes after a further pause", s.count("write"), "[33]")
		s.await(s.send("deposit", 1))
		s.stop(p)
		s.want("writes after a message without a reply, and the close", s.count("write"), "[34]")
	})
}

// A release that knows no difference between replies and other sends reads the same member of the record.
func TestAReplyThatACrashHasKeptBackIsInTheOutbox(t *testing.T) {
	inScene(t, func(s *scene) {
		s.failOnce("send", fault{crash: true})
		s.start(newBank().Agent)
		request := s.send("deposit", 5, asRequest)
		time.Sleep(time.Minute)
		s.wantText("the outbox", s.part("outbox"), `[{"send":"`)
		s.want("sends before the next process", s.sends(), "[]")

		s.start(newBank().Agent)
		s.want("the request", s.await(request), "acked")
		s.want("the replies", []any{len(s.sends()), string(s.sends()[0].GetPayload())}, "[1 5]")
		time.Sleep(3 * time.Second)
		s.want("the outbox, which a further crash must not repeat", s.part("outbox"), "")
	})
}
