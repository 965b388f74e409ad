package state

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestAFailedRunLeavesNothingAndIsNotOvertaken(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		b := newBank()
		agent.OnTx(b.state, "append", func(_ context.Context, tx *accountTx, digit int) (none, error) {
			tx.State.Balance = 10*tx.State.Balance + digit
			tx.Send(senderAddress, "", digit)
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
		for i := range 10 {
			s.send("append", 9-i)
		}
		s.wantAccount(`{"balance":9876543210}`)
		s.want("sends", s.from(ann), "[9 8 7 6 5 4 3 2 1 0]")
	})
}

// Such an agent reads its record before each message, and that record still lists the last reply.
func TestAUsersAgentSendsEachReplyOnce(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var sends atomic.Int32
		s.start(newBank(agent.ForUser("ann")).Agent, withTap(func(f *aetherv1.UpstreamMessage) bool {
			if f.GetSend() != nil {
				sends.Add(1)
			}
			return true
		}))
		for range 10 {
			s.request("deposit", 1)
			time.Sleep(100 * time.Millisecond)
		}
		s.want("sends", sends.Load(), 10)
	})
}

func TestARedeliveryEndsAsItsFirstDeliveryDid(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent, losingAcks)
		refusal, err := s.sender.SendAsync(s.t.Context(), ann, []byte("5"), client.WithSubject("withdraw"), client.WithFirst(time.Minute))
		s.check(err)
		s.send("deposit", 20)
		time.Sleep(settled)
		p.host.Crash()
		s.start(newBank().Agent)
		s.wantAccount(`{"balance":20}`)
		receipt, err := refusal.Wait(s.t.Context())
		s.check(err)
		s.want("the withdrawal", receipt.Outcome, "nacked")
		s.want("sends", s.from(ann), "[]")
	})
}

func TestAReplayedDeadLetterRunsAgain(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		b, fixed := newBank(), atomic.Bool{}
		b.on("bonus", func(tx *accountTx) error {
			tx.State.Balance += 3
			if !fixed.Load() {
				return client.DeadLetter(errors.New("a defect"))
			}
			return nil
		})
		s.start(b.Agent)
		s.send("bonus", none{})
		time.Sleep(3 * time.Second)
		s.wantAccount(`{"balance":0}`)
		fixed.Store(true)
		replay := &adminv1.ReplayDeadLetterRequest{Position: s.deadLetters()[0].GetPosition()}
		_, err := s.Operator(s.Gateways[0]).ReplayDeadLetter(s.t.Context(), replay)
		s.check(err)
		s.wantAccount(`{"balance":3}`)
	})
}

func TestAMistakeStoresAndSendsNothing(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		mistakes := map[string]func(*accountTx){
			"ERR_INVALID_TOPIC":   func(tx *accountTx) { tx.Send("ag::incomplete", "", 1) },
			"non-empty segments":  func(tx *accountTx) { tx.Send(ann, "a..b", 1) },
			"the payload has":     func(tx *accountTx) { tx.Send(ann, "", strings.Repeat("x", 5<<20)) },
			"cannot be encoded":   func(tx *accountTx) { tx.Send(ann, "", math.NaN()) },
			"cannot track":        func(tx *accountTx) { tx.Send(ann, "", 1, client.WithFirst(0)) },
			"a timer's name":      func(tx *accountTx) { tx.SetTimer("ring.\xff", time.Now()) },
			`"*" is one segment`:  func(tx *accountTx) { tx.SetTimer("ring.a.b", time.Now()) },
			"the limit is 983040": func(tx *accountTx) { tx.State.Fired = []string{strings.Repeat("x", 1<<20)} },
			"calls ReadOnly":      func(tx *accountTx) { tx.ReadOnly(); tx.Delete() },
		}
		b := newBank()
		agent.OnTx(b.state, "try", func(_ context.Context, tx *accountTx, name string) (none, error) {
			tx.State.Balance++
			tx.Send(senderAddress, "valid", 1)
			mistakes[name](tx)
			return none{}, nil
		})
		agent.OnTx(b.state, "nan", func(_ context.Context, tx *accountTx, _ none) (float64, error) {
			tx.State.Balance++
			return math.NaN(), nil
		})
		p := s.start(b.Agent)
		for cause := range mistakes {
			s.wantText("the error", s.request("try", cause), cause)
		}
		s.wantText("a bad reply", s.request("nan", none{}), "the reply cannot be encoded")
		s.send("deposit", 1, client.WithMetadata(map[string]string{client.ReplyTo: "ag::w::other::1"}))
		time.Sleep(3 * time.Second)
		s.want("dead letters", len(s.deadLetters()), len(mistakes)+2)
		s.want("the record", s.storedRecord(p), "")
		s.want("sends", s.from(ann), "[]")
	})
}

func TestARecordThatCannotBeDecodedIsNeverReplaced(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		for stored, cause := range map[string]string{
			`{"version":1,"revision":4,"state":{"balance":"many"}}`: "the stored state cannot be decoded",
			`{"version":2,"revision":"a"}`:                          "needs a newer SDK",
			`17`:                                                    "is damaged",
		} {
			p := s.start(agent.New())
			s.check(exclusiveKeys(p.Client).Put(s.t.Context(), stateKey, []byte(stored), 0))
			s.check(p.Close(s.t.Context()))
			p = s.start(newBank().Agent)
			s.send("deposit", 1)
			time.Sleep(2 * time.Second)
			s.want("the record", s.storedRecord(p), stored)
			s.wantText("the log", fmt.Sprint(s.log.all()), cause)
			s.check(p.Close(s.t.Context()))
		}
	})
}

func TestAHandlerCreatesOneTaskAndAcceptsItsEnd(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var runs atomic.Int32
		s.Host("worker").MustConnect(client.Options{Identity: client.Task(world.Workspace, "worker"), TaskHandler: func(context.Context, *client.TaskRun) error {
			runs.Add(1)
			return nil
		}})
		b := newBank()
		var failed list[string]
		create := func(ctx context.Context, tx *accountTx) error {
			_, err := agent.CreateTask(ctx, tx.Client(), client.TaskSpec{Pool: "worker", Key: tx.Key(), Notify: true}, none{})
			if len(failed.all())%2 == 0 {
				err = errors.New("the first run fails")
			}
			failed.add(tx.Key())
			return err
		}
		b.on("import", func(tx *accountTx) error { return create(s.t.Context(), tx) })
		b.state.OnTimer("import", create)
		b.on("task.completed", func(tx *accountTx) error {
			tx.State.Balance++
			return nil
		})
		s.start(b.Agent)
		s.send("import", none{})
		for range 2 {
			s.send("alarm", alarm{"import", time.Second})
			time.Sleep(8 * time.Second)
		}
		s.want("runs of handlers and of tasks", []int{len(failed.all()), int(runs.Load())}, "[6 3]")
		s.wantAccount(`{"balance":3}`)
		s.want("dead letters", s.deadLetters(), "[]")
	})
}

func TestDeleteKeepsOnlyTheDigests(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		var ttls list[int64]
		b := newBank()
		b.on("delete", func(tx *accountTx) error {
			tx.Delete()
			return nil
		})
		p := s.start(b.Agent, withTap(func(f *aetherv1.UpstreamMessage) bool {
			if isWrite(f) {
				ttls.add(f.GetKvOp().GetTtl())
			}
			return f.GetAck() == nil
		}))
		s.send("deposit", 5)
		s.send("alarm", alarm{"ring.once", time.Hour})
		s.send("delete", none{})
		time.Sleep(settled)
		s.want("the TTLs", ttls.all(), []int{0, 0, 7 * 24 * 3600})
		s.want("open tasks", s.timerTasks(p, client.TaskQueued), "[]")
		p.host.Crash()
		s.start(newBank().Agent) // it has no handler that would delete a repeated deposit
		s.wantAccount(`{"balance":0}`)
	})
}

func TestALiveAgentNeitherReturnsNorRewritesAnErasedRecord(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank(agent.ForUser("ann")).Agent)
		erase := func() {
			erased, err := s.Operator(s.Gateways[0]).EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: "ann"})
			s.check(err)
			s.want("erased keys", erased.GetErased().GetKeys(), 1)
		}
		s.request("deposit", 40)
		erase()
		s.wantAccount(`{"balance":0}`)

		s.request("deposit", 30)
		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		erase() // before the outbox is cleared, and before the timer
		time.Sleep(10 * time.Second)
		stored, err := p.Keys(client.KeySpace{Scope: client.ScopeUserWorkspace, User: "ann"}).Get(s.t.Context(), stateKey+"/"+ann)
		s.check(err)
		s.want("her key and the agent's", string(stored)+s.storedRecord(p), "")
		s.want("a new deposit", s.request("deposit", 2), 2)
		s.want("sends", s.from(ann), "[]")
	})
}
