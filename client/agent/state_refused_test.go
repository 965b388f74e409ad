package agent_test

import (
	"context"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

var denied = fault{code: client.CodePermissionDenied}

// ownMessages returns what the agent has sent to itself.
func (s *scene) ownMessages() (own []*delivery) {
	s.locked(func() {
		own = slices.DeleteFunc(slices.Clone(s.inbox), func(d *delivery) bool { return d.message.GetSourceTopic() != ann })
	})
	return own
}

// payloadsTo returns what the agent has sent to an address.
func (s *scene) payloadsTo(address string) (payloads []string) {
	for _, m := range s.sends() {
		if m.GetTargetTopic() == address {
			payloads = append(payloads, string(m.GetPayload()))
		}
	}
	return payloads
}

func TestARefusedSendBecomesADeadLetterWhoseReplaySendsIt(t *testing.T) {
	for _, to := range []string{bob, "us::ann::phone", "event::w"} {
		inScene(t, func(s *scene) {
			b := newSpreader()
			b.Accept = func(m *client.Message) error {
				if m.Source != sender {
					s.t.Errorf("the program gets a message from %s", m.Source)
				}
				return nil
			}
			s.start(b.Agent)
			mend := s.failIf(denied, isSendTo(to))
			s.want("the reply", s.request("spread", []string{to, sender, to}), "{}")
			s.wantAccount(`{"balance":1}`)
			letters := s.ownMessages()
			s.want("its own messages, and all sends", []any{len(letters), s.count("send")}, "[2 [9]]")
			for _, letter := range letters {
				s.wantText("the result", s.await(letter), `dead: the state is stored, but its message to "`+to+`" is refused`)
				s.wantText("the result", s.await(letter), string(client.CodePermissionDenied))
				s.want("an SDK that does not know it can take it for JSON", json.Valid(letter.message.GetPayload()), false)
			}

			s.wantText("a replay that is too early", s.await(s.replay(letters[0])), "dead: ")
			mend()
			for _, letter := range []*delivery{letters[0], letters[1], letters[0]} {
				s.want("a replay", s.await(s.replay(letter)), "acked")
			}
			s.want("the messages", s.payloadsTo(to), "[0 2]")
		})
	}
}

// replay sends a dead letter again, under a new id.
func (s *scene) replay(letter *delivery) *delivery {
	return s.send(letter.message.GetSubject(), nil, func(m *message) { m.SourceTopic, m.Payload = ann, letter.message.GetPayload() })
}

func TestASendThatIsRefusedOnceArrivesWithItsOptionsAfterAnOutage(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.on("pay", func(tx *accountTx) error {
			tx.Send(bob, "credit", 5, client.WithMessageID("first"), client.WithMetadata(map[string]string{client.CorrelationID: "c"}))
			return nil
		})
		s.start(b.Agent)
		mend := s.failIf(fault{code: client.CodeInternal}, isSendTo(bob))
		s.failOnce("send", denied)
		s.await(s.send("pay", none{}))
		time.Sleep(5 * time.Second)
		mend()
		s.want("its own message", s.await(s.ownMessages()[0]), "acked")
		m := s.sends()[1]
		s.want("the message", []any{m.GetTargetTopic(), m.GetSubject(), m.GetMessageId(), m.GetMetadata(), string(m.GetPayload())}, "["+bob+" credit first map[correlation-id:c] 5]")
	})
}

func TestAJobThatNoWorkerGetsAndADamagedSendBecomeDeadLetters(t *testing.T) {
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"version":1,"outbox":[{"send":"/w=="},{"send":""}]}`)
		s.start(newSpreader().Agent)
		s.request("spread", []string{"tb::w::empty"})
		letters := s.ownMessages()
		s.want("dead letters", len(letters), 3)
		for i, cause := range []string{"cannot be decoded", `its message to "" is refused`, "has no worker"} {
			s.wantText("the result", s.await(letters[i]), "dead: ")
			s.wantText("the result", s.await(letters[i]), cause)
		}
	})
}

func TestARefusedReplyOrBroadcastIsLoggedAndSkipped(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newSpreader().Agent)
		s.failIf(denied, func(kind string, f *upstream) bool { return kind == "send" && f.GetSend().GetTargetTopic() != ann })
		s.want("broadcasts", s.await(s.send("spread", []string{"uw::ann::w", "ga::w"})), "acked")
		s.wantText("a reply", s.request("deposit", 1), "dead: the request is handled, but the reply cannot be sent")
		s.crash(s.latestProcess())
		s.start(newSpreader().Agent) // it finds the reply in the outbox
		s.want("log lines, its own messages, and the state", []any{s.log.count("is skipped"), s.ownMessages(), s.part("state")}, `[4 [] {"balance":2}]`)
	})
}

func TestARefusedSendStaysInTheOutboxWhileTheAgentCannotSendItToItself(t *testing.T) {
	for _, f := range []fault{denied, atQuota} {
		inScene(t, func(s *scene) {
			p := s.start(newSpreader().Agent)
			s.failIf(denied, isSendTo(bob))
			mend := s.failIf(f, isSendTo(ann))
			spread := s.send("spread", []string{bob})
			time.Sleep(10 * time.Minute) // that is longer than all tries of a message
			s.stop(p)
			s.want("the message", s.resultOf(spread), "")
			s.wantText("the log", &s.log, "cannot send it to itself")
			mend()
			s.start(newSpreader().Agent)
			s.want("the message", s.await(spread), "acked")
			s.wantText("its own message", s.await(s.ownMessages()[0]), "dead: ")
		})
	}
}

func TestACrashMakesNoSecondDeadLetter(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newSpreader().Agent)
		s.failIf(denied, isSendTo(bob))
		s.request("spread", []string{bob})
		s.crash(p)
		s.start(newSpreader().Agent)
		s.wantAccount(`{"balance":1}`)
		s.want("its own messages", len(s.ownMessages()), 1)
	})
}

func TestOnlyTheAgentItselfCanAskForAnotherTry(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank().Agent)
		prepared, err := p.PrepareSend(bob, []byte("1"))
		s.check(err)
		asPrepared := func(m *message) { m.Payload = prepared }
		s.wantText("another sender", s.await(s.send("aether.refused", nil, asPrepared)), "dead: no handler takes")
		s.want("another subject", s.await(s.send("deposit", 1, func(m *message) { m.SourceTopic = ann })), "acked")
		s.want("sends", s.sends(), "[]")
		s.stop(p)

		stateless := agent.New()
		agent.OnMessage(stateless, "#", func(context.Context, *client.Message, any) error { return nil })
		s.start(stateless)
		letter := &delivery{message: &message{Subject: "aether.refused", Payload: prepared}}
		s.wantText("an agent that does not know the subject", s.await(s.replay(letter)), "dead: ")
	})
}
