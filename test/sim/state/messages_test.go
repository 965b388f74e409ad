//go:build integration

package state

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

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
			_, err := agent.CreateTask(ctx, tx.Client(), client.TaskSpec{Pool: "worker", Notify: true}, none{})
			if len(failed.all())%2 == 0 {
				err = errors.New("the first run fails")
			}
			failed.add(tx.Key())
			return err
		}
		agent.OnTx(b.state, "import", func(ctx context.Context, tx *accountTx, _ none) (none, error) { return none{}, create(ctx, tx) })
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
