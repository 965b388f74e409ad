package agent_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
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

func TestASendKeepsItsOptionsAndTheTraceOfItsHandler(t *testing.T) {
	inScene(t, func(s *scene) {
		const trace = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"
		traced := func(m *message) { m.Metadata = map[string]string{"traceparent": trace} }
		b := newBank(agent.ForUser("ann"))
		b.on("greet", func(tx *accountTx) error {
			tx.Send(sender, "hello", tx.Client().Address(), client.WithMessageID("first"), client.WithType(client.Chat), client.WithMetadata(map[string]string{"a": "b"}))
			return nil
		})
		s.start(b.Agent)
		s.await(s.send("greet", none{}, traced))
		s.want("messages, without a reply", len(s.sends()), 1)
		m := s.sends()[0]
		got := []any{m.GetSubject(), m.GetMessageId(), client.Type(m.GetMessageType()), m.GetMetadata(), string(m.GetPayload())}
		s.want("the message", got, `[hello first chat map[a:b traceparent:`+trace+`] "`+ann+`"]`)

		s.await(s.send("withdraw", 0))
		s.forgetMessageIDs()
		s.store(usersKey, s.stored(usersKey)+" ") // the next handler takes it for another process's, and sends its outbox
		s.await(s.send("deposit", 1, traced))
		s.want("the metadata of an earlier handler's send", s.sends()[3].GetMetadata(), "map[]")
	})
}

// newSpreader returns a bank that sends a numbered message to each address in a list.
func newSpreader() *bank {
	b := newBank()
	agent.OnTx(b.state, "spread", func(_ context.Context, tx *accountTx, addresses []string) (none, error) {
		tx.State.Balance++
		for i, to := range addresses {
			tx.Send(to, "", i)
		}
		return none{}, nil
	})
	return b
}

const (
	bob = "ag::w::account::bob"
	// everyAgent is a broadcast, which the agent skips if it takes a failure for a refusal.
	everyAgent = "ga::w"
)

func isSendTo(address string) func(string, *upstream) bool {
	return func(_ string, f *upstream) bool { return f.GetSend().GetTargetTopic() == address }
}

func TestARejectedSendHoldsBackOnlyTheLaterOnesToItsAddress(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newSpreader().Agent)
		mend := s.failIf(atQuota, func(_ string, f *upstream) bool { return string(f.GetSend().GetPayload()) == "0" })
		spread := s.send("spread", []string{bob, sender, bob, sender, sender})
		time.Sleep(10 * time.Minute) // that is longer than all tries of a message
		s.want("the message and the sends", []any{s.resultOf(spread), s.said()}, "[ [1 3 4]]")
		s.forgetMessageIDs()
		mend()
		s.want("the message and the sends", []any{s.await(spread), s.said()}, "[acked [1 3 4 0 2]]")
	})
}

func TestAStartSendsTheOutboxAndACloseClearsIt(t *testing.T) {
	inScene(t, func(s *scene) {
		s.leaveOutbox()
		p := s.start(newSpreader().Agent)
		s.want("sends", s.said(), "[0]")
		s.wantText("the outbox", s.part("outbox"), "send")
		s.stop(p)
		s.want("the outbox and the state", s.part("outbox")+s.part("state"), `{"balance":1}`)
	})
}

func TestASendWithoutAReceiptIsNeitherSkippedNorCleared(t *testing.T) {
	for name, end := range map[string]func(*scene, *process){
		"a crash": (*scene).crash,
		"a close that gives up": func(s *scene, p *process) {
			ctx, cancel := context.WithTimeout(s.t.Context(), time.Second)
			defer cancel()
			s.want("the close", client.CodeOf(p.Close(ctx)), client.CodeGaveUp)
		},
	} {
		inScene(t, func(s *scene) {
			p := s.start(newSpreader().Agent)
			s.failOnce("send", fault{silent: true})
			spread := s.send("spread", []string{everyAgent, everyAgent})
			time.Sleep(settled)
			end(s, p)
			s.start(newSpreader().Agent)
			s.want(name, []any{s.await(spread), s.said(), s.log.count("is skipped")}, "[acked [0 1] 0]")
		})
	}
}

func TestClearingTheOutboxIsRetriedUnlessAnotherProcessHasWritten(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("withdraw", 0)
		s.failOnce("write", fault{code: client.CodePermissionDenied})
		time.Sleep(5 * time.Second)
		s.want("the outbox and the writes", []any{s.part("outbox"), s.count("write")}, "[ [3]]")

		const others = `{"version":1,"revision":9}`
		s.request("withdraw", 0)
		s.store(agentsKey, others)
		time.Sleep(time.Minute)
		s.want("the record and the writes", []any{s.stored(agentsKey), s.count("write")}, []any{others, "[5]"})
	})
}

// leaveOutbox lets a process crash before it has sent its outbox. No open message will launch the agent for it.
func (s *scene) leaveOutbox() {
	s.failOnce("send", fault{crash: true})
	s.start(newSpreader().Agent)
	s.broadcast("spread", []string{everyAgent})
	time.Sleep(settled)
}

func TestNoHandlerReplacesAnOutboxThatIsUnsent(t *testing.T) {
	inScene(t, func(s *scene) {
		s.leaveOutbox()
		mend := s.failWith("send", atQuota)
		p := s.start(newSpreader().Agent)
		deposit := s.send("deposit", 1)
		time.Sleep(time.Second)
		s.stop(p)
		s.want("the message and the state", s.resultOf(deposit)+s.part("state"), `{"balance":1}`)
		mend()
		s.start(newSpreader().Agent)
		s.want("the message and the sends", []any{s.await(deposit), s.said()}, "[acked [0]]")
	})
}

func TestTheEndOfASessionSkipsNoSend(t *testing.T) {
	inScene(t, func(s *scene) {
		s.leaveOutbox()
		s.failOnce("send", fault{silent: true})
		s.start(newSpreader().Agent)
		s.locked(s.cut)
		time.Sleep(5 * time.Second)
		s.want("sends, and skipped ones", []any{s.said(), s.log.count("is skipped")}, "[[0] 0]")
	})
}

func TestAUsersOutboxIsNotRetriedWhileItMayHaveBeenErased(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank(agent.ForUser("ann")).Agent)
		s.failOnce("send", fault{code: client.CodeInternal})
		s.send("withdraw", 0)
		time.Sleep(20 * latency)
		s.failWith("read", fault{code: client.CodeInternal})
		s.failOnce("read", fault{code: client.CodePermissionDenied})
		time.Sleep(5 * time.Second)
		s.want("sends", []any{s.said(), s.count("send")}, "[[] [1]]")
	})
}
