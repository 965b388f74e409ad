package agent_test

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestAFailedRunLeavesNothingAndIsNotOvertaken(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		agent.OnTx(b.state, "append", func(_ context.Context, tx *accountTx, digit int) (none, error) {
			tx.State.Balance = 10*tx.State.Balance + digit
			tx.Send(sender, "", digit)
			switch {
			case tx.Message.Attempt > 1:
				return none{}, nil
			case digit%2 == 0:
				panic("a defect")
			}
			tx.SetTimer("ring.never", time.Now())
			return none{}, errors.New("a busy database")
		})
		s.start(b.Agent)
		for i := range 4 {
			s.send("append", 4-i)
		}
		s.wantAccount(`{"balance":4321}`)
		s.want("sends and tasks", []any{s.said(), s.count("create")}, "[[4 3 2 1] [0]]")
	})
}

func TestARedeliveryEndsAsTheResultOfItsHandlerSays(t *testing.T) {
	refusal := errors.New("no")
	for name, test := range map[string]struct {
		result        error
		readOnly      bool
		first, second string
		runs, balance int
	}{
		"a success":       {first: "acked", second: "acked", runs: 1, balance: 1},
		"a drop":          {result: client.Drop(refusal), first: "dropped: no", second: "dropped: the handler has dropped this message before", runs: 1},
		"a dead letter":   {result: client.DeadLetter(refusal), first: "dead: no", second: "dead: no", runs: 2},
		"a query":         {readOnly: true, first: "acked", second: "acked", runs: 2},
		"a dropped query": {readOnly: true, result: client.Drop(refusal), first: "dropped: no", second: "dropped: no", runs: 2},
	} {
		inScene(t, func(s *scene) {
			var keys list[string]
			b := newBank()
			b.on("bonus", func(tx *accountTx) error {
				keys.add(tx.Key())
				tx.State.Balance++
				if test.readOnly {
					tx.ReadOnly()
				}
				return test.result
			})
			p := s.start(b.Agent)
			bonus := s.send("bonus", none{})
			s.want(name+": the first result", s.await(bonus), test.first)
			s.crash(p)
			s.redeliver(bonus)
			s.start(b.Agent)
			s.want(name+": the second result", s.await(bonus), test.second)
			s.want(name+": runs and writes", []any{len(keys.all()), s.count("write")[0]}, []int{test.runs, 2 - test.runs})
			s.want(name+": the key", keys.all()[test.runs-1], sender+" "+ann+" "+bonus.message.GetMessageId())
			s.wantAccount(fmt.Sprintf(`{"balance":%d}`, test.balance))
		})
	}
}

func TestADropThatCannotBeStoredIsNotReportedYet(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.failOnce("write", fault{code: client.CodePermissionDenied})
		s.want("the withdrawal", s.request("withdraw", 5), "dropped: the balance is too low")
		s.want("writes", s.count("write"), "[2]")
	})
}

func TestMessagesWithoutAnIDAreAllHandled(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		for range 2 {
			s.send("deposit", 1, func(m *message) { m.MessageId = "" })
		}
		s.wantAccount(`{"balance":2}`)
	})
}

func TestANewProcessKeepsTheDigestsOfABusyOneForAWhile(t *testing.T) {
	inScene(t, func(s *scene) {
		digests := func() int { return base64.StdEncoding.DecodedLen(len(s.part("digests"))-2) / 8 }
		s.store(agentsKey, fmt.Sprintf(`{"version":1,"digests":%q}`, base64.StdEncoding.EncodeToString(make([]byte, 900*8))))
		s.start(newBank().Agent)
		s.request("deposit", 1)
		s.want("digests at first", digests(), 900)
		time.Sleep(3 * time.Second)
		s.request("deposit", 1)
		s.want("digests later", digests(), 512)
	})
}

func TestAHandlerRunsAgainOnWhatAnotherProcessHasStored(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("deposit", 1)
		s.store(agentsKey, `{"version":1,"revision":9,"state":{"balance":40}}`)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.wantAccount(`{"balance":40}`)
		s.want("the tasks and the log", []any{s.openTasks(), &s.log}, "[[1h0m0s] ]")
	})
}

func TestANewSessionReadsWhatAnotherProcessHasStored(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("deposit", 1)
		s.store(agentsKey, `{"version":1,"revision":9,"state":{"balance":40}}`)
		s.locked(s.cut)
		s.wantAccount(`{"balance":40}`)
	})
}

// Another process has handled the message meanwhile, and so many later ones that its digest has gone.
func TestAfterItsSessionOnlyABroadcastIsStillHandled(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.Accept = func(*client.Message) error {
			time.Sleep(5 * time.Second) // the client reconnects meanwhile
			return nil
		}
		s.start(b.Agent)
		deposit := s.send("deposit", 1)
		time.Sleep(settled)
		s.locked(func() {
			deposit.result = "acked"
			s.cut()
		})
		time.Sleep(10 * time.Second)
		s.broadcast("deposit", 10)
		time.Sleep(settled)
		s.locked(s.cut)
		s.wantAccount(`{"balance":10}`)
	})
}

func TestAMistakeStoresAndSendsNothing(t *testing.T) {
	large := strings.Repeat("x", 1<<20)
	for cause, mistake := range map[string]func(*accountTx){
		"ERR_INVALID_TOPIC":    func(tx *accountTx) { tx.Send("ag::incomplete", "", 1) },
		"non-empty segments":   func(tx *accountTx) { tx.Send(ann, "a..b", 1) },
		"cannot be encoded":    func(tx *accountTx) { tx.Send(ann, "", math.NaN()) },
		"cannot track":         func(tx *accountTx) { tx.Send(ann, "", 1, client.WithFirst(0)) },
		"bytes of UTF-8":       func(tx *accountTx) { tx.SetTimer("ring.\xff", time.Now()) },
		"must have 1 to":       func(tx *accountTx) { tx.SetTimer("", time.Now()) },
		"to 256 bytes":         func(tx *accountTx) { tx.SetTimer("ring."+large[:252], time.Now()) },
		`"*" is one segment`:   func(tx *accountTx) { tx.SetTimer("ring.a.b", time.Now()) },
		`the timer "first"`:    func(tx *accountTx) { tx.SetTimer("first", time.Now()); tx.SetTimer("second", time.Now()) },
		"the limit is 983040":  func(tx *accountTx) { tx.State.Fired = []string{large} },
		"sends and tasks take": func(tx *accountTx) { tx.Send(ann, "", large[:740<<10]) },
		"or delete the state":  func(tx *accountTx) { tx.ReadOnly(); tx.Delete() },
		"calls ReadOnly":       func(tx *accountTx) { tx.ReadOnly(); tx.StopTimer("ring.once") },
		"cannot change timers": func(tx *accountTx) { tx.ReadOnly(); tx.SetTimer("ring.once", time.Now()) },
		"the state, its timers": func(tx *accountTx) {
			for i := range 3000 {
				tx.SetTimer(fmt.Sprint("ring.", large[:240], i), time.Now())
			}
		},
	} {
		inScene(t, func(s *scene) {
			b := newBank()
			b.on("try", func(tx *accountTx) error {
				tx.State.Balance++
				tx.Send(sender, "valid", 1)
				mistake(tx)
				return nil
			})
			s.start(b.Agent)
			result := s.request("try", none{})
			s.wantText("the result", result, "dead: nothing is stored: ")
			s.wantText("the result", result, cause)
			s.want(cause+": writes, sends and tasks", s.count("write", "send", "create"), "[0 0 0]")
		})
	}
}

func TestTheLargestStateIsStoredAndALargerAnswerToAQueryIsSent(t *testing.T) {
	inScene(t, func(s *scene) {
		a := agent.New()
		text := agent.NewState[string](a)
		agent.OnTx(text, "fill", func(_ context.Context, tx *agent.Tx[string], size int) (none, error) {
			tx.State = strings.Repeat("x", size-len(`""`))
			return none{}, nil
		})
		agent.OnTx(text, "read", func(_ context.Context, tx *agent.Tx[string], _ none) (string, error) {
			tx.ReadOnly()
			return tx.State, nil
		})
		s.start(a)
		s.wantText("one byte more", s.await(s.send("fill", 960<<10+1)), "dead: ")
		s.want("the largest state", s.await(s.send("fill", 960<<10)), "acked")
		s.want("the answer's size", len(s.request("read", none{})), 960<<10)
	})
}

func TestAValueThatCannotBeEncodedMattersOnlyIfItIsNeeded(t *testing.T) {
	inScene(t, func(s *scene) {
		a := agent.New()
		agent.OnTx(agent.NewState[float64](a), "*", func(_ context.Context, tx *agent.Tx[float64], _ none) (float64, error) {
			switch tx.State = math.NaN(); tx.Message.Subject {
			case "result":
				tx.State = 1
				return math.NaN(), nil
			case "query":
				tx.ReadOnly()
			}
			return 7, nil
		})
		s.start(a)
		s.wantText("a state", s.request("state", none{}), "the state cannot be encoded")
		s.wantText("a reply", s.request("result", none{}), "the reply cannot be encoded")
		s.want("the state of a query", s.request("query", none{}), 7)
		s.want("the record", s.stored(agentsKey), "")
		s.want("the result of a message that is no request", s.await(s.send("result", none{})), "acked")
	})
}

func TestARecordThatCannotBeDecodedIsNeverReplaced(t *testing.T) {
	for stored, cause := range map[string]string{
		`{"version":1,"revision":4,"state":{"balance":"many"}}`: "the stored state cannot be decoded",
		`{"version":2,"revision":"a"}`:                          "needs a newer SDK",
		`{"version":1,"revision":"a"}`:                          "is damaged",
		`{"balance":3}`:                                         "not written by this SDK",
		`{"version":1,"digests":"AA=="}`:                        "not written by this SDK",
		`{"version":3,"groups":{"a":{"size":1}}}`:               "not written by this SDK",
		`{"version":3,"groups":{"a":{"id":"g","size":-1}}}`:     "not written by this SDK",
		`{"version":1,"outbox":[null]}`:                         "not written by this SDK",
	} {
		inScene(t, func(s *scene) {
			s.store(agentsKey, stored)
			p := s.start(newBank().Agent)
			deposit := s.send("deposit", 1)
			time.Sleep(2 * time.Second)
			s.stop(p)
			s.want("the record and the message", s.stored(agentsKey)+s.resultOf(deposit), stored)
			s.wantText("the log", &s.log, cause)
		})
	}
}

func TestOnlyARecordWithoutAStateAndTimersExpires(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.on("delete", func(tx *accountTx) error {
			tx.Delete()
			return nil
		})
		p := s.start(b.Agent)
		ttlAfter := func(d *delivery) (ttl time.Duration) {
			s.await(d)
			s.locked(func() { ttl = time.Duration(s.keys[agentsKey].GetTtl()) * time.Second })
			return ttl
		}
		deposit := s.send("deposit", 5)
		s.want("with a state", ttlAfter(deposit), "0s")
		s.want("with the zero value", ttlAfter(s.send("withdraw", 5)), "168h0m0s")
		s.want("with a timer", ttlAfter(s.send("alarm", alarm{"ring.once", time.Hour})), "0s")
		s.send("deposit", 5)
		s.want("after Delete", ttlAfter(s.send("delete", none{})), "168h0m0s")
		s.want("the tasks", s.openTasks(), "[]")
		s.crash(p)
		s.redeliver(deposit)
		s.start(b.Agent)
		s.wantAccount(`{"balance":0}`)
	})
}

func TestAUsersAgentNoticesAnErasureAtOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank(agent.ForUser("ann")).Agent)
		s.request("deposit", 40)
		s.wantText("her key", s.stored(usersKey), `{"balance":40}`)
		s.store(usersKey, "")
		s.wantAccount(`{"balance":0}`)

		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		mend := s.failWith("send", fault{code: client.CodeInternal})
		s.send("withdraw", 0)
		time.Sleep(time.Second)
		s.store(usersKey, "") // before the outbox is sent, and before the timer
		// A retry may have read the key just before that, and must fail too.
		time.Sleep(10 * latency)
		mend()
		time.Sleep(10 * time.Second)
		s.stop(p)
		s.want("both keys, and the sends", []any{s.stored(usersKey) + s.stored(agentsKey), s.said()}, "[ []]")
	})
}

func TestAReplyGoesOnlyToTheSenderAndMatchesItsRequest(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		forged := s.send("deposit", 1, func(m *message) { m.Metadata = map[string]string{client.ReplyTo: "ag::w::other::1"} })
		s.wantText("a request for a reply elsewhere", s.await(forged), "dead: ")
		s.await(s.send("deposit", 2, func(m *message) {
			m.Metadata = map[string]string{client.ReplyTo: sender, client.CorrelationID: "own"}
			m.MessageType = aetherv1.MessageType(client.Chat)
		}))
		reply := s.sends()[0]
		got := []any{len(s.sends()), reply.GetTargetTopic(), string(reply.GetPayload()), reply.GetMetadata()[client.CorrelationID], client.Type(reply.GetMessageType())}
		s.want("the replies", got, []any{1, sender, 2, "own", client.Chat})
	})
}

func TestTheProgramKeepsItsOwnHooks(t *testing.T) {
	inScene(t, func(s *scene) {
		var calls list[string]
		p := s.start(newBank().Agent, func(o *client.Options) {
			o.OnSession = func(ctx context.Context, _ *client.Client) {
				calls.add("began")
				<-ctx.Done()
				calls.add("ended")
			}
			o.OnClose = func(ctx context.Context, c *client.Client) {
				_, _ = agent.Send(ctx, c, sender, "goodbye", 1)
				panic("a defect")
			}
		})
		s.locked(s.cut)
		time.Sleep(5 * time.Second)
		s.stop(p)
		time.Sleep(settled)
		s.want("the sessions", calls.all(), "[began ended began ended]")
		s.want("sends", s.said(), "[goodbye 1]")
		s.stop(s.start(newBank().Agent))
		s.want("panics, also without hooks", s.log.count("panicked"), 1)
	})
}
